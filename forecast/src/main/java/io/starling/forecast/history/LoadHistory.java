package io.starling.forecast.history;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The load of one thing over the last weeks, at several resolutions. Of a segment it takes 12 KiB
 * in its first hours and 90 KiB in the end, if there is some of every quantity.
 *
 * @param <Q> what is remembered
 */
public final class LoadHistory<Q extends Quantity> {
  private static final List<Resolution> COARSE_FIRST =
      List.of(Resolution.HOUR, Resolution.MINUTE, Resolution.SECOND);

  private final Map<Resolution, Ring> rings = new EnumMap<>(Resolution.class);
  private final int columnCount;

  /** Told of a load step by step. */
  @FunctionalInterface
  public interface Course {
    /**
     * @param atMillis when the step begins, later than the one before
     * @param perSecond the mean in this step
     */
    void observe(long atMillis, double perSecond);
  }

  private LoadHistory(int quantities) {
    this.columnCount = 1 + quantities;
    for (Resolution resolution : Resolution.values()) {
      rings.put(resolution, new Ring(resolution, columnCount));
    }
  }

  /** The empty history of a segment. */
  public static LoadHistory<SegmentQuantity> ofSegment() {
    return new LoadHistory<>(SegmentQuantity.values().length);
  }

  /** The empty history of a node. */
  public static LoadHistory<NodeQuantity> ofNode() {
    return new LoadHistory<>(NodeQuantity.values().length);
  }

  /** Adds what there was in the seconds before a moment. */
  public void add(Sample<Q> sample, long untilMillis) {
    double[] amounts = sample.amounts();
    double fromMillis = untilMillis - 1000 * amounts[0];
    rings.values().forEach(ring -> ring.add(fromMillis, (double) untilMillis, amounts));
  }

  /** Whether nothing was ever added. */
  public boolean isEmpty() {
    return ring(Resolution.HOUR).isEmpty();
  }

  /**
   * The number of the cell that was added to last, which is not over yet.
   *
   * @throws IllegalStateException if the history is empty
   */
  public long lastCell(Resolution resolution) {
    if (isEmpty()) {
      throw new IllegalStateException("the load history is empty");
    }
    return ring(resolution).last();
  }

  /** The oldest observed cell that is remembered, or the {@linkplain #lastCell last} if none is. */
  public long firstCell(Resolution resolution) {
    return lastCell(resolution) - Math.max(0, ring(resolution).countSince(0) - 1);
  }

  /** How much there was in a cell, within a 512th of it; none if it is not remembered. */
  public double amount(Resolution resolution, Q quantity, long cell) {
    return ring(resolution).amount(quantity.column(), cell);
  }

  /** How long a cell was observed; none if it is not remembered. */
  public double observedSeconds(Resolution resolution, long cell) {
    return ring(resolution).amount(0, cell);
  }

  /** The mean of a quantity a second in a cell; NaN if the cell was not observed. */
  public double perSecond(Resolution resolution, Q quantity, long cell) {
    double seconds = observedSeconds(resolution, cell);
    return seconds > 0 ? amount(resolution, quantity, cell) / seconds : Double.NaN;
  }

  /** How many of the hours that were over at a moment are remembered. */
  public int hoursBefore(long millis) {
    Ring hours = ring(Resolution.HOUR);
    return hours.isEmpty() ? 0 : hours.observedBefore(Resolution.HOUR.cellAt(millis));
  }

  /**
   * Tells all that is remembered of some quantities together, from the oldest moment on: each in
   * the finest steps that still know it. Steps that were not observed are left out.
   */
  public void replay(List<Q> quantities, Course course) {
    long from = Long.MIN_VALUE;
    for (int i = 0; i < COARSE_FIRST.size(); i++) {
      Resolution resolution = COARSE_FIRST.get(i);
      long until = Long.MAX_VALUE;
      if (i + 1 < COARSE_FIRST.size()) {
        Resolution finer = COARSE_FIRST.get(i + 1);
        int known = ring(finer).countSince(0);
        if (known > 0) {
          long begin = finer.startMillis(ring(finer).last() - known + 1);
          boolean forgets = known >= finer.cells();
          until =
              resolution.startMillis(
                  forgets ? resolution.cellAt(begin - 1) + 1 : resolution.cellAt(begin));
        }
      }
      replay(resolution, from, until, quantities, course);
      from = until;
    }
  }

  private void replay(
      Resolution resolution, long from, long until, List<Q> quantities, Course course) {
    Ring ring = ring(resolution);
    for (long cell = ring.last() - ring.countSince(0) + 1; cell <= ring.last(); cell++) {
      long start = resolution.startMillis(cell);
      double seconds = ring.amount(0, cell);
      if (start >= from && start < until && seconds > 0) {
        double sum = 0;
        for (Q quantity : quantities) {
          sum += ring.amount(quantity.column(), cell);
        }
        course.observe(start, sum / seconds);
      }
    }
  }

  Ring ring(Resolution resolution) {
    return Objects.requireNonNull(rings.get(resolution));
  }

  int columnCount() {
    return columnCount;
  }
}
