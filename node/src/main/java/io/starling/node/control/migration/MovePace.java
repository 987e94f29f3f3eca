package io.starling.node.control.migration;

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
 *
 * <p>Clients that wait for answers ask little or nothing. They must not be taken for gone: moves
 * would be at their fastest when they hurt most.
 *
 * <p>What is {@linkplain Haste#LOW not pressing} begins gently. It goes to a process that has just
 * begun, and has the others do what they have not done before: until that is compiled, a byte costs
 * several times as much. So start, increase and floor are a tenth at first, and double each minute
 * until they are whole. Until then the measure is the median of what was felt before: the start of
 * that process is part of it.
 */
public final class MovePace {
  /** Commands a second below which nobody is disturbed. */
  private static final double COMMANDS_MIN = 20;

  /** Clients that wait so long for an answer ask little because of that. */
  private static final double SLOW_MILLIS = 50;

  /** Longer than a client waits for an answer, here or at another node, before it asks again. */
  private static final Duration ABSENT = Duration.ofSeconds(5);

  private static final double FLOOR = 1e6;
  private static final double START = 2e6;
  private static final double INCREASE_PER_SECOND = 2e6;
  private static final double DECREASE = 0.6;
  private static final double GENTLE = 0.1;
  private static final Duration GENTLE_DOUBLES = Duration.ofMinutes(1);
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
  private long begunAtNanos;
  private long disturbedAtNanos;
  private boolean begun;

  /**
   * What this node has felt lately.
   *
   * @param commandsPerSecond of clients of this node, and on its segments
   * @param p99Millis that its clients see; 0 if there were too few commands to tell
   * @param slowMillis the same, however few there were; 0 if there was none
   * @param lagMillis by how much a turn of a loop came too late, at most
   * @param priority of the copies that are on their way to it or from it
   */
  public record Sample(
      double commandsPerSecond,
      double p99Millis,
      double slowMillis,
      double lagMillis,
      MigrationPriority priority) {
    boolean hasClients() {
      return commandsPerSecond >= COMMANDS_MIN || slowMillis >= SLOW_MILLIS;
    }

    boolean ships() {
      return priority != MigrationPriority.NONE;
    }
  }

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
    this.disturbedAtNanos = nowNanos - ABSENT.toNanos();
  }

  /** Bytes a second that may be shipped until the next call; four times a second. */
  public double next(Sample sample, long nowNanos) {
    double seconds = Math.max(0, (nowNanos - lastNanos) / 1e9);
    lastNanos = nowNanos;
    if (sample.ships()) {
      shippedAtNanos = nowNanos;
      disturbedAtNanos = sample.hasClients() ? nowNanos : disturbedAtNanos;
    }
    limited = sample.hasClients() || nowNanos - disturbedAtNanos < ABSENT.toNanos();
    if (!limited) {
      begin();
      return cap;
    }
    boolean learned = !lagBefore.isEmpty();
    if (sample.ships() && learned) {
      adapt(sample, seconds, nowNanos);
    } else if (nowNanos - shippedAtNanos >= CALM.toNanos() || !learned) {
      learn(sample);
      begin();
    }
    return rate;
  }

  private void begin() {
    rate = Math.min(cap, START);
    wasWorse = false;
    begun = false;
  }

  private void learn(Sample sample) {
    if (sample.p99Millis() > 0) {
      p99Before.add(sample.p99Millis());
    }
    lagBefore.add(sample.lagMillis());
  }

  private void adapt(Sample sample, double seconds, long nowNanos) {
    if (!begun) {
      begun = true;
      begunAtNanos = nowNanos;
      aboveFloorAtNanos = nowNanos;
      rate = scale(sample.priority(), nowNanos) * START;
    }
    double scale = scale(sample.priority(), nowNanos);
    boolean worse = isWorse(sample, /* gently= */ scale < 1);
    if (!worse) {
      rate += (wasWorse ? scale * INCREASE_PER_SECOND : rate) * seconds;
    } else if (nowNanos - decreasedAtNanos >= EFFECT.toNanos()) {
      wasWorse = true;
      decreasedAtNanos = nowNanos;
      rate *= DECREASE;
    }
    rate = Math.min(cap, Math.max(scale * FLOOR, rate));
    if (rate > scale * FLOOR || !worse) {
      aboveFloorAtNanos = nowNanos;
    } else if (nowNanos - aboveFloorAtNanos >= HOPELESS.toNanos()) {
      learn(sample);
    }
  }

  /** Of start, increase and floor. */
  private double scale(MigrationPriority priority, long nowNanos) {
    double doublings = (double) (nowNanos - begunAtNanos) / GENTLE_DOUBLES.toNanos();
    return priority == MigrationPriority.LOW
        ? Math.min(1, GENTLE * StrictMath.pow(2, doublings))
        : 1;
  }

  private boolean isWorse(Sample sample, boolean gently) {
    double p99 = gently ? p99Before.median() : p99Before.usual();
    return sample.p99Millis() > WORSE * p99 + WORSE_MILLIS
        || sample.lagMillis() > lagBefore.usual() + LAG_WORSE_MILLIS;
  }

  /** Whether clients hold moves back now. */
  public boolean isLimited() {
    return limited;
  }
}
