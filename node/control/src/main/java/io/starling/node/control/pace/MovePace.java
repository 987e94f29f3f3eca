package io.starling.node.control.pace;

import io.starling.gossip.status.PaceLimit;
import java.time.Duration;

/**
 * The rate at which a node may copy. Each rule overrides those before it:
 *
 * <ol>
 *   <li>With clients, use idle CPU time, as far as that causes no delay.
 *   <li>Keep the floors of the deadlines and of the operator.
 *   <li>Do not endanger leases, and stay within the operator's ceiling.
 * </ol>
 */
final class MovePace {
  /** Copying and clients count as present for this long after they were last seen. */
  private static final double PRESENT_SECONDS = 3;

  private static final double USED_SECONDS = 0.25;
  private static final double REPORTED_SECONDS = 1;

  /** A limit of which less than this part is used is not what holds the copies back. */
  private static final double BINDING = 0.6;

  /** Moves must still end, since they may be what relieves the node. */
  private static final double LEASE_RATE_MIN = 500e3;

  private static final double LEASE_INCREASE_PER_SECOND = 1;

  private final Duration lease;
  private final IdleShare idle = new IdleShare();
  private final DelayProbe probe = new DelayProbe();
  private double sinceCopySeconds = PRESENT_SECONDS;
  private double sinceClientSeconds = PRESENT_SECONDS;
  private double used;
  private double usedShare;
  private double leaseRate = Double.POSITIVE_INFINITY;
  private Bound bound = new Bound(Double.POSITIVE_INFINITY, PaceLimit.NONE);

  private record Bound(double rate, PaceLimit cause) {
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
    observe(sample);
    Bound next = new Bound(Double.POSITIVE_INFINITY, PaceLimit.NONE);
    boolean hasClients = sinceClientSeconds < PRESENT_SECONDS;
    if (hasClients) {
      next = next.atMost(idle.rate(sample.cpu(), used), PaceLimit.CPU);
    }
    if (hasClients && isCopying()) {
      next =
          next.atMost(
              probe.next(sample, used, Math.max(deadlineFloor, limits.floor())), PaceLimit.DELAY);
    } else {
      probe.rest(sample);
    }
    bound =
        next.atLeast(deadlineFloor, PaceLimit.DEADLINE)
            .atLeast(limits.floor(), PaceLimit.FLOOR)
            .atMost(leaseRate, PaceLimit.LEASE)
            .atMost(limits.ceiling(), PaceLimit.CEILING);
    return bound.rate();
  }

  private void observe(PaceSample sample) {
    sinceCopySeconds = sample.chargedBytes() > 0 ? 0 : sinceCopySeconds + sample.seconds();
    sinceClientSeconds = sample.hasClients() ? 0 : sinceClientSeconds + sample.seconds();
    double rate = sample.chargedBytes() / sample.seconds();
    usedShare += sample.weight(REPORTED_SECONDS) * (rate / bound.rate() - usedShare);
    if (!probe.isProbing()) {
      used += sample.weight(USED_SECONDS) * (rate - used);
    }
    idle.observe(sample, isCopying());
    if (isCopying() && sample.delays().endanger(lease)) {
      leaseRate =
          Math.max(LEASE_RATE_MIN, Math.min(leaseRate, Math.max(used, DelayProbe.RATE_MIN)) / 2);
    } else {
      leaseRate *= 1 + LEASE_INCREASE_PER_SECOND * sample.seconds();
    }
  }

  boolean isCopying() {
    return sinceCopySeconds < PRESENT_SECONDS;
  }

  /** What holds back the copies, if there are any. */
  PaceLimit limit() {
    return usedShare < BINDING && leaseRate > DelayProbe.RATE_MIN
        ? PaceLimit.TRANSFER
        : bound.cause();
  }

  /** The rate that takes this many cores. */
  double rateOf(double cores) {
    return idle.rateOf(cores);
  }
}
