package io.starling.node.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.node.events.EventMessage;
import io.starling.node.events.EventMessage.EventsKnown;
import io.starling.node.events.EventMessage.EventsReply;
import io.starling.node.events.EventRegistry;
import io.starling.node.events.PlannedEvent;
import io.starling.node.events.Repetition;
import org.jspecify.annotations.Nullable;

/** Announced events, as nodes tell each other and keep them. */
public final class EventCodec {
  private static final long DIGEST_MAX = 0xffff_ffffL;

  private EventCodec() {}

  /** A message, as it is sent. */
  public static byte[] encode(EventMessage message) {
    EventMessageProto.Builder proto = EventMessageProto.newBuilder();
    switch (message) {
      case EventsKnown known -> proto.setKnown((int) known.digest());
      case EventsReply told ->
          proto.setTold(
              EventsProto.newBuilder()
                  .addAllEvents(told.events().stream().map(EventCodec::encode).toList()));
    }
    return proto.build().toByteArray();
  }

  /**
   * Reads what {@link #encode} wrote.
   *
   * @throws IllegalArgumentException if these bytes are something else
   */
  public static EventMessage decode(byte[] bytes) {
    EventMessageProto proto;
    try {
      proto = EventMessageProto.parseFrom(bytes);
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed event message", malformed);
    }
    return switch (proto.getBodyCase()) {
      case KNOWN -> new EventsKnown(proto.getKnown() & DIGEST_MAX);
      case TOLD -> {
        if (proto.getTold().getEventsCount() > EventRegistry.EVENTS_MAX) {
          throw new IllegalArgumentException(
              "too many events: " + proto.getTold().getEventsCount());
        }
        yield new EventsReply(
            proto.getTold().getEventsList().stream().map(EventCodec::decode).toList());
      }
      case BODY_NOT_SET -> throw new IllegalArgumentException("empty event message");
    };
  }

  private static EventProto encode(PlannedEvent planned) {
    KnownEvent event = planned.event();
    SeenEffect seen = planned.seen();
    return EventProto.newBuilder()
        .setKind(event.kind())
        .setFromMillis(event.fromMillis())
        .setToMillis(event.toMillis())
        .setFactor(Double.isNaN(event.factor()) ? 0 : event.factor())
        .setFirstSlot(planned.firstSlot())
        .setLastSlot(planned.lastSlot())
        .setRemoved(planned.removed())
        .setChangedAtMillis(planned.changedAtMillis())
        .setRepetition(written(planned.repetition()))
        .setSeenFactor(seen == null ? 0 : seen.factor())
        .setSeenUntilMillis(seen == null ? 0 : seen.untilMillis())
        .build();
  }

  private static PlannedEvent decode(EventProto proto) {
    double factor = proto.getFactor() == 0 ? KnownEvent.UNKNOWN : proto.getFactor();
    return new PlannedEvent(
        new KnownEvent(proto.getKind(), proto.getFromMillis(), proto.getToMillis(), factor),
        repetition(proto.getRepetition()),
        proto.getFirstSlot(),
        proto.getLastSlot(),
        proto.getRemoved(),
        proto.getChangedAtMillis(),
        seen(proto));
  }

  private static RepetitionProto written(Repetition repetition) {
    return switch (repetition) {
      case NONE -> RepetitionProto.REPETITION_NONE;
      case DAILY -> RepetitionProto.REPETITION_DAILY;
      case WEEKLY -> RepetitionProto.REPETITION_WEEKLY;
      case YEARLY -> RepetitionProto.REPETITION_YEARLY;
    };
  }

  private static Repetition repetition(RepetitionProto proto) {
    return switch (proto) {
      case REPETITION_NONE -> Repetition.NONE;
      case REPETITION_DAILY -> Repetition.DAILY;
      case REPETITION_WEEKLY -> Repetition.WEEKLY;
      case REPETITION_YEARLY -> Repetition.YEARLY;
      case UNRECOGNIZED -> throw new IllegalArgumentException("unknown event repetition");
    };
  }

  private static @Nullable SeenEffect seen(EventProto proto) {
    if (proto.getSeenFactor() == 0) {
      return null;
    }
    if (!(proto.getSeenFactor() > 0 && proto.getSeenFactor() < Double.POSITIVE_INFINITY)) {
      throw new IllegalArgumentException("invalid observed event factor: " + proto.getSeenFactor());
    }
    return new SeenEffect(proto.getSeenFactor(), proto.getSeenUntilMillis());
  }
}
