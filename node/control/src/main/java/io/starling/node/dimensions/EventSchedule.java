package io.starling.node.dimensions;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.node.events.EventRegistry;
import io.starling.node.events.EventTarget;
import io.starling.node.events.PlannedEvent;
import io.starling.node.keypattern.DimensionValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The events of the pinned values.
 *
 * @param events their past and future occurrences
 */
public record EventSchedule(SortedMap<DimensionValue, List<KnownEvent>> events) {
  public static final EventSchedule EMPTY = new EventSchedule(Collections.emptySortedMap());

  /** Beyond this, the values with the nearest upcoming events are pinned. */
  public static final int PINNED_MAX = 32;

  /** A time in which no event begins or ends, with the factors of the values that are affected. */
  record Period(long fromMillis, long toMillis, SortedMap<DimensionValue, Double> factors) {}

  /** Selects the events that name a value of one of these dimensions. */
  public static EventSchedule of(EventRegistry registry, List<String> dimensions, long nowMillis) {
    SortedMap<DimensionValue, List<KnownEvent>> all = new TreeMap<>();
    for (PlannedEvent planned : registry.all()) {
      if (!planned.removed()
          && planned.target() instanceof EventTarget.Dimension target
          && dimensions.contains(target.name())) {
        all.computeIfAbsent(
            new DimensionValue(target.name(), target.value()),
            _ -> registry.of(target::equals, nowMillis));
      }
    }
    SortedMap<DimensionValue, List<KnownEvent>> nearest = new TreeMap<>();
    all.entrySet().stream()
        .sorted(Comparator.comparingLong(each -> rank(each.getValue(), nowMillis)))
        .limit(PINNED_MAX)
        .forEach(each -> nearest.put(each.getKey(), each.getValue()));
    return new EventSchedule(nearest);
  }

  /** Orders running and upcoming events by their start, then past ones from the latest. */
  private static long rank(List<KnownEvent> events, long nowMillis) {
    return events.stream()
        .mapToLong(event ->
            event.toMillis() > nowMillis ? event.fromMillis() : Long.MAX_VALUE - event.toMillis())
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Whether a value can be pinned without displacing one whose event is not over. */
  public boolean hasRoomFor(DimensionValue value, long nowMillis) {
    long upcoming =
        events.values().stream()
            .filter(each -> each.stream().anyMatch(event -> event.toMillis() > nowMillis))
            .count();
    return events.containsKey(value) || upcoming < PINNED_MAX;
  }

  public List<KnownEvent> eventsOf(DimensionValue value) {
    return events.getOrDefault(value, List.of());
  }

  /**
   * What events multiply a value's load by. One without a declared or learned factor counts as 1.
   */
  double factorAt(DimensionValue value, long millis) {
    return eventsOf(value).stream()
        .filter(event -> event.covers(millis))
        .mapToDouble(EventSchedule::factor)
        .reduce(1, (a, b) -> a * b);
  }

  private static double factor(KnownEvent event) {
    double factor = event.isStrengthKnown() ? event.factor() : event.remembered();
    return Double.isNaN(factor) ? 1 : factor;
  }

  /** Cuts the events into periods that do not overlap. */
  List<Period> periods() {
    TreeMap<Long, SortedMap<DimensionValue, Double>> byStart = new TreeMap<>();
    events.values().stream()
        .flatMap(List::stream)
        .flatMap(event -> Stream.of(event.fromMillis(), event.toMillis()))
        .forEach(millis -> byStart.put(millis, new TreeMap<>()));
    events.forEach((value, occurrences) -> {
      for (KnownEvent event : occurrences) {
        for (var factors : byStart.subMap(event.fromMillis(), event.toMillis()).values()) {
          factors.merge(value, factor(event), (a, b) -> a * b);
        }
      }
    });
    List<Period> periods = new ArrayList<>();
    byStart.forEach((from, factors) -> {
      if (!factors.isEmpty()) {
        periods.add(new Period(from, Objects.requireNonNull(byStart.higherKey(from)), factors));
      }
    });
    return periods;
  }
}
