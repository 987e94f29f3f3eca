package io.starling.node.command.reply;

import java.util.List;

/** Estimates the size of replies on the wire. */
public final class ReplySize {
  private static final int LENGTH_LINE_MAX = 23;
  private static final int NIL_BYTES = 5;

  private ReplySize() {}

  /** In bytes; at most a few too many for each element. O(1) for packed items. */
  public static long of(Reply reply) {
    return switch (reply) {
      case Reply.Bulk bulk -> bulk.bytes().length + LENGTH_LINE_MAX;
      case Reply.Status status -> status.text().length() + LENGTH_LINE_MAX;
      case Reply.Number number -> LENGTH_LINE_MAX;
      case Reply.Nil nil -> NIL_BYTES;
      case Reply.Failure failure -> failure.text().length() + LENGTH_LINE_MAX;
      case Reply.Array array -> of(array.items());
      case Reply.Pairs pairs -> of(pairs.keysAndValues());
      case Reply.Scalar scalar -> scalar.text().length + LENGTH_LINE_MAX;
      case Reply.Aggregate aggregate -> of(aggregate.items());
    };
  }

  private static long of(List<Reply> items) {
    if (items instanceof SizedReplies sized) {
      return LENGTH_LINE_MAX + sized.wireBytes();
    }
    long size = LENGTH_LINE_MAX;
    for (int i = 0; i < items.size(); i++) {
      Reply item = items.get(i);
      size += item instanceof Reply.Bulk bulk ? bulk.bytes().length + LENGTH_LINE_MAX : of(item);
    }
    return size;
  }
}
