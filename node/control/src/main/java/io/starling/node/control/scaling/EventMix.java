package io.starling.node.control.scaling;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.gossip.status.ScalingReport.EventLoad;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Combines the events of several loads into events on their sum: first the segments of a node, then
 * the nodes of the cluster. Events with the same period become one.
 */
public final class EventMix {
  /** Gives idle parts equal shares, in cores. */
  private static final double LOAD_MIN = 1e-12;

  /** Keeps products of factors within the range of a float. */
  private static final double FACTOR_MAX = 1e6;

  /** An event that has just ended still explains the recent load. */
  static final long PAST_MILLIS = Duration.ofMinutes(10).toMillis();

  /** Twice the longest lead time. */
  static final long FUTURE_MILLIS = Duration.ofDays(2).toMillis();

  private static final Comparator<Period> ORDER =
      Comparator.comparingLong(Period::from).thenComparingLong(Period::to);

  private final long nowMillis;
  private final SortedMap<Period, Double> addedLoad = new TreeMap<>(ORDER);
  private double baseLoad;

  private record Period(long from, long to) {}

  public EventMix(long nowMillis) {
    this.nowMillis = nowMillis;
  }

  /** Adds a part, weighted by what its load would be without its running events. */
  public void add(double load, List<KnownEvent> events) {
    SortedMap<Period, Double> factors = new TreeMap<>(ORDER);
    double running = 1;
    for (KnownEvent event : events) {
      double factor = event.isStrengthKnown() ? event.factor() : event.remembered();
      if (!Double.isNaN(factor)
          && event.toMillis() > nowMillis - PAST_MILLIS
          && event.fromMillis() <= nowMillis + FUTURE_MILLIS) {
        factors.merge(
            new Period(event.fromMillis(), event.toMillis()), factor, (a, b) -> bounded(a * b));
        running = bounded(running * (event.covers(nowMillis) ? factor : 1));
      }
    }
    double base = Math.max(LOAD_MIN, load / running);
    baseLoad += base;
    factors.forEach((period, factor) -> addedLoad.merge(period, base * (factor - 1), Double::sum));
  }

  /** The events on the sum, those that begin or end soonest first and past ones last. */
  public List<EventLoad> nearest(int count) {
    return addedLoad.entrySet().stream()
        .map(each ->
            new EventLoad(
                each.getKey().from(),
                each.getKey().to(),
                (float) bounded(1 + each.getValue() / baseLoad)))
        .sorted(Comparator.comparingLong(this::nextChangeMillis))
        .limit(count)
        .toList();
  }

  private long nextChangeMillis(EventLoad event) {
    if (event.toMillis() <= nowMillis) {
      return Long.MAX_VALUE;
    }
    return event.fromMillis() > nowMillis ? event.fromMillis() : event.toMillis();
  }

  private static double bounded(double factor) {
    return Math.clamp(factor, 1 / FACTOR_MAX, FACTOR_MAX);
  }
}
