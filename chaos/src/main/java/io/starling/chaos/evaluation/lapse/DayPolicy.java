package io.starling.chaos.evaluation.lapse;

import java.util.List;
import java.util.Locale;

/** Ways of deciding what moves. */
enum DayPolicy {
  /** Nothing moves. */
  STATIC,
  /** Goes by what is measured. */
  REACTIVE,
  /** Goes by its forecasts as well. */
  PREDICTIVE;

  /**
   * Between two looks ahead: half a played hour. More often there would be nothing new to learn
   * from, since histories are kept by the minute, and only this policy would pay for it.
   */
  static int forecastSeconds(int hourSeconds) {
    return Math.max(1, hourSeconds / 2);
  }

  /**
   * Flags of the nodes.
   *
   * @param hourSeconds how long an hour of the played day takes
   */
  List<String> flags(int hourSeconds) {
    return this == PREDICTIVE
        ? List.of(
            "--foresee",
            hourSeconds + "s",
            "--forecast-interval",
            forecastSeconds(hourSeconds) + "s")
        : List.of("--foresee", "0s");
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
