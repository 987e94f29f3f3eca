package io.starling.node.command.stream;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.reply.ReplyBuffer;
import io.starling.node.command.stream.value.IdRange;
import io.starling.node.command.stream.value.StreamEntry;
import io.starling.node.command.stream.value.StreamId;
import io.starling.node.command.stream.value.StreamValue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the parts of one nested reply, and refuses when together they exceed the reply limit. */
final class StreamReplies {
  /** What a part counts besides its bytes. */
  private static final int PART_BYTES = 16;

  private final SegmentView view;
  private long bytes;

  StreamReplies(SegmentView view) {
    this.view = view;
  }

  Reply bulk(byte[] content) {
    bytes += content.length + PART_BYTES;
    view.checkReply(bytes);
    return new Reply.Bulk(content);
  }

  Reply id(StreamId id) {
    return bulk(id.toReply().bytes());
  }

  /** Nil for null. */
  Reply entry(@Nullable StreamEntry entry) {
    if (entry == null) {
      return Reply.NIL;
    }
    ReplyBuffer fields = new ReplyBuffer();
    entry.fields().forEach(field -> fields.add(bulk(field)));
    return Reply.array(id(entry.id()), new Reply.Array(fields.toList()));
  }

  Reply range(StreamValue stream, IdRange range, boolean reverse, long limit) {
    ReplyList found = new ReplyList(view);
    stream.entries().forEach(range, reverse, limit, entry -> found.addChecked(entry(entry)));
    return found.toArray();
  }

  <T> Reply each(Iterable<T> items, Function<T, Reply> shown) {
    ReplyList replies = new ReplyList(view);
    items.forEach(item -> replies.addChecked(shown.apply(item)));
    return replies.toArray();
  }
}
