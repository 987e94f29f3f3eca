package io.starling.chaos.evaluation.balance;

import java.time.Duration;
import java.util.List;

/**
 * Settings shared by all nodes of a run.
 *
 * @param intervalSeconds between decisions of a node that is not evaluating a move; a server
 *     decides every second
 * @param bandwidthShareMin fraction of the bandwidth that copies get on a saturated node
 * @param horizons of the forecasts
 */
record Conduct(int intervalSeconds, double bandwidthShareMin, List<Duration> horizons) {
  /** No forecasts, and copies at full bandwidth. */
  static Conduct reactive(int intervalSeconds) {
    return new Conduct(intervalSeconds, 1, List.of());
  }
}
