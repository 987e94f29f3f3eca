package io.starling.node.command.stream;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.stream.value.IdRange;
import io.starling.node.command.stream.value.StreamId;
import io.starling.node.command.stream.value.StreamValue;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** XLEN, XRANGE, XREVRANGE and XREAD. */
final class StreamReads {
  private StreamReads() {}

  static Reply xlen(SegmentView view, List<byte[]> arguments) {
    StreamValue stream = StreamValue.read(view, Key.of(arguments.get(1)));
    return Reply.number(stream == null ? 0 : stream.entries().size());
  }

  static Reply xrange(SegmentView view, List<byte[]> arguments) {
    return range(view, arguments, IdArguments.range(arguments.get(2), arguments.get(3)), false);
  }

  static Reply xrevrange(SegmentView view, List<byte[]> arguments) {
    return range(view, arguments, IdArguments.range(arguments.get(3), arguments.get(2)), true);
  }

  private static Reply range(
      SegmentView view, List<byte[]> arguments, IdRange range, boolean reverse) {
    ArgumentReader reader = new ArgumentReader(arguments, 4);
    long limit = Long.MAX_VALUE;
    while (reader.take("count")) {
      limit = Integers.parse(reader.next());
    }
    if (reader.hasNext()) {
      throw RefusedException.syntaxError();
    }
    StreamValue stream = StreamValue.read(view, Key.of(arguments.get(1)));
    if (stream == null) {
      return Reply.EMPTY_ARRAY;
    }
    return limit <= 0
        ? Reply.NIL_ARRAY
        : new StreamReplies(view).range(stream, range, reverse, limit);
  }

  static Reply xread(SegmentView view, List<byte[]> arguments) {
    ReadOptions options = new ReadOptions(arguments, false, view.nowMillis());
    StreamReplies replies = new StreamReplies(view);
    List<Reply> found = new ArrayList<>();
    List<byte[]> resolvedIds = new ArrayList<>();
    for (int i = 0; i < options.keys().size(); i++) {
      byte[] key = options.keys().get(i);
      StreamValue stream = StreamValue.read(view, Key.of(key));
      StreamId seen = resolve(options.ids().get(i), stream);
      resolvedIds.add(seen.toReply().bytes());
      if (stream != null && stream.entries().lastId().isAfter(seen)) {
        found.add(replies.bulk(key));
        found.add(replies.range(stream, IdRange.after(seen), false, options.limit()));
      }
    }
    return options.replyOrBlock(view, found, resolvedIds);
  }

  private static StreamId resolve(byte[] id, @Nullable StreamValue stream) {
    if (Ascii.spells(id, "$")) {
      return stream == null ? StreamId.MIN : stream.lastGeneratedId();
    }
    if (Ascii.spells(id, "+")) {
      return stream == null || stream.entries().size() == 0
          ? StreamId.MIN
          : stream.entries().lastId().previous();
    }
    if (Ascii.spells(id, ">")) {
      throw new RefusedException(
          "The > ID can be specified only when calling XREADGROUP using the GROUP <group> <consumer> option.");
    }
    return IdArguments.exact(id);
  }
}
