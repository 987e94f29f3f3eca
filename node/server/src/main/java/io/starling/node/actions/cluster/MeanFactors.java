package io.starling.node.actions.cluster;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.node.dimensions.SegmentEvents;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Averages the factors of dimension events over segments, weighted by load. Each segment has its
 * own factor, and would otherwise need its own forecast in a {@link HistorySums}.
 */
final class MeanFactors {
  private final Map<LoadCurve.Period, Double> increases = new LinkedHashMap<>();
  private double totalLoad;

  static boolean isAveraged(KnownEvent event) {
    return event.kind().equals(SegmentEvents.KIND) && event.isStrengthKnown();
  }

  void add(List<KnownEvent> events, double load) {
    totalLoad += load;
    for (KnownEvent event : events) {
      if (load > 0 && isAveraged(event)) {
        increases.merge(
            new LoadCurve.Period(event.fromMillis(), event.toMillis()),
            load * (event.factor() - 1),
            Double::sum);
      }
    }
  }

  /** The averaged events, after some others. */
  List<KnownEvent> appendedTo(List<KnownEvent> others) {
    List<KnownEvent> events = new ArrayList<>(others);
    increases.forEach((period, increase) ->
        events.add(
            new KnownEvent(
                SegmentEvents.KIND,
                period.fromMillis(),
                period.toMillis(),
                Math.max(1e-6, 1 + increase / totalLoad))));
    return events;
  }
}
