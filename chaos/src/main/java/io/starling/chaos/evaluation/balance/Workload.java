package io.starling.chaos.evaluation.balance;

import java.time.Duration;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** The true and the forecast load of each segment. Times are seconds of the simulation. */
public interface Workload {
  /** Commands per second that keep one core of a primary busy. */
  double COMMANDS_PER_CORE = 100_000;

  /** Cores that the primary of a segment needs to serve all requests. */
  double cores(int segment, int second);

  /**
   * Updates the forecasts; called every {@link LoadedCluster#STEP_SECONDS}.
   *
   * @param primary maps a segment to the index of its primary
   */
  default void begin(int second, IntUnaryOperator primary) {}

  /** The forecast horizons that moves are decided for, nearest first. */
  default List<Duration> horizons() {
    return List.of();
  }

  /**
   * Forecast of {@link #cores} at an index of {@link #horizons}; NaN if there is no trusted one.
   */
  default double forecastCores(int segment, int horizon) {
    return Double.NaN;
  }
}
