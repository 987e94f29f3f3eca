package io.starling.node.control.pace;

import io.starling.gossip.status.PaceLimit;
import java.time.Duration;

/**
 * The rate at which a node may copy. Each rule overrides those before it:
 *
 * <ol>
 *   <li>With clients, the rate grows while it is used. It falls to a minimum while delays are
 *       unusually long or no CPU time is idle, and further while requests queue here.
 *   <li>Keep the floors of the deadlines and of the operator.
 *   <li>Do not endanger leases, and stay within the operator's ceiling.
 * </ol>
 */
final class MovePace {
  /** About a fortieth of a core at each end. */
  static final double RATE_MIN = 8e6;

  /** While requests queue: enough for the work to end. */
  static final double QUEUE_RATE_MIN = 4e6;

  /** For each idle core, the rate with which copying begins. */
  private static final double FIRST_RATE = 40e6;

  /** Of the cores: left idle for bursts of requests. */
  private static final double HEADROOM = 0.15;

  /** The growth in a second until the rate is first cut, and afterwards. */
  private static final double FIRST_GROWTH = 5;

  private static final double GROWTH = 1.4;

  /** Delays are unusual if they are this much longer than without copying, and twice as long. */
  private static final double TOLERANCE_MILLIS = 20;

  /** Fewer in a row are noise. */
  private static final int DELAYED_SAMPLES = 3;

  private static final double USUAL_SECONDS = 10;

  /** Copying counts as going on for this long after the last frame. */
  private static final double COPYING_SECONDS = 3;

  private static final double USED_SECONDS = 1;

  /** A limit of which less than this part is used is not what holds the copies back. */
  private static final double BINDING = 0.3;

  /** Moves must still end, since they may be what relieves the node. */
  private static final double LEASE_RATE_MIN = 500e3;

  private static final double LEASE_INCREASE_PER_SECOND = 1;

  private final Duration lease;
  private double sinceCopySeconds = COPYING_SECONDS;
  private double idleCores;
  private double usualMillis;
  private int delayedSamples;
  private double usedShare;
  private double growth = FIRST_GROWTH;
  private Bound tolerated = new Bound(RATE_MIN, PaceLimit.CPU);
  private double leaseRate = Double.POSITIVE_INFINITY;
  private Bound bound = Bound.NONE;

  private record Bound(double rate, PaceLimit cause) {
    static final Bound NONE = new Bound(Double.POSITIVE_INFINITY, PaceLimit.NONE);

    Bound atMost(double other, PaceLimit why) {
      return other <= rate ? new Bound(other, why) : this;
    }

    Bound atLeast(double other, PaceLimit why) {
      return other > rate ? new Bound(other, why) : this;
    }
  }

  MovePace(Duration lease) {
    this.lease = lease;
  }

  /** Returns the rate until the next sample. */
  double next(PaceSample sample, double deadlineFloor, PaceLimits limits) {
    double used = sample.copiedBytes() / sample.seconds();
    sinceCopySeconds = used > 0 ? 0 : sinceCopySeconds + sample.seconds();
    usedShare += sample.weight(USED_SECONDS) * (used / bound.rate() - usedShare);
    if (isCopying()) {
      adapt(sample, used);
    } else {
      rest(sample);
    }
    if (isCopying() && sample.delays().endanger(lease)) {
      leaseRate = Math.max(LEASE_RATE_MIN, Math.min(leaseRate, Math.max(used, RATE_MIN)) / 2);
    } else {
      leaseRate *= 1 + LEASE_INCREASE_PER_SECOND * sample.seconds();
    }
    bound =
        (sample.hasClients() ? tolerated : Bound.NONE)
            .atLeast(deadlineFloor, PaceLimit.DEADLINE)
            .atLeast(limits.floor(), PaceLimit.FLOOR)
            .atMost(leaseRate, PaceLimit.LEASE)
            .atMost(limits.ceiling(), PaceLimit.CEILING);
    return bound.rate();
  }

  private void adapt(PaceSample sample, double used) {
    boolean delayed = sample.delays().total() > delayMaxMillis();
    delayedSamples = delayed ? delayedSamples + 1 : 0;
    double seconds = Math.min(1, sample.seconds());
    if (sample.clientsWait()) {
      cut(2, QUEUE_RATE_MIN, PaceLimit.CPU);
    } else if (tolerated.rate() < RATE_MIN) {
      double regained = tolerated.rate() * Math.pow(GROWTH, seconds);
      tolerated = new Bound(Math.min(RATE_MIN, regained), tolerated.cause());
    } else if (delayed && delayedSamples % DELAYED_SAMPLES == 0) {
      cut(GROWTH, RATE_MIN, PaceLimit.DELAY);
    } else if (sample.idleCores() < HEADROOM * sample.cores()) {
      cut(Math.pow(GROWTH, seconds), RATE_MIN, PaceLimit.CPU);
    } else if (!delayed && used >= BINDING * tolerated.rate()) {
      tolerated = new Bound(tolerated.rate() * Math.pow(growth, seconds), tolerated.cause());
    }
    // A delay that stays at the minimum rate has another cause.
    if (delayed && tolerated.rate() <= RATE_MIN) {
      learnUsual(sample);
    }
  }

  private void cut(double divisor, double min, PaceLimit cause) {
    growth = GROWTH;
    tolerated = new Bound(Math.max(min, tolerated.rate() / divisor), cause);
  }

  private void rest(PaceSample sample) {
    growth = FIRST_GROWTH;
    idleCores += sample.weight(USED_SECONDS) * (sample.idleCores() - idleCores);
    tolerated = new Bound(Math.max(RATE_MIN, FIRST_RATE * idleCores), PaceLimit.CPU);
    learnUsual(sample);
  }

  /** Clipped, so that a single stall does not pass for usual. */
  private void learnUsual(PaceSample sample) {
    double millis = Math.min(sample.delays().total(), delayMaxMillis());
    usualMillis += sample.weight(USUAL_SECONDS) * (millis - usualMillis);
  }

  private double delayMaxMillis() {
    return usualMillis + Math.max(TOLERANCE_MILLIS, usualMillis);
  }

  boolean isCopying() {
    return sinceCopySeconds < COPYING_SECONDS;
  }

  /** What holds back the streams, if there are any. */
  PaceLimit limit() {
    return usedShare < BINDING && leaseRate > RATE_MIN ? PaceLimit.TRANSFER : bound.cause();
  }
}
