package io.starling.node.control.outlook;

import java.util.List;

/**
 * How a node's total of one rate behaves over time. Only changes within segments enter, so a move
 * is never mistaken for a change of demand.
 */
final class RateStatistics {
  /** Forecasts are compared with the load at this interval. */
  static final double CHECKPOINT_SECONDS = 120;

  private static final double CHECKPOINTS_REMEMBERED = 60;
  private static final double JITTER_SECONDS = 120;

  /** As a fraction of the capacity. */
  private static final double DEVIATION_MIN = 0.005;

  final BurstMemory bursts = new BurstMemory();

  private final ShiftDetector shifts = new ShiftDetector();

  private double jitterVariance;
  private int checkpoints;
  private double totalErrorSquare;
  private double errorSquares;

  /** Adds the distance of the total from its level, and returns whether the level has shifted. */
  boolean observe(double residual, double capacity, double seconds) {
    double jitter = Math.max(DEVIATION_MIN * capacity, Math.sqrt(jitterVariance));
    // Clipped, so that a shift does not hide itself.
    double clipped = Math.min(Math.abs(residual), 2.5 * jitter);
    jitterVariance += Math.min(1, seconds / JITTER_SECONDS) * (clipped * clipped - jitterVariance);
    return shifts.observe(residual / jitter, seconds);
  }

  boolean mayShift() {
    return shifts.suspects();
  }

  /** Compares every segment with its forecast at the previous checkpoint. */
  void checkpoint(List<SegmentLevel> segments) {
    double totalError = 0;
    double errors = 0;
    for (SegmentLevel segment : segments) {
      if (!Double.isNaN(segment.predicted)) {
        double error = segment.latest - segment.predicted;
        totalError += error;
        errors += error * error;
      }
    }
    double weight = 1 / Math.clamp(checkpoints++, 1, CHECKPOINTS_REMEMBERED);
    totalErrorSquare += weight * (totalError * totalError - totalErrorSquare);
    errorSquares += weight * (errors - errorSquares);
  }

  /** The variance of the total's forecast error, divided by the sum of those of its segments. */
  double errorCorrelation() {
    return errorSquares > 0 ? Math.max(1, totalErrorSquare / errorSquares) : 1;
  }
}
