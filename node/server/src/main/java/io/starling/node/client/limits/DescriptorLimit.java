package io.starling.node.client.limits;

import com.sun.management.UnixOperatingSystemMXBean;
import io.starling.node.settings.ClientLimits;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The limit on open files, and the share of it that clients may use.
 *
 * @param max descriptors that the process may have open
 * @param processors of the machine; each event loop needs a few descriptors
 */
public record DescriptorLimit(long max, int processors) {
  /** A node refuses to start with fewer. */
  public static final int MIN = 128;

  private static final Logger LOG = LoggerFactory.getLogger(DescriptorLimit.class);

  /** For the journal, peers, the admin port and clients that are being rejected. */
  private static final int RESERVED = 248;

  private static final int RESERVED_PER_PROCESSOR = 4;

  /** The limit in force now; unlimited where the system reports none. */
  public static DescriptorLimit ofThisProcess() {
    long max =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount()
            : 0;
    return new DescriptorLimit(
        max > 0 ? max : Long.MAX_VALUE, Runtime.getRuntime().availableProcessors());
  }

  /** Lowers {@code maxclients} to what fits, with a warning. */
  public ClientLimits fit(ClientLimits wanted) {
    long reserved = RESERVED + (long) RESERVED_PER_PROCESSOR * processors;
    long fitting = Math.max(max / 4 + 1, max - reserved);
    if (wanted.maxclients() <= fitting) {
      return wanted;
    }
    LOG.warn(
        "maxclients reduced from {} to {} because the open file limit is {}; raise ulimit -n to {}",
        wanted.maxclients(),
        fitting,
        max,
        wanted.maxclients() + reserved);
    return wanted.withMaxclients(Math.toIntExact(fitting));
  }
}
