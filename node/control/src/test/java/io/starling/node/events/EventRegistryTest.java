package io.starling.node.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.node.load.RequestRate;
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

  private static PlannedEvent launch(double reads) {
    KnownEvent event = new KnownEvent("launch", NOW + 1_000, NOW + 2_000, 1);
    return new PlannedEvent(
        event,
        Repetition.DAILY,
        new EventTarget.Slots(100, 199),
        false,
        NOW,
        null,
        new RequestRate(reads, 40));
  }

  @Test
  void aRateIsSpreadOverItsSlotsEachTimeUntilItIsRemoved() {
    assertTrue(registry.merge(List.of(launch(800)), NOW));
    long tomorrow = NOW + 86_400_000 + 1_000;
    assertEquals(new RequestRate(200, 10), registry.rates(0, 124, NOW).highest(tomorrow, tomorrow));
    assertEquals(RateSchedule.NONE, registry.rates(200, 300, NOW));
    assertEquals(1, registry.changesAt(tomorrow).size());
    assertEquals(List.of(), registry.changesAt(tomorrow + 1_000));
    assertEquals(tomorrow, launch(800).nextStart(NOW + 1_000).orElseThrow());
    assertEquals(1, registry.takeBack("launch", NOW));
    assertEquals(RateSchedule.NONE, registry.rates(0, 124, NOW));
  }

  @Test
  void twoRatesOfTheSameMomentAreNoticedAndMergeInAnyOrder() {
    EventRegistry other = new EventRegistry();
    assertTrue(registry.merge(List.of(launch(1)), NOW));
    assertTrue(other.merge(List.of(launch(2)), NOW));
    assertNotEquals(other.digest(), registry.digest());
    assertFalse(other.merge(registry.all(), NOW));
    assertTrue(registry.merge(other.all(), NOW));
    assertEquals(other.all(), registry.all());
  }

  @Test
  void aRestoreKeepsTheRate() {
    assertEquals(List.of(), registry.restore(List.of(launch(5)), NOW));
    assertEquals(List.of(launch(5)), registry.all());
  }
}
