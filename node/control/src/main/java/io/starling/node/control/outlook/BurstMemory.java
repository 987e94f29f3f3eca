package io.starling.node.control.outlook;

/** Remembers whether a load has recently jumped and fallen back within a minute. */
final class BurstMemory {
  private static final double BURST_SECONDS = 60;
  private static final double REMEMBERED_SECONDS = 3_600;

  /** As a fraction of the capacity. */
  private static final double HEIGHT_MIN = 0.1;

  private double watchSeconds;
  private double height;
  private double peak;
  private double rememberedSeconds;

  /** The load has shifted by a fraction of the capacity. */
  void shifted(double by) {
    if (by > 0 && watchSeconds <= 0) {
      watchSeconds = BURST_SECONDS;
      height = by;
      peak = by;
    }
  }

  /** Adds the change since the last measurement, as a fraction of the capacity. */
  void observe(double change, double seconds) {
    rememberedSeconds -= seconds;
    if (watchSeconds > 0) {
      watchSeconds -= seconds;
      height += change;
      peak = Math.max(peak, height);
      if (peak >= HEIGHT_MIN && height < peak / 4) {
        rememberedSeconds = REMEMBERED_SECONDS;
      }
    }
  }

  boolean isBursty() {
    return rememberedSeconds > 0;
  }
}
