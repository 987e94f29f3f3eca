package io.starling.node.events;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** How often an event comes again: at the same time of the day, the week or the year, in UTC. */
public enum Repetition {
  NONE(ChronoUnit.FOREVER),
  DAILY(ChronoUnit.DAYS),
  WEEKLY(ChronoUnit.WEEKS),
  YEARLY(ChronoUnit.YEARS);

  private final ChronoUnit period;

  Repetition(ChronoUnit period) {
    this.period = period;
  }

  /** Whether something that lasts so long would be over before it comes again. */
  boolean leavesTimeFor(Duration length) {
    return length.compareTo(period.getDuration()) <= 0;
  }

  /**
   * When something begins that began first at a moment, and comes again: all of that between two
   * others.
   */
  List<Long> beginnings(long firstMillis, long fromMillis, long untilMillis) {
    if (this == NONE) {
      return List.of(firstMillis);
    }
    ZonedDateTime first = Instant.ofEpochMilli(firstMillis).atZone(ZoneOffset.UTC);
    ZonedDateTime from = Instant.ofEpochMilli(fromMillis).atZone(ZoneOffset.UTC);
    List<Long> all = new ArrayList<>();
    long times = Math.max(0, period.between(first, from));
    long next = first.plus(times, period).toInstant().toEpochMilli();
    while (next < untilMillis) {
      if (next >= fromMillis) {
        all.add(next);
      }
      times++;
      next = first.plus(times, period).toInstant().toEpochMilli();
    }
    return Collections.unmodifiableList(all);
  }
}
