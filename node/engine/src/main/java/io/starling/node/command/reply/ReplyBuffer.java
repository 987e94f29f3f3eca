package io.starling.node.command.reply;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the items of a reply. Many of them are packed into a few arrays, so that they are not
 * millions of live objects. It has no limit of its own.
 */
public final class ReplyBuffer {
  private static final int OBJECTS_MAX = 1_024;

  private List<Reply> items = new ArrayList<>();
  private @Nullable PackedReplies packed;
  private int size;
  private int measured;
  private long measuredBytes;

  public void add(Reply item) {
    if (size++ == OBJECTS_MAX) {
      packed = new PackedReplies();
      items.forEach(packed::append);
      items = packed;
    }
    if (packed == null) {
      items.add(item);
    } else {
      packed.append(item);
    }
  }

  public int size() {
    return size;
  }

  /** About how much of the heap the items take. Amortized O(1). */
  public long heapBytes() {
    if (packed != null) {
      return packed.heapBytes();
    }
    while (measured < size) {
      measuredBytes += ReplySize.of(items.get(measured++));
    }
    return measuredBytes;
  }

  /** The items, with access by index in O(1). Nothing may be added afterwards. */
  public List<Reply> toList() {
    return items;
  }
}
