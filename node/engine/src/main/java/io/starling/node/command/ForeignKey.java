package io.starling.node.command;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.storage.id.HashSlot;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The error of a request that reached beyond its segment. The plain port then runs it again as a
 * transaction across segments.
 */
public final class ForeignKey {
  private static final String PREFIX = "Script accessed slot ";
  private static final Pattern SLOT = Pattern.compile(PREFIX + "(\\d{1,5}) ");
  private static final int KEY_BYTES_MAX = 128;

  private ForeignKey() {}

  public static LimitExceededException accessedAll(Command command) {
    return new LimitExceededException(
        ErrorCode.CROSSSLOT,
        "'" + command.name() + "' covers all segments; nothing was changed. Use the plain port.");
  }

  /** Whether a segment's reply is one of these errors. */
  public static boolean is(Reply reply) {
    return reply instanceof Reply.Failure failure && failure.code() == ErrorCode.CROSSSLOT;
  }

  public static LimitExceededException accessed(byte[] key) {
    return new LimitExceededException(
        ErrorCode.CROSSSLOT,
        PREFIX
            + HashSlot.of(key)
            + " (key '"
            + CommandErrors.echo(key, KEY_BYTES_MAX)
            + "') in another segment; nothing was changed. Give its keys the same hash tag.");
  }

  /** The slot, if a reply is this error. A script cannot forge it: its own errors are CUSTOM. */
  public static OptionalInt slotOf(Reply reply) {
    if (reply instanceof Reply.Failure failure && failure.code() == ErrorCode.CROSSSLOT) {
      Matcher matcher = SLOT.matcher(failure.text());
      if (matcher.lookingAt()) {
        return OptionalInt.of(Integer.parseInt(matcher.group(1)));
      }
    }
    return OptionalInt.empty();
  }
}
