package io.starling.node.kernel;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * The memory that this process may use. On cgroup v2 the JVM misses the limit of an ancestor, such
 * as a systemd slice, and {@code memory.high}, above which the kernel stalls the process.
 */
public final class MemoryQuota {
  /** No limit is written as "max". */
  private static final Pattern LIMIT = Pattern.compile("[1-9]\\d{0,17}");

  private MemoryQuota() {}

  /** The lowest limit, or the machine's memory. */
  public static long bytes() {
    return Math.min(
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize(),
        ofCgroups(Path.of("/")));
  }

  /**
   * The lowest limit of cgroup v2; {@link Long#MAX_VALUE} if there is none.
   *
   * @param root of the file system
   */
  static long ofCgroups(Path root) {
    String own = KernelFiles.read(root.resolve("proc/self/cgroup"));
    long bytes = Long.MAX_VALUE;
    for (Path group :
        KernelFiles.cgroups(root.resolve("sys/fs/cgroup"), KernelFiles.V2_GROUP.matcher(own))) {
      bytes = Math.min(bytes, limit(group.resolve("memory.max")));
      bytes = Math.min(bytes, limit(group.resolve("memory.high")));
    }
    return bytes;
  }

  private static long limit(Path file) {
    String text = KernelFiles.read(file);
    return LIMIT.matcher(text).matches() ? Long.parseLong(text) : Long.MAX_VALUE;
  }
}
