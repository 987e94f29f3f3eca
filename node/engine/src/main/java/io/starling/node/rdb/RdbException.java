package io.starling.node.rdb;

/**
 * The input is damaged, or holds something that cannot be taken. The message is one line for the
 * user.
 */
public final class RdbException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final boolean unsupported;

  private RdbException(String message, boolean unsupported) {
    super(message);
    this.unsupported = unsupported;
  }

  public static RdbException damaged(String problem) {
    return new RdbException("Bad data format: " + problem, false);
  }

  /** Refuses the input as damaged unless a condition holds. */
  public static void require(boolean condition, String problem) {
    if (!condition) {
      throw damaged(problem);
    }
  }

  static RdbException unsupported(String what) {
    return new RdbException(what + " is not supported", true);
  }

  static RdbException tooLong(String what, long bytes, long limit) {
    return new RdbException(what + " needs " + bytes + " bytes; the limit is " + limit, true);
  }

  static RdbException badFooter() {
    return new RdbException("DUMP payload version or checksum are wrong", false);
  }

  /** The same problem, with the key in whose value it was found. */
  RdbException in(RdbKey key) {
    return new RdbException(key + ": " + getMessage(), unsupported);
  }

  /** Whether the input may be valid for Redis. */
  public boolean isUnsupported() {
    return unsupported;
  }
}
