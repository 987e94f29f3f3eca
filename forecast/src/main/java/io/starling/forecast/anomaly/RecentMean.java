package io.starling.forecast.anomaly;

import java.time.Duration;

/**
 * The mean over the last while, of which the latest counts most. How often samples come makes no
 * difference: each stands for the time since the one before.
 *
 * <p>It is made of a quick mean and a slow one: so a short burst shows at once, and is soon over,
 * while trouble that comes and goes adds up.
 */
public final class RecentMean {
  /** Times the memory. */
  private static final double QUICK = 0.2;

  private static final double SLOW = 4;

  private static final double SHARE_OF_QUICK = 0.2;

  private final double memorySeconds;
  private long lastSecond;
  private double quick;
  private double slow;

  /**
   * @param memory the quick mean is over a fifth of it, the slow one over four times as long
   */
  public RecentMean(Duration memory) {
    this.memorySeconds = memory.toSeconds();
  }

  /**
   * Adds a sample.
   *
   * @param epochSecond when it was taken; a clock that was set back makes it count for nothing
   * @return the mean with it
   */
  public double take(long epochSecond, double value) {
    double passed = (epochSecond - lastSecond) / memorySeconds;
    lastSecond = epochSecond;
    quick += Math.clamp(passed / QUICK, 0, 1) * (value - quick);
    slow += Math.clamp(passed / SLOW, 0, 1) * (value - slow);
    return slow + SHARE_OF_QUICK * (quick - slow);
  }
}
