package io.starling.node.command.paged;

import io.starling.node.command.SegmentView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Changes a sorted {@link Tree} a leaf at a time: the nodes above a leaf are rewritten only when
 * the editor leaves it. Keys may come in any order, but only neighbouring ones gain.
 *
 * <p>Until {@link #finish}, the tree must not be used in any other way.
 */
public final class TreeEditor {
  private static final int SPLICE_UNITS = 2;

  private final Tree tree;
  private final PageFile file;
  private final SegmentView view;

  /** Cells that follow those of the leaf, each as a node. */
  private final List<TreeNode> appended = new ArrayList<>();

  private int appendedBytes;
  private @Nullable Cursor path;
  private TreeNode leaf = TreeNode.EMPTY;
  private boolean changed;

  /** The highest key of the tree, if that was the last one added. */
  private byte @Nullable [] lastKey;

  public TreeEditor(Tree tree) {
    this.tree = tree;
    this.file = tree.file();
    this.view = file.view();
  }

  public byte @Nullable [] get(byte[] key) {
    int cell = enter(key);
    return hasKey(cell, key) ? leaf.value(cell).read(file) : null;
  }

  public void put(byte[] key, byte[] value) {
    boolean appends = lastKey != null && Arrays.compareUnsigned(key, lastKey) > 0;
    int cell = appends ? leaf.count() : enter(key);
    boolean isNew = !hasKey(cell, key);
    int growth =
        Field.valueBytes(value, file)
            + (isNew
                ? Field.keyBytes(key, file) + TreeNode.CELL_OVERHEAD_BYTES
                : -leaf.value(cell).bytes().length);
    if (leaf.length() + appendedBytes + growth > file.pageBytes()
        || tree.size() > Integer.MAX_VALUE - file.pageBytes()) {
      finish();
      tree.put(key, value);
    } else if (appends) {
      view.charge(1);
      appended.add(TreeNode.of(0, Field.ofKey(key, file), Field.ofValue(value, file)));
      appendedBytes += growth;
      lastKey = key;
    } else if (isNew) {
      boolean isLast = cell == leaf.count() && Objects.requireNonNull(path).isInLastLeaf();
      splice(cell, cell, TreeNode.of(0, Field.ofKey(key, file), Field.ofValue(value, file)));
      lastKey = isLast ? key : null;
    } else if (!leaf.hasInlineValue(cell, value)) {
      leaf.value(cell).free(file);
      splice(cell, cell + 1, TreeNode.of(0, leaf.key(cell), Field.ofValue(value, file)));
    }
  }

  public void remove(byte[] key) {
    int cell = enter(key);
    if (hasKey(cell, key)) {
      removeCell(cell);
    }
  }

  /** Removes at most so many items with a value, nearest to an end first. Returns how many. */
  int removeValues(byte[] value, boolean forward, long countMax) {
    int removed = 0;
    for (int kept = 0; kept < tree.size() && removed < countMax; finish()) {
      Cursor first = tree.at(forward ? kept : tree.size() - 1 - kept);
      path = first;
      leaf = first.node(0);
      for (int cell = first.cell(0); cell >= 0 && cell < leaf.count() && removed < countMax; ) {
        view.charge(1);
        if (hasValue(cell, value)) {
          removeCell(cell);
          removed++;
          cell -= forward ? 0 : 1;
        } else {
          kept++;
          cell += forward ? 1 : -1;
        }
      }
    }
    return removed;
  }

  /** Stores the changes in the tree. The editor may be used again. */
  public void finish() {
    joinAppended();
    if (changed) {
      tree.replaceLeaf(Objects.requireNonNull(path), leaf);
    }
    changed = false;
    path = null;
  }

  /** Goes to the leaf of a key, and returns the cell where it is or belongs. */
  private int enter(byte[] key) {
    view.charge(1);
    joinAppended();
    if (path != null) {
      int cell = leaf.search(key, file);
      if ((cell > 0 && cell < leaf.count()) || path.leafCovers(key)) {
        return cell;
      }
      finish();
    }
    path = tree.locate(key);
    leaf = path.node(0);
    return path.cell(0);
  }

  private void joinAppended() {
    lastKey = null;
    if (!appended.isEmpty()) {
      leaf = leaf.appendCells(appended, appendedBytes);
      appended.clear();
      appendedBytes = 0;
    }
  }

  private boolean hasKey(int cell, byte[] key) {
    return cell < leaf.count() && leaf.compare(cell, key, file) == 0;
  }

  private boolean hasValue(int cell, byte[] value) {
    if (leaf.inlineValueLength(cell) >= 0) {
      return leaf.hasInlineValue(cell, value);
    }
    Field stored = leaf.value(cell);
    return stored.length() == value.length && stored.compareWith(value, file) == 0;
  }

  private void removeCell(int cell) {
    if (leaf.overflows(cell)) {
      leaf.key(cell).free(file);
      leaf.value(cell).free(file);
    }
    splice(cell, cell + 1, TreeNode.EMPTY);
  }

  private void splice(int from, int to, TreeNode cells) {
    view.charge(SPLICE_UNITS);
    leaf = leaf.splice(from, to, cells);
    changed = true;
  }
}
