package io.starling.node.migration;

import java.time.Duration;

/**
 * How much a node may ship a second for moves, by what its clients feel: additive increase,
 * multiplicative decrease (Chiu and Jain, 1989) against what they felt before the moves.
 *
 * <pre>
 * no clients     -> the cap
 * clients        -> at most what a start allows, until something is shipped
 * not worse      -> twice as much each second until it was worse once, then a little more
 * worse          -> a part of it, but no more often than its effect can show, and never below the
 *                   floor, so that what was begun ends
 * </pre>
 *
 * If it stays worse at the floor, moves are not the reason, and what clients feel now becomes what
 * they felt before.
 */
public final class MovePace {
  /** Commands a second below which nobody is disturbed. */
  private static final double COMMANDS_MIN = 20;

  private static final double FLOOR = 1e6;
  private static final double START = 2e6;
  private static final double INCREASE_PER_SECOND = 2e6;
  private static final double DECREASE = 0.6;
  private static final double WORSE = 1.3;
  private static final double WORSE_MILLIS = 0.25;
  private static final double LAG_WORSE_MILLIS = 10;
  private static final Duration EFFECT = Duration.ofMillis(500);
  private static final Duration CALM = Duration.ofSeconds(2);

  /** Longer than the nodes compile anew what a move has made them do for the first time. */
  private static final Duration HOPELESS = Duration.ofSeconds(30);

  /** Half a minute, at four a second. */
  private static final int BASELINE_SAMPLES = 120;

  private final double cap;
  private final Baseline p99Before = new Baseline(BASELINE_SAMPLES);
  private final Baseline lagBefore = new Baseline(BASELINE_SAMPLES);
  private double rate;
  private boolean wasWorse;
  private boolean limited;
  private long lastNanos;
  private long decreasedAtNanos;
  private long shippedAtNanos;
  private long aboveFloorAtNanos;

  /**
   * What this node has felt lately.
   *
   * @param commandsPerSecond of clients of this node, and on its segments
   * @param p99Millis that its clients see; 0 if there were too few commands to tell
   * @param lagMillis by how much a turn of a loop came too late, at most
   * @param ships whether copies are on their way to it or from it
   */
  public record Felt(double commandsPerSecond, double p99Millis, double lagMillis, boolean ships) {}

  /**
   * @param cap bytes a second, at most
   */
  public MovePace(double cap, long nowNanos) {
    this.cap = cap;
    this.rate = Math.min(cap, START);
    this.lastNanos = nowNanos;
    this.decreasedAtNanos = nowNanos;
    this.shippedAtNanos = nowNanos - CALM.toNanos();
    this.aboveFloorAtNanos = nowNanos;
  }

  /** Bytes a second that may be shipped until the next call; four times a second. */
  public double next(Felt felt, long nowNanos) {
    double seconds = Math.max(0, (nowNanos - lastNanos) / 1e9);
    lastNanos = nowNanos;
    if (felt.ships()) {
      shippedAtNanos = nowNanos;
    }
    limited = felt.commandsPerSecond() >= COMMANDS_MIN;
    if (!limited) {
      begin();
      return cap;
    }
    boolean learned = !lagBefore.isEmpty();
    if (felt.ships() && learned) {
      adapt(felt, seconds, nowNanos);
    } else if (nowNanos - shippedAtNanos >= CALM.toNanos() || !learned) {
      learn(felt);
      begin();
    }
    return rate;
  }

  private void begin() {
    rate = Math.min(cap, START);
    wasWorse = false;
  }

  private void learn(Felt felt) {
    if (felt.p99Millis() > 0) {
      p99Before.add(felt.p99Millis());
    }
    lagBefore.add(felt.lagMillis());
  }

  private void adapt(Felt felt, double seconds, long nowNanos) {
    boolean worse = isWorse(felt);
    if (!worse) {
      double more = wasWorse ? INCREASE_PER_SECOND * seconds : rate * seconds;
      rate = Math.min(cap, rate + more);
    } else if (nowNanos - decreasedAtNanos >= EFFECT.toNanos()) {
      wasWorse = true;
      decreasedAtNanos = nowNanos;
      rate = Math.max(Math.min(cap, FLOOR), rate * DECREASE);
    }
    if (rate > FLOOR || !worse) {
      aboveFloorAtNanos = nowNanos;
    } else if (nowNanos - aboveFloorAtNanos >= HOPELESS.toNanos()) {
      learn(felt);
    }
  }

  private boolean isWorse(Felt felt) {
    return felt.p99Millis() > WORSE * p99Before.usual() + WORSE_MILLIS
        || felt.lagMillis() > lagBefore.usual() + LAG_WORSE_MILLIS;
  }

  /** Whether clients hold moves back now. */
  public boolean isLimited() {
    return limited;
  }
}
