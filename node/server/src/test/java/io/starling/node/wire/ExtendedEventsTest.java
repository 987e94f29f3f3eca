package io.starling.node.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.node.events.EventExchange;
import io.starling.node.events.EventMessage;
import io.starling.node.events.EventMessage.EventsKnown;
import io.starling.node.events.EventMessage.EventsReply;
import io.starling.node.events.EventRegistry;
import io.starling.node.events.EventTarget;
import io.starling.node.events.EventTarget.Dimension;
import io.starling.node.events.EventTarget.Maintenance;
import io.starling.node.events.EventTarget.Slots;
import io.starling.node.events.MaintenanceWindow;
import io.starling.node.events.PlannedEvent;
import io.starling.node.events.Repetition;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExtendedEventsTest {
  private static final long NOW = 1_800_000_000_000L;
  private static final long HOUR = 3_600_000;
  private static final NodeId NODE = new NodeId(-1, 2);
  private static final PlannedEvent SALE = event(Slots.ALL);
  private static final List<PlannedEvent> MIXED =
      List.of(SALE, event(new Dimension("tenant", "42")), event(new Maintenance(NODE)));

  private static PlannedEvent event(EventTarget target) {
    return new PlannedEvent(
        new KnownEvent("x", NOW, NOW + HOUR, KnownEvent.UNKNOWN),
        Repetition.DAILY,
        target,
        false,
        NOW,
        null);
  }

  private static EventRegistry registry(List<PlannedEvent> events) {
    EventRegistry registry = new EventRegistry();
    assertTrue(registry.merge(events, NOW));
    return registry;
  }

  @Test
  void everyTargetSurvivesEncoding() {
    for (EventMessage message :
        List.of(new EventsReply(MIXED), new EventsKnown(1, 0L), new EventsKnown(1, 0xffff_ffffL))) {
      assertEquals(message, EventCodec.decode(EventCodec.encode(message)));
    }
  }

  @Test
  void anOlderNodeReadsOnlyTheSlotEvents() throws Exception {
    EventMessageProto.Builder proto =
        EventMessageProto.parseFrom(EventCodec.encode(new EventsReply(MIXED))).toBuilder();
    proto.getToldBuilder().clearExtendedEvents();
    assertEquals(new EventsReply(List.of(SALE)), EventCodec.decode(proto.build().toByteArray()));
  }

  @Test
  void extendedEventsAreADifferenceOnlyToNodesThatSupportThem() {
    List<EventMessage> sent = new ArrayList<>();
    EventExchange exchange = new EventExchange(registry(MIXED), (to, message) -> sent.add(message));
    EventRegistry other = registry(List.of(SALE));
    exchange.receive(NODE, new EventsKnown(other.digest()), NOW);
    assertEquals(List.of(), sent);
    exchange.receive(NODE, new EventsKnown(other.digest(), other.extendedDigest()), NOW);
    assertEquals(List.of(new EventsReply(MIXED)), sent);
  }

  @Test
  void extendedEventsNeitherDisplaceSlotEventsNorCountAsSuch() {
    EventRegistry registry = registry(List.of(SALE));
    registry.merge(
        IntStream.range(0, 300).mapToObj(i -> event(new Maintenance(new NodeId(0, i)))).toList(),
        NOW);
    assertEquals(EventRegistry.EVENTS_MAX + 1, registry.all().size());
    assertEquals(registry(List.of(SALE)).of(0, 9, NOW), registry.of(0, 9, NOW));
  }

  @Test
  void aRepeatedWindowIsFoundWhileItIsOpen() {
    long start = NOW + 48 * HOUR;
    assertEquals(
        List.of(new MaintenanceWindow("x", NODE, start, start + HOUR)),
        registry(MIXED).maintenance(start + HOUR - 1, start + 2 * HOUR));
    assertEquals(List.of(), registry(MIXED).maintenance(start + HOUR, start + 2 * HOUR));
  }
}
