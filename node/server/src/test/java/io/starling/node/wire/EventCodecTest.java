package io.starling.node.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.node.events.EventMessage;
import io.starling.node.events.EventMessage.EventsKnown;
import io.starling.node.events.EventMessage.EventsReply;
import io.starling.node.events.EventTarget.Slots;
import io.starling.node.events.PlannedEvent;
import io.starling.node.events.Repetition;
import io.starling.node.load.RequestRate;
import java.nio.ByteBuffer;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.StringLength;

class EventCodecTest {
  private static EventMessage told(String name, long from, int slot, boolean removed) {
    KnownEvent learned = new KnownEvent(name, from, from + 1, KnownEvent.UNKNOWN);
    KnownEvent known = new KnownEvent(name, from, from + 2, 2.5);
    return new EventsReply(
        List.of(
            new PlannedEvent(learned, slot, slot, removed, from),
            new PlannedEvent(known, 0, slot, !removed, from),
            new PlannedEvent(
                known, Repetition.NONE, Slots.ALL, removed, from, null, new RequestRate(slot, 0.5)),
            new PlannedEvent(
                learned, Repetition.YEARLY, 0, slot, removed, 1, new SeenEffect(1.5, from))));
  }

  @Property
  void readsWhatWasTold(
      @ForAll @AlphaChars @StringLength(min = 1, max = 100) String name,
      @ForAll @LongRange(max = 1L << 60) long from,
      @ForAll @IntRange(max = 16_383) int slot,
      @ForAll boolean removed) {
    EventMessage told = told(name, from, slot, removed);
    assertEquals(told, EventCodec.decode(EventCodec.encode(told)));
  }

  @Property
  void readsADigest(@ForAll @LongRange(max = 0xffff_ffffL) long digest) {
    EventsKnown known = new EventsKnown(digest);
    assertEquals(known, EventCodec.decode(EventCodec.encode(known)));
  }

  @Property(tries = 1_000)
  void refusesJunkInOneWayOnly(@ForAll byte[] junk) {
    Hostile.decodeOrRefuse(junk, EventCodecTest::decode);
  }

  @Property(tries = 1_000)
  void refusesDamageInOneWayOnly(@ForAll long seed) {
    byte[] bytes = EventCodec.encode(told("sale", 7, 8, false));
    Hostile.decodeOrRefuse(Hostile.damaged(bytes, seed), EventCodecTest::decode);
  }

  private static EventMessage decode(ByteBuffer bytes) {
    byte[] copy = new byte[bytes.remaining()];
    bytes.get(copy);
    return EventCodec.decode(copy);
  }
}
