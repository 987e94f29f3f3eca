package io.starling.forecast.anomaly;

import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Scores how far several metrics of one thing are out of line together, each compared with itself
 * at this time of day, and a moment ago. Many metrics that are a little off count as much as one
 * that is far off, and the score stays up for as long as they are. Six or more are compared with
 * each other as well ({@link Relations}), which counts as much.
 *
 * <p>Takes 1.3 kilobytes for each metric, and some thirty nanoseconds for each value; relations
 * take eight bytes for each pair.
 */
public final class VectorDetector {
  /** From this score on the metrics are out of line. */
  public static final double ALARM = 0.5;

  /** Which way a metric is out of line. */
  public enum Sense {
    EITHER,
    /** More is worse, less is not: latency, queues, errors. */
    RISING
  }

  /** Mean square of the deviations that makes an alarm. */
  private static final double ALARMING = 9;

  private final Deviation[] deviations;
  private final @Nullable Relations relations;
  private final Sense sense;
  private final RecentMean meanSquare;

  /**
   * @param metrics how many there are
   * @param memory over which the score is a mean
   */
  public VectorDetector(int metrics, Sense sense, Duration memory) {
    this.sense = sense;
    this.meanSquare = new RecentMean(memory);
    relations = metrics < Relations.METRICS_MIN ? null : new Relations(metrics, sense);
    deviations = new Deviation[metrics];
    Arrays.setAll(deviations, i -> new Deviation());
  }

  /**
   * Adds a sample of every metric.
   *
   * @param epochSecond when they were taken; no earlier than the ones before
   * @param values in the same order each time; one that is not finite was not measured, and counts
   *     as usual
   * @return 0 to 1; out of line from {@link #ALARM} on
   */
  public double score(long epochSecond, double... values) {
    if (values.length != deviations.length) {
      throw new IllegalArgumentException(
          "got " + values.length + " values, expected " + deviations.length);
    }
    double squares = 0;
    for (int i = 0; i < values.length; i++) {
      if (Double.isFinite(values[i])) {
        double deviation = deviations[i].take(epochSecond, values[i]);
        double jump = deviations[i].jump();
        if (sense == Sense.RISING) {
          // What comes back from below has not risen.
          deviation = Math.max(0, deviation);
          jump = Math.clamp(jump, 0, deviation);
        }
        squares += deviation * deviation + jump * jump;
      }
    }
    double lately = meanSquare.take(epochSecond, squares / values.length + unrelated(values));
    return lately / (lately + ALARMING);
  }

  private double unrelated(double[] values) {
    return relations == null
        ? 0
        : relations.take(
            values, Arrays.stream(deviations).mapToDouble(Deviation::leastUnit).toArray());
  }
}
