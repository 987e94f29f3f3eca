package io.starling.node.command.stream;

import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.stream.value.IdRange;
import io.starling.node.command.stream.value.StreamEntry;
import io.starling.node.command.stream.value.StreamId;
import io.starling.node.command.stream.value.StreamValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the parts of one nested reply, and refuses when together they exceed the reply limit. */
final class StreamReplies {
  /** What a part takes in memory besides its bytes, roughly. */
  private static final int PART_BYTES = 16;

  private long bytes;

  Reply bulk(byte[] content) {
    bytes += content.length + PART_BYTES;
    Limits.checkReply(bytes);
    return new Reply.Bulk(content);
  }

  Reply id(StreamId id) {
    return bulk(id.toReply().bytes());
  }

  /** Nil for null. */
  Reply entry(@Nullable StreamEntry entry) {
    return entry == null
        ? Reply.NIL
        : Reply.array(id(entry.id()), each(entry.fields(), this::bulk));
  }

  Reply range(StreamValue stream, IdRange range, boolean reverse, long limit) {
    List<Reply> found = new ArrayList<>();
    stream.entries().forEach(range, reverse, limit, entry -> found.add(entry(entry)));
    return new Reply.Array(found);
  }

  static <T> Reply each(List<T> items, Function<T, Reply> shown) {
    List<Reply> replies = new ArrayList<>(items.size());
    items.forEach(item -> replies.add(shown.apply(item)));
    return new Reply.Array(replies);
  }
}
