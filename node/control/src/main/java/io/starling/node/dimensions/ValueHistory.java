package io.starling.node.dimensions;

import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import java.util.List;
import java.util.stream.LongStream;

/** The cluster-wide load of one tracked value. */
final class ValueHistory {
  static final List<SegmentQuantity> COMMANDS =
      List.of(SegmentQuantity.READS, SegmentQuantity.WRITES);

  private static final double STEP_SECONDS = StepCounts.STEP_MILLIS / 1000.0;
  private static final double RECENT_WEIGHT = STEP_SECONDS / 60;
  private static final double DAILY_WEIGHT = STEP_SECONDS / 86_400;

  private final LoadHistory<SegmentQuantity> history = LoadHistory.ofSegment();
  private Rate latest = Rate.UNKNOWN;
  private double recent;
  private double daily;

  /**
   * @param recent the rate with which the value competes for a place until it has been measured
   */
  ValueHistory(double recent) {
    this.recent = recent;
  }

  /** Takes a step. An incomplete one leaves a gap in the history. */
  void add(Rate rate, long endMillis, boolean complete) {
    latest = rate;
    recent += RECENT_WEIGHT * (rate.total() - recent);
    daily += DAILY_WEIGHT * (rate.total() - daily);
    if (complete) {
      history.add(
          new Sample<SegmentQuantity>()
              .of(STEP_SECONDS)
              .with(SegmentQuantity.READS, STEP_SECONDS * rate.reads())
              .with(SegmentQuantity.WRITES, STEP_SECONDS * rate.writes()),
          endMillis);
    }
  }

  /** Merges a saved history, and restores the ranks from it. */
  void merge(byte[] encoded, long nowMillis) {
    long _ = HistoryCodec.merge(history, encoded, nowMillis);
    if (!history.isEmpty()) {
      long last = history.lastCell(Resolution.MINUTE);
      Rate day = Rate.over(history, Resolution.MINUTE, LongStream.rangeClosed(last - 1_439, last));
      daily = day.total() * day.seconds() / 86_400;
      recent = Rate.over(history, Resolution.MINUTE, LongStream.of(last - 1, last)).total();
    }
  }

  LoadHistory<SegmentQuantity> history() {
    return history;
  }

  /** The last step, even if it was incomplete. */
  Rate latest() {
    return latest;
  }

  /** The rate, smoothed over a minute. */
  double recent() {
    return recent;
  }

  /** The rate, smoothed over a day. */
  double daily() {
    return daily;
  }
}
