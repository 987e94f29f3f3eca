package io.starling.chaos.scenario.scaling;

import io.starling.chaos.evaluation.policies.Curve;
import io.starling.node.cli.series.Load;
import java.time.Instant;
import java.util.stream.IntStream;

/**
 * The hours around the highest sample of a trace, sped up. Times are real seconds from the start of
 * the measurement; earlier load has negative times. Immutable.
 */
final class ReplayTrace {
  private static final int BEFORE_PEAK_SECONDS = 150 * 60;
  private static final int AFTER_PEAK_SECONDS = 15 * 60;
  private static final int DAY_SECONDS = 86_400;
  private static final int HISTORY_DAYS_MAX = 56;
  private static final int HISTORY_STEP_SECONDS = 5;

  private final Curve curve;
  private final int speed;
  private final double startOfReplay;
  private final double scale;

  /**
   * Finds the peak. The first day is only ever history.
   *
   * @param peakRate requests per second at the peak
   * @throws IllegalArgumentException if there is no load after the first day
   */
  ReplayTrace(Load load, int speed, int peakRate) {
    this.curve = Curve.of(load);
    this.speed = speed;
    double highest = 0;
    double peakAt = 0;
    for (int i = 0; i < load.samples().length; i++) {
      double middle = (i + 0.5) * load.stepMillis() / 1000;
      if (middle > DAY_SECONDS && load.samples()[i] > highest) {
        highest = load.samples()[i];
        peakAt = middle;
      }
    }
    if (highest == 0) {
      throw new IllegalArgumentException(
          "the trace has no load after its first day, which serves as history");
    }
    startOfReplay = peakAt - BEFORE_PEAK_SECONDS;
    scale = peakRate / highest;
  }

  int peakSecond() {
    return BEFORE_PEAK_SECONDS / speed;
  }

  int seconds() {
    return (BEFORE_PEAK_SECONDS + AFTER_PEAK_SECONDS) / speed;
  }

  /** Requests per second. */
  double rate(double second) {
    return scale * curve.at(startOfReplay + speed * second);
  }

  /**
   * The rates before {@code untilSecond}, at the speed of the replay, as CSV.
   *
   * @param start when the measurement starts
   */
  String history(Instant start, int untilSecond) {
    StringBuilder csv = new StringBuilder("time,rate\n");
    int first = (int) (-Math.min(startOfReplay, HISTORY_DAYS_MAX * DAY_SECONDS) / speed);
    for (int from = first;
        from + HISTORY_STEP_SECONDS <= untilSecond;
        from += HISTORY_STEP_SECONDS) {
      double mean =
          IntStream.range(from, from + HISTORY_STEP_SECONDS)
              .mapToDouble(second -> rate(second + 0.5))
              .average()
              .orElseThrow();
      csv.append(start.plusSeconds(from)).append(',').append(Math.round(mean)).append('\n');
    }
    return csv.toString();
  }
}
