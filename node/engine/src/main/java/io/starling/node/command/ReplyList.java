package io.starling.node.command;

import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the items of a reply, and refuses to grow beyond the reply limit. */
public final class ReplyList {
  /** What an item takes in memory besides its bytes. It also bounds the time to encode a reply. */
  private static final int ITEM_BYTES = 64;

  private final List<Reply> items = new ArrayList<>();
  private long bytes;

  public void add(byte @Nullable [] bulkOrNil) {
    add(Reply.bulkOrNil(bulkOrNil), bulkOrNil == null ? 0 : bulkOrNil.length);
  }

  public void add(Reply item, long itemBytes) {
    bytes += itemBytes + ITEM_BYTES;
    Limits.checkReply(bytes);
    items.add(item);
  }

  public void reverse() {
    Collections.reverse(items);
  }

  public int size() {
    return items.size();
  }

  public Reply toArray() {
    return new Reply.Array(items);
  }

  public Reply toMap() {
    return new Reply.Pairs(items);
  }

  public Reply.Aggregate to(Reply.Aggregate.Kind kind) {
    return new Reply.Aggregate(kind, items);
  }
}
