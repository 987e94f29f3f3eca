package io.starling.node.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventRegistryTest {
  private static final long NOW = 1_000_000;
  private static final List<EventTarget> TARGETS =
      List.of(
          new EventTarget.Dimension("tenant", "a"),
          new EventTarget.Dimension("tenant", "b"),
          new EventTarget.Slots(0, 9),
          new EventTarget.Slots(10, 19));

  private final EventRegistry registry = new EventRegistry();

  @Test
  void onlySlotRangesShareALearnedFactor() {
    for (int i = 0; i < TARGETS.size(); i++) {
      KnownEvent sale = new KnownEvent("sale", 1_000L + i, 100_000, KnownEvent.UNKNOWN);
      assertTrue(
          registry.merge(
              List.of(new PlannedEvent(sale, Repetition.NONE, TARGETS.get(i), false, NOW, null)),
              NOW));
    }
    assertTrue(registry.noteSeen("sale", TARGETS.getFirst(), new SeenEffect(10, NOW - 1)));
    assertEquals(List.of(10.0, Double.NaN, Double.NaN, Double.NaN), factors());
    assertTrue(registry.noteSeen("sale", new SeenEffect(2, NOW)));
    assertEquals(List.of(10.0, Double.NaN, 2.0, 2.0), factors());
  }

  private List<Double> factors() {
    return registry.of(target -> true, NOW).stream().map(KnownEvent::remembered).toList();
  }
}
