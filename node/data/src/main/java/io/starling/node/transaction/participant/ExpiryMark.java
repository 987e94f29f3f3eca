package io.starling.node.transaction.participant;

import io.starling.node.keyspace.CommandView;
import io.starling.node.transaction.Steps;

/**
 * The latest time at which a transaction has removed keys of one primary. It is ahead of the
 * primary's clock if another primary's is. Later transactions start from it, or they could find one
 * of two keys with the same deadline.
 */
final class ExpiryMark {
  private long millis;

  /** Notes a step that has removed expired keys. */
  void removedAt(long timeMillis, CommandView view) {
    if (isPlausible(timeMillis, view)) {
      millis = Math.max(earliestTime(view), timeMillis);
    }
  }

  /** The primary's clock, or the mark if that is later. */
  long earliestTime(CommandView view) {
    return isPlausible(millis, view) ? Math.max(millis, view.nowMillis()) : view.nowMillis();
  }

  /** Whether this primary may remove keys at a time that comes from another clock. */
  static boolean isPlausible(long timeMillis, CommandView view) {
    return timeMillis - view.nowMillis() <= Steps.CLOCK_SKEW_MILLIS_MAX
        && !view.services().isClockHeld();
  }
}
