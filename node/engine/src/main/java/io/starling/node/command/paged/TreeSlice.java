package io.starling.node.command.paged;

import java.util.List;
import java.util.function.BiConsumer;

/** The items of a tree from one rank up to, but without, another. */
public record TreeSlice(Tree tree, int from, int to) {
  private static final int REMOVED_MIN = 1_024;
  private static final long COPIED_BYTES_PER_REMOVED = 128;
  private static final long COPIED_BYTES_MAX = 4 << 20;

  /** Stands for the work of adding an item, so that a copy stays within the limits of a request. */
  private static final long ITEM_BYTES = 256;

  public static TreeSlice startingAt(Tree tree, int rank) {
    return new TreeSlice(tree, rank, tree.size());
  }

  /**
   * Whether to copy what a removal keeps to a {@linkplain PagedValue#successor successor}, instead
   * of removing so many items. Deciding and copying both take O(removed).
   */
  public static boolean isWorthCopying(List<TreeSlice> kept, int removed) {
    if (removed < REMOVED_MIN) {
      return false;
    }
    long left = Math.min(COPIED_BYTES_MAX, removed * COPIED_BYTES_PER_REMOVED);
    for (TreeSlice slice : kept) {
      left -= ITEM_BYTES * (slice.to - slice.from);
    }
    for (TreeSlice slice : kept) {
      Cursor item = slice.tree.at(slice.from);
      for (int rank = slice.from; rank < slice.to && left >= 0; rank++, item.next()) {
        left -= item.key().length + item.valueLength();
      }
    }
    return left >= 0;
  }

  /** Visits keys and values, which must not be modified. */
  public void forEach(BiConsumer<byte[], byte[]> visitor) {
    Cursor item = tree.at(from);
    for (int rank = from; rank < to; rank++, item.next()) {
      visitor.accept(item.key(), item.value());
    }
  }
}
