package io.starling.node.command.argument;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What is too large to be stored, and the errors that say so. */
public final class Limits {
  /**
   * Bytes of what one command may bring for one segment, each argument with {@link
   * #ARGUMENT_OVERHEAD_BYTES}: as a message to another node, or a write to a backup, it must fit
   * into one message.
   */
  public static final long REQUEST_BYTES_MAX = 15L << 20;

  /** Bytes of the values that one command may read of one segment. */
  public static final long REPLY_BYTES_MAX = 32L << 20;

  /** Bytes of one write: a batch that is synchronised is collected in memory until it is whole. */
  public static final long WRITE_BYTES_MAX = 12L << 20;

  /** The work of one request, in units of about 100 ns: well below the default lease. */
  public static final long WORK_UNITS_MAX = 2_000_000;

  private static final int ARGUMENT_OVERHEAD_BYTES = 32;

  private Limits() {}

  /** What a request is told of which one argument was longer than any value may be. */
  public static Reply argumentTooLong(int length) {
    return Reply.failure(
        ErrorCode.ERR,
        "an argument is " + length + " bytes; the limit is " + Entry.VALUE_LENGTH_MAX);
  }

  /** What a command counts towards {@link #REQUEST_BYTES_MAX}. */
  public static long requestBytes(List<byte[]> arguments) {
    long bytes = 0;
    for (int i = 0; i < arguments.size(); i++) {
      bytes += arguments.get(i).length + ARGUMENT_OVERHEAD_BYTES;
    }
    return bytes;
  }

  /** Why a command for one segment is not sent there; null if it may be. */
  public static @Nullable Reply refusal(List<byte[]> arguments) {
    long bytes = requestBytes(arguments);
    return bytes <= REQUEST_BYTES_MAX
        ? null
        : Reply.failure(
            ErrorCode.ERR,
            "the command has %d bytes for one segment; the limit is %d: use several commands"
                .formatted(bytes, REQUEST_BYTES_MAX));
  }

  /** Refuses to read more values for one reply. */
  public static void checkReply(long bytes) {
    if (bytes > REPLY_BYTES_MAX) {
      throw new RefusedException(
          "the reply would have more than " + REPLY_BYTES_MAX + " bytes; ask for less at once");
    }
  }

  /** Refuses an entry whose key or value is too long; checked before anything is changed. */
  public static void check(Key key, long valueLength) {
    check("key", key.length(), Key.LENGTH_MAX);
    check("value", valueLength, Entry.VALUE_LENGTH_MAX);
  }

  /** Refuses a value that is longer than an entry. */
  public static void checkValue(long length) {
    check("value", length, Entry.VALUE_LENGTH_MAX);
  }

  public static void checkPattern(byte[] pattern) {
    check("pattern", pattern.length, Key.LENGTH_MAX);
  }

  private static void check(String what, long length, int lengthMax) {
    if (length > lengthMax) {
      throw new RefusedException(what + " is " + length + " bytes; the limit is " + lengthMax);
    }
  }
}
