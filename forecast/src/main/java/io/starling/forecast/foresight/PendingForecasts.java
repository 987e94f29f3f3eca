package io.starling.forecast.foresight;

import java.util.ArrayDeque;

/**
 * Forecasts at one horizon that are waiting to be scored against the actual load. At most four are
 * tracked at a time, evenly spaced.
 */
final class PendingForecasts {
  private static final int FOLLOWED = 4;

  private final long distanceMillis;
  private final ArrayDeque<Pending> followed = new ArrayDeque<>(FOLLOWED);

  /** What was said, and what is said by who makes no forecasts. */
  private record Pending(long dueMillis, double expected, double load, double level) {}

  PendingForecasts(long distanceMillis) {
    this.distanceMillis = distanceMillis;
  }

  /**
   * Follows a forecast, if it is time for one.
   *
   * @param load as it is
   * @param level as it was on average
   */
  void make(long nowMillis, double expected, double load, double level) {
    long dueMillis = nowMillis + distanceMillis;
    followed.removeIf(pending -> pending.dueMillis() > dueMillis); // The clock was set back.
    if (followed.isEmpty()
        || dueMillis - followed.getLast().dueMillis() >= distanceMillis / FOLLOWED) {
      followed.add(new Pending(dueMillis, expected, load, level));
    }
  }

  /** Compares what is due with what has come; {@link Miss#NONE} if nothing is, or not in time. */
  Miss due(long nowMillis, double load) {
    Miss miss = Miss.NONE;
    while (!followed.isEmpty() && followed.getFirst().dueMillis() <= nowMillis) {
      Pending pending = followed.removeFirst();
      if (nowMillis - pending.dueMillis() < distanceMillis / FOLLOWED) {
        miss = new Miss(load - pending.expected(), load - pending.load(), load - pending.level());
      }
    }
    return miss;
  }
}
