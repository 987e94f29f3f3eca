package io.starling.node.control.pace;

import io.starling.gossip.status.PaceLimit;
import io.starling.node.control.learned.LearnedValues;

/** Measures a node's copy traffic: the present rate, and a lasting one for planning. */
final class CopyRate {
  private static final double PRESENT_SECONDS = 2;

  /** The lasting rate covers about this much time spent copying. */
  private static final double LASTING_SECONDS = 60;

  /** Less than this is mostly fixed costs, and says little about bandwidth. */
  private static final double MEASURABLE_BYTES = 16 << 20;

  private double present;
  private double lasting;
  private double bytes;
  private double seconds;
  private double pauseSeconds;

  void register(LearnedValues learned) {
    learned.register(
        "pace.copy-bytes-per-second", 0, 1e12, () -> lasting, saved -> lasting = saved);
  }

  void observe(PaceSample sample, boolean copying, PaceLimit limit) {
    if (!copying) {
      present = 0;
      bytes = 0;
      seconds = 0;
      pauseSeconds = 0;
      return;
    }
    present += sample.weight(PRESENT_SECONDS) * (sample.copiedBytes() / sample.seconds() - present);
    if (limit == PaceLimit.CEILING || limit == PaceLimit.LEASE) {
      return; // Neither says how fast the next copies will be.
    }
    // A pause counts only once copying goes on, so the time after the last frame does not.
    pauseSeconds += sample.seconds();
    if (sample.copiedBytes() > 0) {
      double kept = 1 - sample.weight(LASTING_SECONDS);
      bytes = kept * bytes + sample.copiedBytes();
      seconds = kept * seconds + pauseSeconds;
      pauseSeconds = 0;
      if (bytes >= MEASURABLE_BYTES) {
        lasting = bytes / seconds;
      }
    }
  }

  double present() {
    return present;
  }

  /** 0 until enough was copied. */
  double lasting() {
    return lasting;
  }
}
