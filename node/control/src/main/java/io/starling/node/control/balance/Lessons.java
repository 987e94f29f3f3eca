package io.starling.node.control.balance;

import io.starling.forecast.shed.Past;
import io.starling.node.control.learned.LearnedValues;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What this node has learned from the moves that it decided. Written by one thread, read by any.
 */
public final class Lessons {
  private static final double WEIGHT_OF_NEWEST = 0.1;

  /** Of what a single move may say: other loads change at the same time. */
  private static final double SINGLE_MAX = 4;

  /** Beyond that it is not the other machine that differs. */
  private static final double RATIO_MAX = 2;

  private final AtomicLong judged = new AtomicLong();
  private final AtomicLong hurt = new AtomicLong();
  private volatile double latencyRise = Past.NONE.latencyRise();
  private volatile double coresRatio = 1;

  void register(LearnedValues learned) {
    learned.register(
        "balance.cores-ratio",
        1 / RATIO_MAX,
        RATIO_MAX,
        this::coresRatio,
        saved -> coresRatio = saved);
  }

  void judged(boolean hasHurt) {
    judged.incrementAndGet();
    hurt.addAndGet(hasHurt ? 1 : 0);
  }

  void latencyRise(double known) {
    latencyRise = known;
  }

  /** A segment has taken so many times the cores that were expected of it. */
  void took(double times) {
    double known = Math.clamp(times, 1 / SINGLE_MAX, SINGLE_MAX);
    double ratio = coresRatio + WEIGHT_OF_NEWEST * (known - coresRatio);
    coresRatio = Math.clamp(ratio, 1 / RATIO_MAX, RATIO_MAX);
  }

  /** Moves that were compared with the time before. */
  public long judged() {
    return judged.get();
  }

  /** Those after which it was worse. */
  public long hurt() {
    return hurt.get();
  }

  /** By how much p99 rises with a move, as a share of p99 before: what a move costs clients. */
  public double latencyRise() {
    return latencyRise;
  }

  /** How many times the processor time of here a segment takes where it goes. */
  public double coresRatio() {
    return coresRatio;
  }
}
