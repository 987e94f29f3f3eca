package io.starling.node.control.pace;

/**
 * Limits the copy rate if copying causes delay. Rising load or a busy neighbour cause delay too, so
 * it tests which it is: it nearly stops copying for a moment, and looks whether the delay goes
 * away.
 *
 * <pre>
 * copying -> probing: three samples in a row exceed the usual delay by more than the tolerance
 * probing -> copying: the delay stayed, and now counts as usual
 * probing -> confirming: it fell, which may be chance, so copying resumes at the former rate
 * confirming -> copying: it returned at once, and the limit is cut; or it did not
 * </pre>
 */
final class DelayProbe {
  /** An eighth of a core at the highest cost of a byte. */
  static final double RATE_MIN = 5e6;

  private static final double TOLERANCE_MILLIS = 10;

  /** Long delays vary more, so the tolerance is at least this part of the usual delay. */
  private static final double TOLERANCE_SHARE = 0.5;

  private static final int DELAYED_SAMPLES = 3;

  /** The first is not judged, since frames are still in flight. */
  private static final int PROBE_SAMPLES = 3;

  /** Near the minimum a cut gains little, so most probes are skipped. */
  private static final int PROBE_AT_MINIMUM_EVERY = 8;

  private static final int CONFIRM_SAMPLES = DELAYED_SAMPLES + 1;
  private static final double PROBE_SHARE = 0.25;
  private static final double DECREASE = 0.7;
  private static final double INCREASE_PER_SECOND = 0.15;
  private static final double USUAL_SECONDS = 10;

  private double limit = Double.POSITIVE_INFINITY;
  private double usualMillis;
  private int delayed;
  private double delayedMillis;
  private int confirmLeft;
  private int skipped;
  private int probeLeft;
  private double probeMillis;

  /** Takes a sample in which nothing was copied. */
  void rest(PaceSample sample) {
    // Clipped, so that a single stall does not pass for usual.
    double millis = Math.min(sample.delays().total(), usualMillis + tolerance());
    usualMillis += sample.weight(USUAL_SECONDS) * (millis - usualMillis);
    limit = Double.POSITIVE_INFINITY;
    delayed = 0;
    probeLeft = 0;
    confirmLeft = 0;
  }

  /**
   * Returns the limit until the next sample.
   *
   * @param used the rate in use, or before the probe
   * @param floor the rate that is allowed whatever this returns
   */
  double next(PaceSample sample, double used, double floor) {
    double millis = sample.delays().total();
    if (probeLeft > 0) {
      probe(millis);
    } else {
      if (millis > usualMillis + tolerance()) {
        delayed(millis, used, floor);
      } else {
        delayed = 0;
        limit *= 1 + INCREASE_PER_SECOND * sample.seconds();
        // It only falls here: a rise could be the moves' own doing.
        usualMillis += sample.weight(USUAL_SECONDS) * Math.min(0, millis - usualMillis);
      }
      confirmLeft = Math.max(0, confirmLeft - 1);
    }
    return probeLeft > 0 ? PROBE_SHARE * RATE_MIN : limit;
  }

  private void delayed(double millis, double used, double floor) {
    delayedMillis = delayed == 0 ? millis : Math.min(delayedMillis, millis);
    if (++delayed < DELAYED_SAMPLES) {
      return;
    }
    delayed = 0;
    // A floor near the rate in use would not let a probe slow down.
    if (confirmLeft > 0 || floor > DECREASE * used) {
      limit = Math.max(RATE_MIN, DECREASE * used);
      confirmLeft = 0;
    } else if (used > RATE_MIN / DECREASE || ++skipped % PROBE_AT_MINIMUM_EVERY == 0) {
      probeLeft = PROBE_SAMPLES;
      probeMillis = 0;
    }
  }

  private void probe(double millis) {
    if (probeLeft-- < PROBE_SAMPLES) {
      probeMillis += millis / (PROBE_SAMPLES - 1);
    }
    if (probeLeft == 0) {
      confirmLeft = probeMillis < delayedMillis - tolerance() / 2 ? CONFIRM_SAMPLES : 0;
      usualMillis = Math.max(usualMillis, probeMillis);
    }
  }

  boolean isProbing() {
    return probeLeft > 0;
  }

  private double tolerance() {
    return Math.max(TOLERANCE_MILLIS, TOLERANCE_SHARE * usualMillis);
  }
}
