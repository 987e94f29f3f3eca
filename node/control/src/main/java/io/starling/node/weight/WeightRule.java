package io.starling.node.weight;

import io.starling.forecast.risk.EvacuationRule;
import java.time.Duration;

/**
 * Turns measurements into a weight from 1 to 100. No measurement yields 0: overload and closed
 * segments can affect all nodes at once, and must not leave a load balancer without backends.
 */
final class WeightRule {
  static final int MIN = 1;
  static final int MAX = 100;
  static final double SLEW_PER_SECOND = 5;

  private static final double FULL_WEIGHT_UTILISATION = 0.5;

  /** The most that a node without a serious symptom reports. */
  private static final double FULL_WEIGHT_RISK = EvacuationRule.USUAL.end() / 2;

  private static final double EVACUATION_RISK = EvacuationRule.USUAL.begin();

  /** Keeps a struggling node ahead of one that reaches no segment. */
  private static final double FACTOR_MIN = 0.05;

  private static final double FALL_SECONDS = 10;

  /** A weight shows late in the measured load. Rising as fast as it falls, it would oscillate. */
  private static final double RISE_SECONDS = 30;

  /** A stalled caller does not catch up in one jump. */
  private static final double STEP_SECONDS_MAX = 2;

  private WeightRule() {}

  /** The weight that constant signals lead to. A worse signal never raises it. */
  static double target(WeightSignals signals) {
    // A power law keeps the ratio between two busy nodes when both loads grow by the same factor.
    double headroom =
        FULL_WEIGHT_UTILISATION / Math.max(FULL_WEIGHT_UTILISATION, signals.utilisation());
    double health =
        Math.clamp((EVACUATION_RISK - signals.risk()) / (EVACUATION_RISK - FULL_WEIGHT_RISK), 0, 1);
    double factor = Math.max(FACTOR_MIN, headroom * headroom * health);
    return Math.max(MIN, MAX * factor * signals.reachable());
  }

  /** Moves a weight towards its target, within the slew limit and never past the target. */
  static double approach(double weight, double target, double seconds) {
    double timeConstant = target < weight ? FALL_SECONDS : RISE_SECONDS;
    double rate = Math.clamp((target - weight) / timeConstant, -SLEW_PER_SECOND, SLEW_PER_SECOND);
    return weight + rate * Math.min(seconds, STEP_SECONDS_MAX);
  }

  /** Scales a weight linearly during the warm-up. */
  static int ramped(double weight, Duration inService, Duration warmUp) {
    double progress =
        inService.compareTo(warmUp) >= 0 ? 1 : (double) inService.toMillis() / warmUp.toMillis();
    return (int) Math.round(MIN + (weight - MIN) * progress);
  }
}
