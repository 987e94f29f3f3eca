package io.starling.node.control.forecast;

import io.starling.node.load.ExpectedDemand;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Forecast settings of a node.
 *
 * @param distance the longest horizon that moves are decided for; zero disables forecasting
 * @param interval between two forecasts of a segment
 */
public record ForecasterSettings(Duration distance, Duration interval) {
  /** For planners: six times as far, which is a shift, and 24 times, which is a day. */
  private static final List<Integer> FURTHER = List.of(6, 24);

  public ForecasterSettings {
    if (distance.isNegative() || !interval.isPositive()) {
      throw new IllegalArgumentException(
          "invalid forecast horizon " + distance + " or interval " + interval);
    }
  }

  /** The moments that are looked at, the nearest first; none if nothing is foreseen. */
  public List<Duration> distances() {
    return distance.isZero()
        ? List.of()
        : List.of(
            distance,
            distance.multipliedBy(FURTHER.getFirst()),
            distance.multipliedBy(FURTHER.getLast()));
  }

  /** The horizons that moves are decided for: 5, 15 and 60 minutes by default. */
  public List<Duration> decided() {
    return distance.isZero()
        ? List.of()
        : List.of(distance.dividedBy(12), distance.dividedBy(4), distance);
  }

  /** In which a rhythm shows, if there is one. */
  Duration day() {
    return distance.multipliedBy(FURTHER.getLast());
  }

  List<ExpectedDemand> nothing() {
    return Collections.nCopies(distance.isZero() ? 0 : 1 + FURTHER.size(), ExpectedDemand.STAYS);
  }

  /**
   * Forecasts are tried on the last day before they are believed; the first of them is due in time.
   */
  long trialMillis() {
    return day().plus(distance).toMillis();
  }
}
