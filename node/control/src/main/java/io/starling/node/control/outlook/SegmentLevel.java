package io.starling.node.control.outlook;

/** The level and variance of one segment's use of one rate, in one role. */
final class SegmentLevel {
  /** The latest measurement. */
  double latest;

  double level;
  double backupLevel;

  /** Of the measurements around the level. */
  double variance;

  /** The measurement at the last checkpoint of {@link RateStatistics}; NaN before the first. */
  double checkpoint = Double.NaN;

  /** The change between the last two checkpoints. */
  double change = Double.NaN;

  /** The nearest forecast at the last checkpoint. */
  double predicted;

  /** Moves the averages towards {@link #latest} by the given weights. */
  void average(double asBackup, double weight, double varianceWeight) {
    level += weight * (latest - level);
    backupLevel += weight * (asBackup - backupLevel);
    variance += varianceWeight * ((latest - level) * (latest - level) - variance);
  }
}
