package io.starling.node.command.bulk;

import io.starling.node.command.HeldBytes;
import io.starling.node.command.SegmentView;
import java.util.function.IntBinaryOperator;
import java.util.function.IntConsumer;
import java.util.function.IntToLongFunction;

/**
 * The indexes of some items in sorted order. The sort is stable, and linear for sorted input.
 *
 * <p>It is a merge sort of numbers that each hold a prefix of an item's key above its index, so
 * most comparisons read no item.
 */
public final class SortedIndexes {
  private static final int MERGED_PER_UNIT = 8;
  private static final int TIES_PER_CHARGE = 1_024;
  private static final int TIES_PER_UNIT = 5;

  private final SegmentView view;
  private final HeldBytes held;
  private final IntBinaryOperator ties;
  private final long[] entries;
  private final int indexBits;
  private int tieCount;

  /**
   * @param prefix an unsigned number for each item; an item with a lower one comes first
   * @param ties compares two items whose prefixes are equal or close
   */
  public SortedIndexes(
      SegmentView view, int count, IntToLongFunction prefix, IntBinaryOperator ties) {
    this.view = view;
    this.ties = ties;
    this.held = new HeldBytes(view);
    held.growTo((long) Long.BYTES * count);
    this.entries = new long[count];
    this.indexBits = Integer.SIZE - Integer.numberOfLeadingZeros(count);
    fill(prefix);
    HeldBytes.checkRoom(view, (long) Long.BYTES * (count / 2));
    sort(0, count, new long[count / 2]);
  }

  /** A prefix that orders as the numbers do. The two zeros are equal. */
  public static long prefixOf(double number) {
    long magnitude = Double.doubleToRawLongBits(Math.abs(number));
    return (number < 0 ? -magnitude : magnitude) ^ Long.MIN_VALUE;
  }

  /** Visits the indexes in order. This uses them up. */
  public void forEach(IntConsumer visitor) {
    forEach(0, entries.length, visitor);
  }

  /** The same for so many positions, from one on. */
  public void forEach(int first, int count, IntConsumer visitor) {
    for (int position = first; position < first + count; position++) {
      visitor.accept(indexOf(entries[position]));
    }
    held.release();
  }

  /** Keeps the bits in which the prefixes differ most. */
  private void fill(IntToLongFunction prefix) {
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    for (int i = 0; i < entries.length; i++) {
      entries[i] = prefix.applyAsLong(i) ^ Long.MIN_VALUE;
      min = Math.min(min, entries[i]);
      max = Math.max(max, entries[i]);
      if (i % MERGED_PER_UNIT == 0) {
        view.charge(1);
      }
    }
    int dropped = Math.max(0, indexBits + 1 - Long.numberOfLeadingZeros(max - min));
    for (int i = 0; i < entries.length; i++) {
      entries[i] = (((entries[i] - min) >>> dropped) << indexBits) | i;
    }
  }

  private void sort(int from, int to, long[] spare) {
    if (to - from < 2) {
      return;
    }
    int middle = (from + to) >>> 1;
    sort(from, middle, spare);
    sort(middle, to, spare);
    if (isBefore(entries[middle], entries[middle - 1])) {
      merge(from, middle, to, spare);
    }
  }

  private void merge(int from, int middle, int to, long[] spare) {
    if (to - from >= MERGED_PER_UNIT) {
      view.charge((to - from) / MERGED_PER_UNIT);
    }
    int leftCount = middle - from;
    System.arraycopy(entries, from, spare, 0, leftCount);
    int left = 0;
    int right = middle;
    int out = from;
    while (left < leftCount && right < to) {
      entries[out++] = isBefore(entries[right], spare[left]) ? entries[right++] : spare[left++];
    }
    System.arraycopy(spare, left, entries, out, leftCount - left);
  }

  private boolean isBefore(long one, long other) {
    if ((one ^ other) >>> indexBits != 0) {
      return one < other;
    }
    if (++tieCount % TIES_PER_CHARGE == 0) {
      view.charge(TIES_PER_CHARGE / TIES_PER_UNIT);
    }
    int order = ties.applyAsInt(indexOf(one), indexOf(other));
    return order == 0 ? one < other : order < 0;
  }

  private int indexOf(long entry) {
    return (int) (entry & ((1L << indexBits) - 1));
  }
}
