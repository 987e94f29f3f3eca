package io.starling.node.importing;

import io.starling.node.command.LargeLimits;
import io.starling.node.command.argument.Limits;
import io.starling.node.rdb.RdbKey;
import io.starling.storage.entry.Entry;
import java.util.regex.Pattern;

/**
 * The sizes that a cluster takes.
 *
 * @param largeRequests whether it is at feature level 3
 * @param elementBytesMax of an element or an argument
 * @param requestBytesMax of a command or a transaction, as {@link Limits#requestBytes} counts
 */
public record TargetLimits(boolean largeRequests, int elementBytesMax, long requestBytesMax) {
  /** The reasons that depend on these limits. */
  private static final Pattern TOO_LONG =
      Pattern.compile("(?!the key|the string).* needs \\d+ bytes");

  /** Below feature level 3. */
  public static final TargetLimits OLDER =
      new TargetLimits(false, Entry.VALUE_LENGTH_MAX, Limits.REQUEST_BYTES_MAX);

  /** With the default settings. */
  public static final TargetLimits LATEST = ofLargeRequests(LargeLimits.DEFAULT.valueBytesMax());

  /**
   * Only the importer's own heap bounds a request. The cluster names its setting if it refuses one.
   */
  static TargetLimits ofLargeRequests(int elementBytesMax) {
    long heapShare = Runtime.getRuntime().maxMemory() / 3;
    return new TargetLimits(true, (int) Math.min(elementBytesMax, heapShare), heapShare);
  }

  /** Why a command is not imported that exceeds these limits. */
  public String tooLarge() {
    return "it has an argument above %d MiB, or more than %d MiB in all%s"
        .formatted(elementBytesMax >> 20, requestBytesMax >> 20, advice());
  }

  /** A key that cannot be read for a cluster with these limits. */
  Omission omission(RdbKey key, String reason) {
    return new Omission(
        key.toString(), TOO_LONG.matcher(reason).lookingAt() ? reason + advice() : reason);
  }

  private String advice() {
    return largeRequests
        ? " (see proto-max-bulk-len, and -Xmx in the importer's STARLING_JAVA_OPTS)"
        : " (more needs a cluster at feature level 3)";
  }
}
