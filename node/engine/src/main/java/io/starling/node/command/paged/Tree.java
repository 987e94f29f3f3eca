package io.starling.node.command.paged;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.RefusedException;
import java.util.Arrays;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A counted B+tree of byte keys and values. Access by key or by rank takes O(log n).
 *
 * <p>It is a sorted map if items are added with {@link #put}: keys are ordered as unsigned bytes.
 * It is a sequence if they are added with {@link #insert}; lookups by key then have no meaning. The
 * tree takes over the arrays that it is given.
 */
public final class Tree {
  public static final byte[] EMPTY = new byte[0];

  private static final int CHANGE_UNITS_PER_NODE = 3;

  private final SegmentView view;
  private final PageFile file;
  private TreeNode root;
  private int size;

  /** The item of the last {@link #get} while the tree is unchanged: often it is written next. */
  private @Nullable Cursor lastRead;

  Tree(SegmentView view, PageFile file, TreeNode root) {
    this.view = view;
    this.file = file;
    this.root = root;
    this.size = root.items();
  }

  PageFile file() {
    return file;
  }

  TreeNode root() {
    return root;
  }

  public int size() {
    return size;
  }

  /** Whether all cells are in the head. */
  public boolean isPacked() {
    return root.isLeaf();
  }

  /** The item with this many before it. Any other rank gives a cursor just outside that end. */
  public Cursor at(long rank) {
    return Cursor.atRank(view, file, root, Math.clamp(rank, -1, size));
  }

  /** The first item whose key is not below this one. */
  public Cursor seek(byte[] key) {
    Cursor cursor = locate(key);
    if (!cursor.isValid()) {
      cursor.enterNeighbour(true);
    }
    return cursor;
  }

  /** The number of keys below this one. */
  public int rankOf(byte[] key) {
    return locate(key).rank();
  }

  /** The item with this key; null if there is none. */
  public @Nullable Cursor find(byte[] key) {
    Cursor cursor = locate(key);
    return cursor.hasKey(key) ? cursor : null;
  }

  public byte @Nullable [] get(byte[] key) {
    Cursor cursor = find(key);
    lastRead = cursor;
    return cursor == null ? null : cursor.value();
  }

  /** Sets the value of a key, and returns whether the key is new. */
  public boolean put(byte[] key, byte[] value) {
    Cursor cursor = locateToChange(key);
    if (cursor.hasKey(key)) {
      setValue(cursor, value);
      return false;
    }
    insert(cursor, key, value);
    return true;
  }

  /** Returns whether the key was there. */
  public boolean remove(byte[] key) {
    Cursor cursor = locateToChange(key);
    boolean found = cursor.hasKey(key);
    if (found) {
      remove(cursor);
    }
    return found;
  }

  public void remove(Cursor item) {
    removeCells(item, 1);
  }

  /** Adds an item before a position. */
  public void insert(Cursor position, byte[] key, byte[] value) {
    checkRoom(size);
    int cell = position.cell(0);
    TreeNode item = TreeNode.of(0, Field.ofKey(key, file), Field.ofValue(value, file));
    replaceLeaf(position, position.node(0).splice(cell, cell, item));
  }

  public void setValue(Cursor item, byte[] value) {
    TreeNode leaf = item.node(0);
    int cell = item.cell(0);
    if (leaf.hasInlineValue(cell, value)) {
      return;
    }
    if (leaf.inlineValueLength(cell) == value.length) {
      replaceLeaf(item, leaf.withValue(cell, value));
      return;
    }
    leaf.value(cell).free(file);
    replaceLeaf(
        item,
        leaf.splice(cell, cell + 1, TreeNode.of(0, leaf.key(cell), Field.ofValue(value, file))));
  }

  /** Removes {@code count} existing items, from a rank on. */
  public void removeRange(long rank, long count) {
    Objects.checkFromIndexSize(rank, count, size);
    for (long left = count; left > 0; ) {
      Cursor first = at(rank);
      int cells = (int) Math.min(left, first.node(0).count() - first.cell(0));
      removeCells(first, cells);
      left -= cells;
    }
  }

  static void checkRoom(int size) {
    if (size == Integer.MAX_VALUE) {
      throw new RefusedException("a collection holds at most " + size + " elements");
    }
  }

  /**
   * Detaches cells from an end of a sequence: one, and as many more of its leaf as fit a node of
   * this size. Long values keep their pages.
   */
  TreeNode takeCells(boolean first, int bytesMax) {
    Cursor end = at(first ? 0 : size - 1);
    TreeNode leaf = end.node(0);
    int taken = leaf.cellsWithin(first, bytesMax);
    int cut = first ? taken : leaf.count() - taken;
    TreeNode left = leaf.splice(cut, leaf.count(), TreeNode.EMPTY);
    TreeNode right = leaf.splice(0, cut, TreeNode.EMPTY);
    replaceLeaf(end, first ? right : left);
    return first ? left : right;
  }

  /** Attaches cells that were taken from another tree of the same value. */
  void addCells(boolean first, TreeNode cells) {
    Cursor end = at(first ? 0 : size);
    replaceLeaf(end, end.node(0).splice(end.cell(0), end.cell(0), cells));
  }

  /** Searches a {@linkplain #isPacked packed} sequence for a key. */
  @Nullable Cursor findPacked(byte[] key) {
    view.charge(1 + size / 16);
    for (int cell = 0; cell < size; cell++) {
      if (root.compare(cell, key, file) == 0) {
        return at(cell);
      }
    }
    return null;
  }

  /** Turns a short sequence into a sorted map with derived keys. Long values keep their pages. */
  void sortBy(UnaryOperator<byte[]> newKey) {
    SortedMap<byte[], Field> items = new TreeMap<>(Arrays::compareUnsigned);
    while (size > 0) {
      Cursor first = at(0);
      TreeNode leaf = first.node(0);
      for (int cell = 0; cell < leaf.count(); cell++) {
        items.put(newKey.apply(leaf.key(cell).read(file)), leaf.value(cell));
        leaf.key(cell).free(file);
      }
      replaceLeaf(first, TreeNode.EMPTY);
    }
    items.forEach((key, value) -> {
      Cursor end = at(size);
      replaceLeaf(end, end.node(0).append(TreeNode.of(0, Field.ofKey(key, file), value)));
    });
  }

  Cursor locate(byte[] key) {
    return Cursor.atKey(view, file, root, key);
  }

  private Cursor locateToChange(byte[] key) {
    return lastRead != null && lastRead.hasKey(key) ? lastRead : locate(key);
  }

  private void removeCells(Cursor first, int count) {
    TreeNode leaf = first.node(0);
    int from = first.cell(0);
    for (int cell = from; cell < from + count; cell++) {
      if (leaf.overflows(cell)) {
        view.charge(CHANGE_UNITS_PER_NODE);
        leaf.key(cell).free(file);
        leaf.value(cell).free(file);
      }
    }
    replaceLeaf(first, leaf.splice(from, from + count, TreeNode.EMPTY));
  }

  /** Stores a changed leaf, and splits, merges and recounts the nodes above it. */
  void replaceLeaf(Cursor path, TreeNode leaf) {
    lastRead = null;
    view.charge(CHANGE_UNITS_PER_NODE * (root.height() + 1L));
    int more = leaf.count() - path.node(0).count();
    size += more;
    TreeNode node = leaf;
    for (int height = 1; height <= root.height(); height++) {
      TreeNode parent = path.node(height);
      int cell = path.cell(height);
      if (isOverfull(node, file.pageBytes())) {
        int cut = node.isLeaf() && more > 0 ? cutAfterInsert(path, node) : node.middle();
        node =
            parent.splice(
                cell, cell + 1, split(node, cut, parent.key(cell), parent.childPage(cell)));
        continue;
      }
      file.write(parent.childPage(cell), node.bytes());
      if (isUnderfull(node, path.node(height - 1))) {
        node = merge(parent, Math.max(0, cell - 1));
      } else if (more == 0) {
        return;
      } else {
        node = parent.withMoreItems(cell, more);
      }
    }
    replaceRoot(node);
  }

  /** Growth at either end leaves full leaves behind. */
  private int cutAfterInsert(Cursor inserted, TreeNode leaf) {
    int rank = inserted.rank();
    int added = leaf.count() - inserted.node(0).count();
    if (rank == 0) {
      return added;
    }
    return rank == size - added ? inserted.cell(0) : leaf.middle();
  }

  private void replaceRoot(TreeNode node) {
    if (isOverfull(node, file.pageBytes() * (node.isLeaf() ? 2 : 1))) {
      root = split(node, node.middle(), Field.EMPTY, file.add(EMPTY));
    } else if (!node.isLeaf() && node.count() == 1) {
      root = file.child(node, 0);
      file.free(node.childPage(0), root.length());
    } else {
      root = node;
    }
  }

  private static int cellsMin(TreeNode node) {
    return node.isLeaf() ? 1 : 2;
  }

  private static boolean isOverfull(TreeNode node, int bytesMax) {
    return node.length() > bytesMax && node.count() >= 2 * cellsMin(node);
  }

  /** A small leaf that is growing is left alone. */
  private boolean isUnderfull(TreeNode node, TreeNode before) {
    return node.count() < cellsMin(node)
        || node.length() < Math.min(before.length(), file.pageBytes() / 4);
  }

  /** Stores a node in its page and a new one, and returns the parent's cells for the two. */
  private TreeNode split(TreeNode node, int nearCell, Field lowerBound, int page) {
    int cut = Math.clamp(nearCell, cellsMin(node), node.count() - cellsMin(node));
    TreeNode left = node.splice(cut, node.count(), TreeNode.EMPTY);
    TreeNode right = node.splice(0, cut, TreeNode.EMPTY);
    Field separator = node.key(cut);
    if (node.isLeaf()) {
      separator = shortestAbove(node.key(cut - 1).read(file), separator.read(file));
    } else {
      right = right.withFirstKey(Field.EMPTY);
    }
    file.write(page, left.bytes());
    return TreeNode.parentOf(lowerBound, page, left)
        .append(TreeNode.parentOf(separator, file.add(right.bytes()), right));
  }

  private Field shortestAbove(byte[] lower, byte[] upper) {
    return Field.ofKey(Arrays.copyOf(upper, Arrays.mismatch(lower, upper) + 1), file);
  }

  /** Joins a child and the next one, or evens them out, and returns their changed parent. */
  private TreeNode merge(TreeNode parent, int cell) {
    TreeNode right = file.child(parent, cell + 1);
    file.free(parent.childPage(cell + 1), right.length());
    if (right.isLeaf()) {
      parent.key(cell + 1).free(file);
    } else {
      right = right.withFirstKey(parent.key(cell + 1));
    }
    TreeNode joined = file.child(parent, cell).append(right);
    int page = parent.childPage(cell);
    if (isOverfull(joined, file.pageBytes())) {
      return parent.splice(cell, cell + 2, split(joined, joined.middle(), parent.key(cell), page));
    }
    file.write(page, joined.bytes());
    return parent.splice(cell, cell + 2, TreeNode.parentOf(parent.key(cell), page, joined));
  }
}
