package io.starling.node.weight;

import java.time.Duration;

/** One node's weight from its start to its stop. Times are monotonic. Thread-safe. */
public final class NodeWeight {
  /** Two checks at HAProxy's default interval, and a second to act on the answer. */
  static final Duration STOP_NOTICE = Duration.ofSeconds(5);

  /** A load balancer that has been silent for this long is assumed to be gone. */
  static final Duration POLL_EXPIRY = Duration.ofSeconds(15);

  /** How long a starting node waits for segments that may be closed on every node. */
  static final Duration START_WAIT_MAX = Duration.ofSeconds(10);

  private final Duration warmUp;
  private final long openedNanos;
  private long updatedNanos;
  private long outOfServiceNanos;
  private long polledUntilNanos;
  private double smoothed = WeightRule.MAX;
  private boolean started;
  private boolean stopping;

  /**
   * @param percent 1 to 100 while the node is serving, otherwise 0
   */
  public record Reading(Availability availability, int percent) {}

  /**
   * @param nowNanos when the client ports opened
   */
  public NodeWeight(Duration warmUp, long nowNanos) {
    this.warmUp = warmUp;
    this.openedNanos = nowNanos;
    this.updatedNanos = nowNanos;
    this.outOfServiceNanos = nowNanos;
    this.polledUntilNanos = nowNanos;
  }

  /** Whether to {@link #update}: once a second, and as often as possible while starting. */
  public synchronized boolean isDue(long nowNanos) {
    return !started || nowNanos - updatedNanos >= Duration.ofSeconds(1).toNanos();
  }

  public synchronized void update(WeightSignals signals, Availability wanted, long nowNanos) {
    if (availability(wanted) != Availability.SERVING) {
      outOfServiceNanos = nowNanos;
    }
    double target = WeightRule.target(signals);
    smoothed =
        started ? WeightRule.approach(smoothed, target, (nowNanos - updatedNanos) / 1e9) : target;
    started |= signals.reachable() >= 1 || nowNanos - openedNanos >= START_WAIT_MAX.toNanos();
    updatedNanos = nowNanos;
  }

  /** Takes the availability anew, so that a drain shows before the next update. */
  public synchronized Reading read(Availability wanted) {
    Availability availability = availability(wanted);
    Duration inService = Duration.ofNanos(updatedNanos - outOfServiceNanos);
    return new Reading(
        availability,
        availability == Availability.SERVING ? WeightRule.ramped(smoothed, inService, warmUp) : 0);
  }

  /** Reads for a load balancer, which then needs notice of a stop. */
  public synchronized Reading poll(Availability wanted, long nowNanos) {
    Reading reading = read(wanted);
    if (reading.percent() > 0) {
      polledUntilNanos = nowNanos + POLL_EXPIRY.toNanos();
    }
    return reading;
  }

  /** Reports 0 from now on, and returns how long the client ports should stay open. */
  public synchronized Duration stop(long nowNanos) {
    stopping = true;
    return nowNanos - polledUntilNanos < 0 ? STOP_NOTICE : Duration.ZERO;
  }

  private Availability availability(Availability wanted) {
    if (stopping) {
      return Availability.STOPPING;
    }
    return started ? wanted : Availability.STARTING;
  }
}
