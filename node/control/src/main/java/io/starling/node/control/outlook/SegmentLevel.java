package io.starling.node.control.outlook;

/** The level of one segment's use of one rate, in one role. */
final class SegmentLevel {
  /** The latest measurement. */
  double latest;

  double level;
  double backupLevel;

  /**
   * The nearest forecast at the last checkpoint of {@link RateStatistics}; NaN before the first.
   */
  double predicted = Double.NaN;

  /** Moves the averages towards {@link #latest} by a weight. */
  void average(double asBackup, double weight) {
    level += weight * (latest - level);
    backupLevel += weight * (asBackup - backupLevel);
  }
}
