package io.starling.node.dimensions;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data of {@code /api/cluster/dimensions}. Rates are commands per second in the whole cluster.
 *
 * @param complete whether the last step had the counts of all primaries; otherwise rates may be low
 * @param aheadSeconds the horizon of the forecasts
 * @param level the probability of their intervals
 */
public record DimensionsReport(
    List<String> patterns,
    boolean complete,
    long aheadSeconds,
    double level,
    List<Dimension> dimensions) {

  /**
   * @param perSecond of all values, listed or not
   */
  public record Dimension(String name, double perSecond, List<Value> values) {}

  /**
   * @param share of the dimension's commands, 0 to 1
   * @param usualPerSecond the mean of the 15 minutes before; null if they were not recorded
   * @param trend rising, falling, steady, new, or unknown while the report is incomplete
   * @param forecast null while the history is too short
   * @param anomalies of the last day, latest first
   * @param segments where the value has the largest shares; empty unless an event names it
   */
  public record Value(
      String value,
      double readsPerSecond,
      double writesPerSecond,
      double share,
      @Nullable Double usualPerSecond,
      String trend,
      @Nullable Interval forecast,
      List<Anomaly> anomalies,
      List<SegmentShare> segments) {}

  /** A forecast. */
  public record Interval(double expected, double low, double high) {}

  /**
   * An unusual minute.
   *
   * @param usualPerSecond the mean of the hour before
   * @param score of the detector, 0.5 to 1
   */
  public record Anomaly(long atMillis, double perSecond, double usualPerSecond, double score) {}

  /** A value's share of a segment's commands without events, 0 to 1. */
  public record SegmentShare(int segment, double share) {}
}
