package io.starling.node.control.balance;

import io.starling.forecast.shed.Past;
import io.starling.node.control.learned.LearnedValues;
import java.time.Duration;

/** Keeps the {@link Past} of the rule for load up to date. */
final class ShedHistory {
  private static final double LATENCY_RISE_MAX = 10;

  private final long windowMillis;
  private final Lessons lessons;
  private Past past = Past.NONE;
  private long windowEndsMillis = Long.MIN_VALUE;

  ShedHistory(Duration churnWindow, Lessons lessons) {
    this.windowMillis = churnWindow.toMillis();
    this.lessons = lessons;
  }

  void register(LearnedValues learned) {
    learned.register(
        "balance.latency-rise",
        0,
        LATENCY_RISE_MAX,
        lessons::latencyRise,
        saved -> set(new Past(Past.NOT_OVER, 0, 0, saved)));
    lessons.register(learned);
  }

  Past past() {
    return past;
  }

  void set(Past next) {
    past = next;
    lessons.latencyRise(next.latencyRise());
  }

  /** Records whether the node is too busy now. */
  void observe(boolean over, long nowMillis) {
    long since = over ? Math.min(past.overSinceMillis(), nowMillis) : Past.NOT_OVER;
    past = new Past(since, past.windowSegments(), past.windowBytes(), past.latencyRise());
  }

  /** Returns a move that did not happen to the churn budget. */
  void refund(double bytes) {
    past =
        new Past(
            past.overSinceMillis(),
            Math.max(0, past.windowSegments() - 1),
            Math.max(0, past.windowBytes() - bytes),
            past.latencyRise());
  }

  /** The time until the move budget is renewed. */
  long windowLeftMillis(long nowMillis) {
    return windowEndsMillis - nowMillis;
  }

  /** Starts a new churn window if the last one has ended or the clock was set back. */
  void tick(long nowMillis) {
    if (Math.abs(windowEndsMillis - nowMillis) > windowMillis || nowMillis >= windowEndsMillis) {
      windowEndsMillis = nowMillis + windowMillis;
      past = new Past(past.overSinceMillis(), 0, 0, past.latencyRise());
    }
  }
}
