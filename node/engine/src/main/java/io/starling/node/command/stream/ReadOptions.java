package io.starling.node.command.stream;

import io.starling.node.command.Effect;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The arguments of XREAD and XREADGROUP. */
final class ReadOptions {
  private static final long NOT_BLOCKING = -1;

  /** Bounds the reply to a client that waited without a COUNT, as Redis 7.0 does. */
  private static final long COUNT_AFTER_WAITING = 1000;

  /** The two names after GROUP. */
  record Member(byte[] group, byte[] consumer) {}

  private final List<byte[]> arguments;
  private final List<byte[]> keysAndIds;
  private long count;
  private long timeoutMillis = NOT_BLOCKING;
  private boolean noAck;
  private @Nullable Member member;

  ReadOptions(List<byte[]> arguments, boolean forGroup, long nowMillis) {
    this.arguments = arguments;
    ArgumentReader reader = new ArgumentReader(arguments, 1);
    while (!reader.take("streams", 1)) {
      if (reader.take("count")) {
        count = Integers.parse(reader.next());
      } else if (reader.take("block")) {
        timeoutMillis = timeout(reader.next(), nowMillis);
      } else if (reader.take("group", 2)) {
        checkGroupOption(forGroup, "GROUP");
        member = new Member(reader.next(), reader.next());
      } else if (reader.take("noack")) {
        checkGroupOption(forGroup, "NOACK");
        noAck = true;
      } else {
        throw RefusedException.syntaxError();
      }
    }
    if (reader.remaining() % 2 != 0) {
      throw new RefusedException(
          "Unbalanced '%s' list of streams: for each stream key an ID or '%s' must be specified."
              .formatted(forGroup ? "xreadgroup" : "xread", forGroup ? ">" : "$"));
    }
    keysAndIds = reader.rest();
  }

  /** For a look at a command before it is evaluated; empty if it is malformed. */
  static Optional<ReadOptions> peek(List<byte[]> arguments) {
    try {
      return Optional.of(new ReadOptions(arguments, true, 0));
    } catch (RefusedException malformed) {
      return Optional.empty();
    }
  }

  static List<byte[]> keysOf(List<byte[]> arguments) {
    return peek(arguments).map(ReadOptions::keys).orElse(List.of());
  }

  List<byte[]> keys() {
    return keysAndIds.subList(0, keysAndIds.size() / 2);
  }

  List<byte[]> ids() {
    return keysAndIds.subList(keysAndIds.size() / 2, keysAndIds.size());
  }

  /** Of entries for each stream. */
  long limit() {
    return count > 0 ? count : Long.MAX_VALUE;
  }

  boolean noAck() {
    return noAck;
  }

  boolean blocks() {
    return timeoutMillis != NOT_BLOCKING;
  }

  Member member() {
    if (member == null) {
      throw new RefusedException("Missing GROUP option for XREADGROUP");
    }
    return member;
  }

  /**
   * The command's reply. If it found nothing and has BLOCK, also asks for a retry.
   *
   * @param found keys and their entries in turn
   */
  Reply replyOrBlock(SegmentView view, List<Reply> found, List<byte[]> retryIds) {
    if (!found.isEmpty()) {
      return new Reply.Aggregate(Reply.Aggregate.Kind.NESTED_MAP, found);
    }
    if (blocks()) {
      List<byte[]> retry =
          new ArrayList<>(arguments.subList(0, arguments.size() - retryIds.size()));
      retry.addAll(retryIds);
      if (count <= 0) {
        retry.addAll(
            arguments.size() - keysAndIds.size() - 1,
            List.of(
                "COUNT".getBytes(StandardCharsets.US_ASCII), Integers.format(COUNT_AFTER_WAITING)));
      }
      view.emit(
          new Effect.Block(
              keys().stream().map(Key::of).toList(), ValueType.STREAM, timeoutMillis, retry));
    }
    return Reply.NIL_ARRAY;
  }

  private static void checkGroupOption(boolean forGroup, String option) {
    if (!forGroup) {
      throw new RefusedException(
          "The " + option + " option is only supported by XREADGROUP. You called XREAD instead.");
    }
  }

  private static long timeout(byte[] text, long nowMillis) {
    long millis =
        Integers.parse(
            text, Long.MIN_VALUE, Long.MAX_VALUE, "timeout is not an integer or out of range");
    if (millis < 0) {
      throw new RefusedException("timeout is negative");
    }
    return Math.min(millis, Long.MAX_VALUE - nowMillis);
  }
}
