package io.starling.node.control.outlook;

import java.util.List;

/**
 * How a node's total of one rate behaves over time. Only changes within segments enter, so a move
 * is never mistaken for a change of demand.
 */
final class RateStatistics {
  /** A change that is gone after this time was not worth a move. */
  static final double CHECKPOINT_SECONDS = 120;

  private static final double CHECKPOINTS_REMEMBERED = 60;
  private static final int CHECKPOINTS_MIN = 4;
  private static final double JITTER_SECONDS = 120;

  /** As a fraction of the capacity. */
  private static final double DEVIATION_MIN = 0.005;

  /**
   * Successive changes correlate with -0.5 in white noise, 0 in a random walk and above 0 in a
   * trend.
   */
  private static final double REVERTING = -0.15;

  private static final double SMALL_SHIFT_SECONDS = 400;

  final BurstMemory bursts = new BurstMemory();

  private final ShiftDetector fast = new ShiftDetector(2, 3);
  private final ShiftDetector largeInNoise = new ShiftDetector(4, 30);
  private final ShiftDetector smallInNoise = new ShiftDetector(1, SMALL_SHIFT_SECONDS);

  private double jitterVariance;
  private int checkpoints;
  private double totalChangeSquare;
  private double changeSquares;
  private double changeProducts;
  private double totalErrorSquare;
  private double errorSquares;

  /** Adds the distance of the total from its level, and returns whether the level has shifted. */
  boolean observe(double residual, double capacity, double seconds, boolean backedOff) {
    double floor = DEVIATION_MIN * capacity;
    double jitter = Math.max(floor, Math.sqrt(jitterVariance));
    // Clipped, so that a shift does not hide itself.
    double clipped = Math.min(Math.abs(residual), 2.5 * jitter);
    if (!backedOff) {
      jitterVariance +=
          Math.min(1, seconds / JITTER_SECONDS) * (clipped * clipped - jitterVariance);
      return fast.observe(residual / jitter, seconds);
    }
    double deviation = residual / Math.max(floor, noise());
    if (largeInNoise.observe(deviation, seconds)) {
      smallInNoise.reset();
      return true;
    }
    return smallInNoise.observe(deviation, seconds);
  }

  /** Compares every segment with the previous checkpoint. */
  void checkpoint(List<SegmentLevel> segments) {
    double totalChange = 0;
    double squares = 0;
    double products = 0;
    double totalError = 0;
    double errors = 0;
    for (SegmentLevel segment : segments) {
      double change = segment.latest - segment.checkpoint;
      if (!Double.isNaN(segment.change)) {
        squares += (change * change + segment.change * segment.change) / 2;
        products += change * segment.change;
      }
      if (!Double.isNaN(change)) {
        double error = segment.latest - segment.predicted;
        totalChange += change;
        totalError += error;
        errors += error * error;
      }
      segment.change = change;
      segment.checkpoint = segment.latest;
    }
    double weight = 1 / Math.clamp(checkpoints++, 1, CHECKPOINTS_REMEMBERED);
    totalChangeSquare += weight * (totalChange * totalChange - totalChangeSquare);
    changeSquares += weight * (squares - changeSquares);
    changeProducts += weight * (products - changeProducts);
    totalErrorSquare += weight * (totalError * totalError - totalErrorSquare);
    errorSquares += weight * (errors - errorSquares);
  }

  boolean isKnown() {
    return checkpoints >= CHECKPOINTS_MIN;
  }

  /** Whether changes tend to reverse, and are larger than an amount. */
  boolean isNoisy(double tolerated, double strictness) {
    return isKnown()
        && Math.sqrt(totalChangeSquare) > strictness * tolerated
        && changeProducts < strictness * REVERTING * changeSquares;
  }

  /** The variance of the total around its level. */
  double variance(boolean backedOff) {
    return backedOff ? noise() * noise() : jitterVariance;
  }

  /** The variance of the total's forecast error, divided by the sum of those of its segments. */
  double errorCorrelation() {
    return errorSquares > 0 ? Math.max(1, totalErrorSquare / errorSquares) : 1;
  }

  /**
   * The difference of two values has twice their variance if they are independent; these nearly
   * are.
   */
  private double noise() {
    return Math.sqrt(totalChangeSquare / 1.5);
  }
}
