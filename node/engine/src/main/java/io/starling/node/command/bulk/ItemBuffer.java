package io.starling.node.command.bulk;

import io.starling.node.command.HeldBytes;
import io.starling.node.command.SegmentView;
import io.starling.node.command.packed.PackedBytes;
import io.starling.storage.entry.Entry;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** A growing list of items. Each is a byte string with a number, which may be used as a score. */
public final class ItemBuffer {
  private static final int BYTES_PER_UNIT = 64;
  private static final int COMPARED_BYTES_PER_UNIT = 4_096;
  private static final byte[] NONE = {};
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private final SegmentView view;
  private final HeldBytes held;
  private final PackedBytes items = new PackedBytes();

  public ItemBuffer(SegmentView view) {
    this.view = view;
    this.held = new HeldBytes(view);
  }

  /** Adds an item that consists of two strings, and returns its index. */
  public int add(byte[] first, byte[] second, long number) {
    long length = (long) Long.BYTES + first.length + second.length;
    view.charge(1 + length / BYTES_PER_UNIT);
    held.growTo(items.heapBytes() + length);
    int index = items.add(Math.toIntExact(length));
    byte[] array = items.array(index);
    int offset = items.offset(index);
    LONG.set(array, offset, number);
    System.arraycopy(first, 0, array, offset + Long.BYTES, first.length);
    System.arraycopy(second, 0, array, offset + Long.BYTES + first.length, second.length);
    return index;
  }

  public int addScored(byte[] bytes, double score) {
    return add(bytes, NONE, Double.doubleToRawLongBits(score));
  }

  public int size() {
    return items.size();
  }

  public long heapBytes() {
    return items.heapBytes();
  }

  public long number(int index) {
    return (long) LONG.get(items.array(index), items.offset(index));
  }

  public double score(int index) {
    return Double.longBitsToDouble(number(index));
  }

  public void setScore(int index, double score) {
    LONG.set(items.array(index), items.offset(index), Double.doubleToRawLongBits(score));
  }

  public int length(int index) {
    return items.length(index) - Long.BYTES;
  }

  /** A copy of an item's bytes. */
  public byte[] bytes(int index) {
    return bytes(index, 0, length(index));
  }

  /** A copy of an item's bytes {@code from} to {@code to}, excluded. */
  public byte[] bytes(int index, int from, int to) {
    HeldBytes.checkRoom(view, to - from);
    return Arrays.copyOfRange(items.array(index), start(index) + from, start(index) + to);
  }

  /** The prefix for {@link SortedIndexes} of so many first bytes of an item. */
  public long prefix(int index, int length) {
    byte[] array = items.array(index);
    int start = start(index);
    long prefix = 0;
    for (int i = 0; i < Long.BYTES; i++) {
      prefix = (prefix << Byte.SIZE) | (i < length ? Byte.toUnsignedLong(array[start + i]) : 0);
    }
    return prefix;
  }

  /** Compares so many first bytes of two items, as unsigned bytes. */
  public int compare(int one, int oneLength, int other, int otherLength) {
    if (Math.min(oneLength, otherLength) >= COMPARED_BYTES_PER_UNIT) {
      view.charge(Math.min(oneLength, otherLength) / COMPARED_BYTES_PER_UNIT);
    }
    int oneStart = start(one);
    int otherStart = start(other);
    return Arrays.compareUnsigned(
        items.array(one),
        oneStart,
        oneStart + oneLength,
        items.array(other),
        otherStart,
        otherStart + otherLength);
  }

  /** By score, and then by bytes: the order of a sorted set. No score may be NaN. */
  public SortedIndexes byScore(boolean descending) {
    return new SortedIndexes(
        view,
        size(),
        index -> SortedIndexes.prefixOf(descending ? -score(index) : score(index)),
        (one, other) -> descending ? compareScored(other, one) : compareScored(one, other));
  }

  /** Gives its memory back to the view. It must not be used or kept afterwards. */
  public void release() {
    held.release();
  }

  boolean matches(int index, byte[] bytes) {
    int start = start(index);
    return Arrays.equals(items.array(index), start, start + length(index), bytes, 0, bytes.length);
  }

  long hash(int index) {
    return Entry.hashValue(items.array(index), start(index), length(index));
  }

  private int compareScored(int one, int other) {
    return score(one) == score(other)
        ? compare(one, length(one), other, length(other))
        : Double.compare(score(one), score(other));
  }

  private int start(int index) {
    return items.offset(index) + Long.BYTES;
  }
}
