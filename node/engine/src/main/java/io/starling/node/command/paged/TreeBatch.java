package io.starling.node.command.paged;

import io.starling.node.command.SegmentView;
import io.starling.node.command.bulk.ItemBuffer;
import io.starling.node.command.bulk.SortedIndexes;

/**
 * Collects changes to a sorted {@link Tree}, and applies them in the order of their keys, so that
 * each page is visited once for many of them. Changes to one key keep their order.
 *
 * <p>Any call may change the tree. Removals take bounded memory. Additions take up to a few bytes
 * for each item of the tree, which keeps the cost of filling it linear.
 */
public final class TreeBatch {
  /** Fewer changes are faster one by one. */
  public static final int WORTHWHILE = 64;

  /** About what one change costs. */
  public static final long CHANGE_UNITS = 6;

  private static final int BATCH_PAGES = 16_384;
  private static final long BYTES_PER_STORED_ITEM = 16;
  private static final int ITEM_BYTES_MAX = 16 << 10;
  private static final long REMOVAL = -1;

  private final Tree tree;
  private final SegmentView view;
  private final long bytesMax;

  /** A key and a value, with the key's length; or a key with {@link #REMOVAL}. */
  private ItemBuffer changes;

  public TreeBatch(Tree tree) {
    this.tree = tree;
    this.view = tree.file().view();
    this.bytesMax = (long) BATCH_PAGES * tree.file().pageBytes();
    this.changes = new ItemBuffer(view);
  }

  public void put(byte[] key, byte[] value) {
    if ((long) key.length + value.length > ITEM_BYTES_MAX) {
      finish();
      tree.put(key, value);
      return;
    }
    changes.add(key, value, key.length);
    if (changes.heapBytes() > Math.max(bytesMax, BYTES_PER_STORED_ITEM * tree.size())) {
      finish();
    }
  }

  public void remove(byte[] key) {
    if (key.length > ITEM_BYTES_MAX) {
      finish();
      tree.remove(key);
      return;
    }
    changes.add(key, Tree.EMPTY, REMOVAL);
    if (changes.heapBytes() > bytesMax) {
      finish();
    }
  }

  /** Applies what was collected. The batch may be used again. */
  public void finish() {
    if (changes.size() == 0) {
      return;
    }
    TreeEditor editor = new TreeEditor(tree);
    new SortedIndexes(
            view,
            changes.size(),
            index -> changes.prefix(index, keyLength(index)),
            (one, other) -> changes.compare(one, keyLength(one), other, keyLength(other)))
        .forEach(index -> apply(index, editor));
    editor.finish();
    changes.release();
    changes = new ItemBuffer(view);
  }

  private void apply(int index, TreeEditor editor) {
    int keyLength = keyLength(index);
    byte[] key = changes.bytes(index, 0, keyLength);
    if (changes.number(index) == REMOVAL) {
      editor.remove(key);
    } else {
      editor.put(key, changes.bytes(index, keyLength, changes.length(index)));
    }
  }

  private int keyLength(int index) {
    long number = changes.number(index);
    return number == REMOVAL ? changes.length(index) : (int) number;
  }
}
