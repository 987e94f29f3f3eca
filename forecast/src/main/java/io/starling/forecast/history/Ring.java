package io.starling.forecast.history;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The last cells of one resolution, each with an amount for each of some columns; the first column
 * is the time that was observed, in seconds, so that a gap is not taken for silence.
 *
 * <p>What is added is spread evenly over the time that it comes from. So what a ring says of a cell
 * is what a finer one says of the cells within, but for the packing.
 *
 * <p>The cell of the present is kept exactly; a second would vanish in the rounding of an hour. The
 * others lie in pages, of which there are none where nothing has happened yet.
 */
final class Ring {
  private static final long NONE = Long.MIN_VALUE;
  private static final int PAGE = 128;

  private final long stepMillis;
  private final int length;
  private final int pagesOfColumn;
  private final short[] @Nullable [] pages;
  private final double[] present;
  private long last = NONE;

  Ring(Resolution resolution, int columnCount) {
    this.stepMillis = resolution.stepMillis();
    this.length = resolution.cells();
    this.pagesOfColumn = (length + PAGE - 1) / PAGE;
    this.pages = new short[columnCount * pagesOfColumn] @Nullable [];
    this.present = new double[columnCount];
  }

  /** The cell of the present; of no meaning while the ring is empty. */
  long last() {
    return last;
  }

  int columnCount() {
    return present.length;
  }

  boolean isEmpty() {
    return last == NONE;
  }

  /** What a cell holds; nothing if it is not there, or there no more. */
  double amount(int column, long cell) {
    return cell == last ? present[column] : PackedAmount.unpack(packed(column, cell));
  }

  /** How many cells there are from this one on, without those before the first observed one. */
  int countSince(long cell) {
    if (isEmpty()) {
      return 0;
    }
    int count = Math.clamp(last - cell + 1, 0, length);
    while (count > 0 && amount(0, last - count + 1) == 0) {
      count -= emptyRun(last - count + 1);
    }
    return count;
  }

  /**
   * How many cells from an unobserved one on are surely unobserved; a missing page counts whole.
   */
  private int emptyRun(long cell) {
    if (cell == last || pages[page(0, cell)] != null) {
      return 1;
    }
    int slot = slot(cell);
    return (int) Math.min(last - cell, Math.min(PAGE - slot % PAGE, length - slot));
  }

  /** How many of the cells before this one were observed. */
  int observedBefore(long cell) {
    int count = 0;
    for (long each = Math.max(0, last - length + 1); each < Math.min(cell, last + 1); each++) {
      count += packed(0, each) == 0 ? 0 : 1;
    }
    return count;
  }

  private boolean isKept(long cell) {
    return cell <= last && cell > last - length;
  }

  private int slot(long cell) {
    return Math.floorMod(cell, length);
  }

  private int page(int column, long cell) {
    return column * pagesOfColumn + slot(cell) / PAGE;
  }

  /** Adds what there was between two moments; of the part that is too old nothing is kept. */
  void add(double fromMillis, double toMillis, double[] amounts) {
    double all = toMillis - fromMillis;
    double from = Math.max(fromMillis, toMillis - (double) length * stepMillis);
    while (from < toMillis) {
      long cell = (long) Math.floor(from / stepMillis);
      double to = Math.min(toMillis, (cell + 1.0) * stepMillis);
      goTo(cell);
      for (int column = 0; column < present.length; column++) {
        present[column] += amounts[column] * (to - from) / all;
      }
      from = to;
      long lastWhole = (long) Math.floor(toMillis / stepMillis) - 1;
      if (cell == last && lastWhole > cell) {
        fillThrough(lastWhole, amounts, all);
        from = (lastWhole + 1.0) * stepMillis;
      }
    }
  }

  /** Appends whole cells, each with its equal share of amounts that span some milliseconds. */
  private void fillThrough(long end, double[] amounts, double millis) {
    keepPresent();
    for (int column = 0; column < present.length; column++) {
      present[column] = amounts[column] * stepMillis / millis;
      fill(column, last + 1, end, PackedAmount.pack(present[column]));
    }
    last = end;
  }

  /** Stores one amount in an inclusive range of cells. */
  private void fill(int column, long first, long end, short packed) {
    long cell = first;
    while (cell <= end) {
      int slot = slot(cell);
      int count = (int) Math.min(end - cell + 1, Math.min(PAGE - slot % PAGE, length - slot));
      store(column, cell, packed);
      short[] page = pages[page(column, cell)];
      if (page != null) {
        Arrays.fill(page, slot % PAGE, slot % PAGE + count, packed);
      }
      cell += count;
    }
  }

  /**
   * Makes a cell the present one. A clock that is set back takes what it had been ahead with it; a
   * step back that only just crosses the border between two cells changes nothing.
   */
  private void goTo(long cell) {
    if (cell > last) {
      goOn(cell);
    } else if (cell < last - 1) {
      for (long later = Math.max(cell + 1, last - length + 1); later <= last; later++) {
        put(later, 0);
      }
      boolean kept = isKept(cell);
      for (int column = 0; column < present.length; column++) {
        present[column] = kept ? amount(column, cell) : 0;
      }
      last = cell;
    }
  }

  private void goOn(long cell) {
    if (!isEmpty()) {
      keepPresent();
      for (int column = 0; column < present.length; column++) {
        fill(column, Math.max(last + 1, cell - length + 1), cell, (short) 0);
      }
    }
    Arrays.fill(present, 0);
    last = cell;
  }

  private void keepPresent() {
    for (int column = 0; column < present.length; column++) {
      store(column, last, PackedAmount.pack(present[column]));
    }
  }

  /** What a cell holds, as it is stored. */
  short packed(int column, long cell) {
    if (cell == last) {
      return PackedAmount.pack(present[column]);
    }
    short[] page = pages[page(column, cell)];
    return page == null || !isKept(cell) ? 0 : page[slot(cell) % PAGE];
  }

  /** What a cell holds, all columns of it, as it is stored. */
  short[] packed(long cell) {
    short[] amounts = new short[present.length];
    for (int column = 0; column < amounts.length; column++) {
      amounts[column] = packed(column, cell);
    }
    return amounts;
  }

  /**
   * Takes what somebody else saw of a cell, if that is more: of two who watched, the one who
   * watched for longer. To merge is to take the greater, so order and repetition do not matter.
   *
   * @return whether it was more
   */
  boolean merge(long cell, short[] told) {
    if (cell > last) {
      goOn(cell);
    }
    if (!isKept(cell) || Arrays.compareUnsigned(told, packed(cell)) <= 0) {
      return false;
    }
    for (int column = 0; column < told.length; column++) {
      if (cell == last) {
        present[column] = PackedAmount.unpack(told[column]);
      } else {
        store(column, cell, told[column]);
      }
    }
    return true;
  }

  private void put(long cell, int packed) {
    for (int column = 0; column < present.length; column++) {
      store(column, cell, (short) packed);
    }
  }

  private void store(int column, long cell, short packed) {
    int index = page(column, cell);
    short[] page = pages[index];
    if (page == null && packed != 0) {
      page = new short[PAGE];
      pages[index] = page;
    }
    if (page != null) {
      page[slot(cell) % PAGE] = packed;
    }
  }
}
