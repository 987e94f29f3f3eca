package io.starling.node.command;

import io.starling.node.command.reply.Reply;
import io.starling.node.command.reply.ReplyBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the items of a reply, within the view's limits on its size and on memory. */
public final class ReplyList {
  /** What an item counts besides its bytes. On an event loop this bounds the time to encode. */
  private static final int LOOP_ITEM_BYTES = 64;

  private static final int WORKER_ITEM_BYTES = 7;

  private final SegmentView view;
  private final ReplyBuffer items = new ReplyBuffer();
  private final HeldBytes held;
  private final int overheadBytes;
  private long bytes;
  private boolean reversed;

  public ReplyList(SegmentView view) {
    this.view = view;
    this.held = new HeldBytes(view);
    this.overheadBytes = view.isLarge() ? WORKER_ITEM_BYTES : LOOP_ITEM_BYTES;
  }

  /** For at least so many items, so that a reply that is too large fails before any work. */
  public ReplyList(SegmentView view, long count) {
    this(view);
    view.checkReply(count * overheadBytes);
    view.expectWork(count);
  }

  public void add(byte @Nullable [] bulkOrNil) {
    add(Reply.bulkOrNil(bulkOrNil), bulkOrNil == null ? 0 : bulkOrNil.length);
  }

  public void add(Reply item, long itemBytes) {
    bytes += itemBytes + overheadBytes;
    view.checkReply(bytes);
    items.add(item);
    if (bytes > HeldBytes.STEP) {
      held.growTo(items.heapBytes());
    }
  }

  /** Adds an item for a caller that checks the size of the reply itself. */
  public void addChecked(Reply item) {
    items.add(item);
    held.growTo(items.heapBytes());
  }

  /** Makes the reply show the last item first. */
  public void reverse() {
    reversed = true;
  }

  public int size() {
    return items.size();
  }

  public Reply toArray() {
    return new Reply.Array(toList());
  }

  public Reply toMap() {
    return new Reply.Pairs(toList());
  }

  public Reply.Aggregate to(Reply.Aggregate.Kind kind) {
    return new Reply.Aggregate(kind, toList());
  }

  public List<Reply> toList() {
    return reversed ? items.toList().reversed() : items.toList();
  }
}
