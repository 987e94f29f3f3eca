package io.starling.node.control.forecast;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.node.events.MaintenanceWindow;
import io.starling.node.events.RateSchedule;
import java.util.List;

/** What is known beforehand of the load of segments, and has to be remembered for later years. */
@FunctionalInterface
public interface Announcements {
  /** The events that change the load of a segment, past ones and others. */
  List<KnownEvent> of(int segment);

  /**
   * The same, but events that are over at {@code fromMillis} or start after {@code untilMillis} may
   * be left out.
   */
  default List<KnownEvent> of(int segment, long fromMillis, long untilMillis) {
    return of(segment);
  }

  /** The reads and writes that events add to the whole cluster. */
  default RateSchedule rates() {
    return RateSchedule.NONE;
  }

  /** A segment's part of {@link #rates()}. */
  default RateSchedule rates(int segment) {
    return RateSchedule.NONE;
  }

  /** The maintenance windows that overlap a period, by start time. */
  default List<MaintenanceWindow> maintenance(long fromMillis, long untilMillis) {
    return List.of();
  }

  /** Another number whenever something was announced or taken back. */
  default long edition() {
    return 0;
  }

  /** The segments of this node show what events of a kind did. */
  default void seen(String kind, SeenEffect effect) {}
}
