package io.starling.node.command.paged;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * An immutable node of a {@link Tree}, read in place.
 *
 * <pre>
 * node = height (1 byte) | cell count (2) | cells | end offset of each cell (2 each)
 * cell = tag (1) | key | value
 * </pre>
 *
 * The tag has the key's length in seven bits, 127 for a key that overflows, and the top bit set if
 * the value overflows. In an inner node, a key is the lower bound of a child, empty for the first,
 * and a value is the child's page and its number of items, four bytes each. Numbers are
 * little-endian.
 */
final class TreeNode {
  private static final int HEADER = 3;
  private static final int KEY_OVERFLOWS = 0x7f;
  private static final int VALUE_OVERFLOWS = 0x80;
  private static final VarHandle BIG_ENDIAN_LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle CHAR =
      MethodHandles.byteArrayViewVarHandle(char[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  /** The tag and the end offset. */
  static final int CELL_OVERHEAD_BYTES = 1 + Character.BYTES;

  static final TreeNode EMPTY = new TreeNode(new byte[HEADER]);

  private final byte[] bytes;
  private final int count;

  /** Where the end offsets begin, and the cells end. */
  private final int offsets;

  TreeNode(byte[] bytes) {
    this.bytes = bytes;
    this.count = (char) CHAR.get(bytes, 1);
    this.offsets = bytes.length - Character.BYTES * count;
  }

  /** A node with one cell. */
  static TreeNode of(int height, Field key, Field value) {
    int keyLength = key.bytes().length;
    int end = HEADER + 1 + keyLength + value.bytes().length;
    byte[] out = new byte[end + Character.BYTES];
    out[0] = (byte) height;
    setChar(out, 1, 1);
    out[HEADER] =
        (byte)
            ((key.overflows() ? KEY_OVERFLOWS : keyLength)
                | (value.overflows() ? VALUE_OVERFLOWS : 0));
    System.arraycopy(key.bytes(), 0, out, HEADER + 1, keyLength);
    System.arraycopy(value.bytes(), 0, out, HEADER + 1 + keyLength, value.bytes().length);
    setChar(out, end, end);
    return new TreeNode(out);
  }

  /** An inner node whose one cell points to a child. */
  static TreeNode parentOf(Field lowerBound, int page, TreeNode child) {
    byte[] value = new byte[2 * Integer.BYTES];
    INT.set(value, 0, page);
    INT.set(value, Integer.BYTES, child.items());
    return of(child.height() + 1, lowerBound, new Field(value, false));
  }

  byte[] bytes() {
    return bytes;
  }

  int height() {
    return bytes[0];
  }

  boolean isLeaf() {
    return bytes[0] == 0;
  }

  int length() {
    return bytes.length;
  }

  int count() {
    return count;
  }

  /** The number of items in the leaves at or below this node. */
  int items() {
    return itemsBefore(count);
  }

  int itemsBefore(int cell) {
    if (isLeaf()) {
      return cell;
    }
    int items = 0;
    for (int at = offsets, end = at + Character.BYTES * cell; at < end; at += Character.BYTES) {
      items += (int) INT.get(bytes, (char) CHAR.get(bytes, at) - Integer.BYTES);
    }
    return items;
  }

  int childPage(int cell) {
    return (int) INT.get(bytes, end(cell) - 2 * Integer.BYTES);
  }

  int childItems(int cell) {
    return (int) INT.get(bytes, end(cell) - Integer.BYTES);
  }

  Field key(int cell) {
    int start = start(cell);
    return new Field(Arrays.copyOfRange(bytes, start + 1, keyEnd(start)), keyOverflows(start));
  }

  Field value(int cell) {
    int start = start(cell);
    return new Field(
        Arrays.copyOfRange(bytes, keyEnd(start), end(cell)), (bytes[start] & VALUE_OVERFLOWS) != 0);
  }

  /** The length of a value that is in its cell; -1 for one that overflows. */
  int inlineValueLength(int cell) {
    int start = start(cell);
    return (bytes[start] & VALUE_OVERFLOWS) == 0 ? end(cell) - keyEnd(start) : -1;
  }

  boolean hasInlineValue(int cell, byte[] value) {
    int end = end(cell);
    return inlineValueLength(cell) == value.length
        && Arrays.equals(bytes, end - value.length, end, value, 0, value.length);
  }

  /** Visits the values of the cells {@code from} to {@code to}, excluded. */
  void readValues(int from, int to, PageFile file, Consumer<byte[]> visitor) {
    int start = start(from);
    for (int cell = from; cell < to; cell++) {
      int end = end(cell);
      visitor.accept(
          (bytes[start] & VALUE_OVERFLOWS) == 0
              ? Arrays.copyOfRange(bytes, keyEnd(start), end)
              : value(cell).read(file));
      start = end;
    }
  }

  /** Whether the cell's key or value has a page of its own. */
  boolean overflows(int cell) {
    int start = start(cell);
    return keyOverflows(start) || (bytes[start] & VALUE_OVERFLOWS) != 0;
  }

  /** Compares the key of a cell with another, as unsigned bytes. */
  int compare(int cell, byte[] key, PageFile file) {
    int start = start(cell);
    if (!keyOverflows(start)) {
      return Arrays.compareUnsigned(bytes, start + 1, keyEnd(start), key, 0, key.length);
    }
    int byPrefix =
        Arrays.compareUnsigned(
            bytes,
            start + 1 + Field.REFERENCE_BYTES,
            keyEnd(start),
            key,
            0,
            Math.min(key.length, Field.PREFIX_BYTES));
    return byPrefix != 0 ? byPrefix : key(cell).compareWith(key, file);
  }

  /** In a leaf, the first cell that is not below a key. In an inner node, the key's child. */
  int search(byte[] key, PageFile file) {
    int low = isLeaf() ? 0 : 1;
    int high = count;
    long wanted = prefix(key, 0, key.length);
    while (low < high) {
      int middle = (low + high) >>> 1;
      int start = start(middle);
      int length = bytes[start] & KEY_OVERFLOWS;
      long prefix = length == KEY_OVERFLOWS ? wanted : prefix(bytes, start + 1, length);
      int order =
          prefix == wanted ? compare(middle, key, file) : Long.compareUnsigned(prefix, wanted);
      if (order == 0) {
        return middle;
      } else if (order < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return isLeaf() ? low : low - 1;
  }

  /** The first eight bytes of a key, padded with zeros. If two differ, they order their keys. */
  private static long prefix(byte[] array, int from, int length) {
    if (array.length - from >= Long.BYTES) {
      long word = (long) BIG_ENDIAN_LONG.get(array, from);
      return length >= Long.BYTES ? word : word & ~(-1L >>> (Byte.SIZE * length));
    }
    long word = 0;
    for (int i = 0; i < length; i++) {
      word |= (array[from + i] & 0xffL) << (Long.SIZE - Byte.SIZE * (i + 1));
    }
    return word;
  }

  /** How many of the first or last cells fit a node of this size; at least one. */
  int cellsWithin(boolean first, int bytesMax) {
    int length = HEADER;
    for (int cells = 0; cells < count; cells++) {
      int cell = first ? cells : count - 1 - cells;
      length += end(cell) - start(cell) + Character.BYTES;
      if (length > bytesMax) {
        return Math.max(1, cells);
      }
    }
    return count;
  }

  /** The first cell that starts in the second half of the node. */
  int middle() {
    int half = offsets / 2;
    int cell = 0;
    while (start(cell) < half) {
      cell++;
    }
    return cell;
  }

  /**
   * This node with its cells {@code from} to {@code to}, excluded, replaced by those of another.
   */
  TreeNode splice(int from, int to, TreeNode other) {
    int added = other.count();
    int cut = start(from);
    int resume = start(to);
    int addedBytes = other.offsets - HEADER;
    int shift = addedBytes - (resume - cut);
    int cellsEnd = offsets;
    int newCount = count - (to - from) + added;
    byte[] out = Arrays.copyOf(bytes, cellsEnd + shift + Character.BYTES * newCount);
    setChar(out, 1, newCount);
    System.arraycopy(other.bytes, HEADER, out, cut, addedBytes);
    System.arraycopy(
        bytes, resume, out, resume + shift, cellsEnd - resume + Character.BYTES * from);
    int at = cellsEnd + shift + Character.BYTES * from;
    for (int i = 0; i < added; i++, at += Character.BYTES) {
      setChar(out, at, other.end(i) - HEADER + cut);
    }
    for (int i = cellsEnd + Character.BYTES * to;
        i < bytes.length;
        i += Character.BYTES, at += Character.BYTES) {
      setChar(out, at, (char) CHAR.get(bytes, i) + shift);
    }
    return new TreeNode(out);
  }

  TreeNode append(TreeNode other) {
    return splice(count, count, other);
  }

  /** Appends nodes of one cell each, which together add so many bytes. */
  TreeNode appendCells(List<TreeNode> cells, int addedBytes) {
    byte[] out = Arrays.copyOf(bytes, bytes.length + addedBytes);
    int newCount = count + cells.size();
    int newOffsets = out.length - Character.BYTES * newCount;
    setChar(out, 1, newCount);
    System.arraycopy(bytes, offsets, out, newOffsets, Character.BYTES * count);
    int end = offsets;
    for (int i = 0; i < cells.size(); i++) {
      TreeNode cell = cells.get(i);
      System.arraycopy(cell.bytes, HEADER, out, end, cell.offsets - HEADER);
      end += cell.offsets - HEADER;
      setChar(out, newOffsets + Character.BYTES * (count + i), end);
    }
    return new TreeNode(out);
  }

  TreeNode withFirstKey(Field key) {
    return splice(0, 1, of(height(), key, value(0)));
  }

  /** Replaces a value that is in its cell with another of the same length. */
  TreeNode withValue(int cell, byte[] value) {
    byte[] out = bytes.clone();
    System.arraycopy(value, 0, out, end(cell) - value.length, value.length);
    return new TreeNode(out);
  }

  TreeNode withMoreItems(int cell, int more) {
    byte[] out = bytes.clone();
    INT.set(out, end(cell) - Integer.BYTES, childItems(cell) + more);
    return new TreeNode(out);
  }

  private int start(int cell) {
    return cell == 0 ? HEADER : end(cell - 1);
  }

  private int end(int cell) {
    return (char) CHAR.get(bytes, offsets + Character.BYTES * cell);
  }

  private static void setChar(byte[] bytes, int at, int value) {
    CHAR.set(bytes, at, (char) value);
  }

  private boolean keyOverflows(int start) {
    return (bytes[start] & KEY_OVERFLOWS) == KEY_OVERFLOWS;
  }

  private int keyEnd(int start) {
    return start
        + 1
        + (keyOverflows(start)
            ? Field.REFERENCE_BYTES + Field.PREFIX_BYTES
            : bytes[start] & KEY_OVERFLOWS);
  }
}
