package io.starling.node.control.pace;

/**
 * Converts CPU time to a copy rate, by the measured cost of a byte. An error in that cost only
 * changes how quickly the rate settles, since the next sample shows what is still idle.
 */
final class IdleShare {
  /** Of the cores: left idle for bursts of requests. */
  private static final double HEADROOM = 0.15;

  /** The part of the spare time claimed per sample. Other nodes on the machine see it too. */
  private static final double GAIN = 0.25;

  /** Moves get this much even on a saturated node, which they may be about to relieve. */
  private static final double CORES_MIN = 0.2;

  /** The same as a share of a small CPU quota. */
  private static final double QUOTA_SHARE_MIN = 0.2;

  /** CPU seconds a byte. Anything above is taken for other work, such as compilation. */
  private static final double COST_MAX = 25e-9;

  private static final double COST_MIN = 2e-9;
  private static final double AVERAGE_SECONDS = 5;

  private double calmCores;
  private double extraCores;
  private double bytesPerSecond;

  void observe(PaceSample sample, boolean copying) {
    double weight = sample.weight(AVERAGE_SECONDS);
    double background = sample.cpu().background();
    if (copying) {
      // Work that has ended since must not make copying look free.
      calmCores = Math.min(calmCores, background);
      extraCores += weight * (background - calmCores - extraCores);
      bytesPerSecond += weight * (sample.chargedBytes() / sample.seconds() - bytesPerSecond);
    } else {
      calmCores += weight * (background - calmCores);
    }
  }

  /** The rate that idle time allows, given the rate in use. */
  double rate(PaceSample.Cpu cpu, double used) {
    double spare = cpu.idle() - HEADROOM * cpu.cores();
    return Math.max(
        rateOf(Math.min(CORES_MIN, QUOTA_SHARE_MIN * cpu.cores())), used + GAIN * rateOf(spare));
  }

  /** The rate that takes this many cores. */
  double rateOf(double cores) {
    boolean measured = bytesPerSecond > 0 && extraCores > 0;
    return cores
        / (measured ? Math.clamp(extraCores / bytesPerSecond, COST_MIN, COST_MAX) : COST_MAX);
  }
}
