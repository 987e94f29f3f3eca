package io.starling.node.control.outlook;

import io.starling.forecast.model.ShortTermModel.Prediction;

/**
 * Prices the forecast of one segment in CPU. Load beyond the present costs only its marginal cost.
 *
 * <p>When a forecast rise begins, it leaves the forecast at once but enters the measured level only
 * over some seconds, or comes late. The nearest forecast therefore keeps it for a while.
 */
final class CpuForecast {
  private static final double RISE_MIN = 2;
  private static final double HOLD_SECONDS = 30;

  /** The level at the marginal cost, averaged as the level is, since costs change with the load. */
  private double marginalLevel;

  private double workLevel;
  private double marginalShare = 1;
  private double level;
  private double held;
  private double heldAsBackup;
  private double holdSeconds;

  /** Takes a measurement that has just entered the level with this weight. */
  void average(SegmentLevel series, double share, double work, double weight) {
    workLevel += weight * (work - workLevel);
    marginalLevel += weight * (series.latest * share - marginalLevel);
    marginalShare = share;
    level = series.level;
  }

  /** The expected cores of a role with this level and this average cost of a command. */
  double mean(double present, double price, Prediction prediction) {
    double average = prediction.persistence() * present + price * prediction.offset();
    if (average <= present) {
      return Math.max(0, average);
    }
    double share = level > 0 ? marginalLevel / level : marginalShare;
    return present
        + Math.max(
            0,
            (prediction.persistence() - 1) * present * share
                + marginal(price) * prediction.offset());
  }

  double marginalLevel() {
    return marginalLevel;
  }

  double workLevel() {
    return workLevel;
  }

  double marginal(double price) {
    return price * marginalShare;
  }

  /** Takes the nearest forecast, in the segment's role and as a backup. */
  void hold(double nearest, double asBackup, double seconds) {
    holdSeconds -= seconds;
    if (nearest > RISE_MIN * level) {
      held = nearest;
      heldAsBackup = asBackup;
      holdSeconds = HOLD_SECONDS;
    }
  }

  /** The cores of a rise that has left the forecast within so many seconds; otherwise 0. */
  double dueWithin(double seconds) {
    return holdSeconds < HOLD_SECONDS && holdSeconds >= HOLD_SECONDS - seconds ? held : 0;
  }

  /** The least that the nearest forecast may be. */
  double floor(boolean asBackup) {
    return holdSeconds <= 0 ? 0 : asBackup ? heldAsBackup : held;
  }
}
