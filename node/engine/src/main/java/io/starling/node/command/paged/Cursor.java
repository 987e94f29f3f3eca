package io.starling.node.command.paged;

import io.starling.node.command.SegmentView;
import java.util.function.Consumer;

/** A position in a {@link Tree}, or just outside it. It must not be used after the tree changes. */
public final class Cursor {
  private final SegmentView view;
  private final PageFile file;

  /** The nodes on the way to the position, by height, and the cell taken in each. */
  private final TreeNode[] nodes;

  private final int[] cells;

  private Cursor(SegmentView view, PageFile file, TreeNode root) {
    this.view = view;
    this.file = file;
    this.nodes = new TreeNode[root.height() + 1];
    this.cells = new int[nodes.length];
    nodes[root.height()] = root;
    view.charge(nodes.length);
  }

  /** Where a key is or would be inserted, which may be past the last cell of a leaf. */
  static Cursor atKey(SegmentView view, PageFile file, TreeNode root, byte[] key) {
    Cursor cursor = new Cursor(view, file, root);
    for (int height = root.height(); height > 0; height--) {
      cursor.descend(height, cursor.nodes[height].search(key, file));
    }
    cursor.cells[0] = cursor.nodes[0].search(key, file);
    return cursor;
  }

  static Cursor atRank(SegmentView view, PageFile file, TreeNode root, int rank) {
    Cursor cursor = new Cursor(view, file, root);
    int rest = rank;
    for (int height = root.height(); height > 0; height--) {
      TreeNode node = cursor.nodes[height];
      int cell = 0;
      while (cell < node.count() - 1 && rest >= node.childItems(cell)) {
        rest -= node.childItems(cell++);
      }
      cursor.descend(height, cell);
    }
    cursor.cells[0] = rest;
    return cursor;
  }

  private void descend(int height, int cell) {
    cells[height] = cell;
    nodes[height - 1] = file.child(nodes[height], cell);
  }

  /** Whether there is an item here. */
  public boolean isValid() {
    return cells[0] >= 0 && cells[0] < nodes[0].count();
  }

  /** The number of items before this one. */
  public int rank() {
    int rank = 0;
    for (int height = 0; height < nodes.length; height++) {
      rank += nodes[height].itemsBefore(cells[height]);
    }
    return rank;
  }

  /** The item's key, which must not be modified. */
  public byte[] key() {
    return nodes[0].key(cells[0]).read(file);
  }

  /** The item's value, which must not be modified. */
  public byte[] value() {
    return nodes[0].value(cells[0]).read(file);
  }

  public int valueLength() {
    return nodes[0].value(cells[0]).length();
  }

  /** Whether there is an item here, with this key. */
  public boolean hasKey(byte[] key) {
    return isValid() && nodes[0].compare(cells[0], key, file) == 0;
  }

  public void next() {
    move(true);
  }

  public void previous() {
    move(false);
  }

  public void move(boolean forward) {
    view.charge(1);
    cells[0] = Math.clamp(cells[0] + (forward ? 1L : -1L), -1, nodes[0].count());
    if (!isValid()) {
      enterNeighbour(forward);
    }
  }

  /** Visits the values of so many existing items, a leaf at a time. This uses up the cursor. */
  void readValues(int count, Consumer<byte[]> visitor) {
    for (int left = count; left > 0; ) {
      int taken = Math.min(left, nodes[0].count() - cells[0]);
      view.charge(taken);
      nodes[0].readValues(cells[0], cells[0] + taken, file, visitor);
      left -= taken;
      if (left > 0) {
        enterNeighbour(true);
      }
    }
  }

  /** Goes to the nearest item of the next or previous leaf, if there is one. */
  void enterNeighbour(boolean forward) {
    int height = 1;
    while (height < nodes.length && cells[height] == (forward ? nodes[height].count() - 1 : 0)) {
      height++;
    }
    if (height == nodes.length) {
      return;
    }
    int cell = cells[height] + (forward ? 1 : -1);
    for (; height > 0; height--) {
      descend(height, cell);
      cell = forward ? 0 : nodes[height - 1].count() - 1;
    }
    cells[0] = cell;
  }

  boolean isInLastLeaf() {
    for (int height = 1; height < nodes.length; height++) {
      if (cells[height] < nodes[height].count() - 1) {
        return false;
      }
    }
    return true;
  }

  /** Whether a search for a key would end in this leaf. */
  boolean leafCovers(byte[] key) {
    for (int height = 1; height < nodes.length; height++) {
      TreeNode node = nodes[height];
      int cell = cells[height];
      if ((cell > 0 && node.compare(cell, key, file) > 0)
          || (cell + 1 < node.count() && node.compare(cell + 1, key, file) <= 0)) {
        return false;
      }
    }
    return true;
  }

  TreeNode node(int height) {
    return nodes[height];
  }

  int cell(int height) {
    return cells[height];
  }
}
