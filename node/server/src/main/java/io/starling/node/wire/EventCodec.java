package io.starling.node.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.node.events.EventMessage;
import io.starling.node.events.EventMessage.EventsKnown;
import io.starling.node.events.EventMessage.EventsReply;
import io.starling.node.events.EventRegistry;
import io.starling.node.events.EventTarget;
import io.starling.node.events.EventTarget.Dimension;
import io.starling.node.events.EventTarget.Maintenance;
import io.starling.node.events.EventTarget.Slots;
import io.starling.node.events.PlannedEvent;
import io.starling.node.events.Repetition;
import io.starling.node.load.RequestRate;
import io.starling.storage.id.NodeId;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Announced events, as nodes tell each other and keep them. */
public final class EventCodec {
  private static final long DIGEST_MAX = 0xffff_ffffL;

  private EventCodec() {}

  /** A message, as it is sent. */
  public static byte[] encode(EventMessage message) {
    EventMessageProto.Builder proto = EventMessageProto.newBuilder();
    switch (message) {
      case EventsKnown known -> {
        proto.setKnown((int) known.digest());
        Long extended = known.extendedDigest();
        if (extended != null) {
          proto.setExtendedKnown(extended.intValue());
        }
      }
      case EventsReply told -> {
        EventsProto.Builder events = EventsProto.newBuilder();
        for (PlannedEvent each : told.events()) {
          if (each.isExtended()) {
            events.addExtendedEvents(encode(each));
          } else {
            events.addEvents(encode(each));
          }
        }
        proto.setTold(events);
      }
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
      case KNOWN ->
          new EventsKnown(
              proto.getKnown() & DIGEST_MAX,
              proto.hasExtendedKnown() ? proto.getExtendedKnown() & DIGEST_MAX : null);
      case TOLD -> decode(proto.getTold());
      case BODY_NOT_SET -> throw new IllegalArgumentException("empty event message");
    };
  }

  private static EventsReply decode(EventsProto proto) {
    int count = Math.max(proto.getEventsCount(), proto.getExtendedEventsCount());
    if (count > EventRegistry.EVENTS_MAX) {
      throw new IllegalArgumentException("too many events: " + count);
    }
    // A target that a later version adds must not be read as a slot range.
    Stream<EventProto> extended =
        proto.getExtendedEventsList().stream()
            .filter(each -> each.getTargetCase() != EventProto.TargetCase.TARGET_NOT_SET);
    return new EventsReply(
        Stream.concat(proto.getEventsList().stream(), extended).map(EventCodec::decode).toList());
  }

  private static EventProto encode(PlannedEvent planned) {
    KnownEvent event = planned.event();
    SeenEffect seen = planned.seen();
    return withTarget(planned.target())
        .setKind(event.kind())
        .setFromMillis(event.fromMillis())
        .setToMillis(event.toMillis())
        .setFactor(Double.isNaN(event.factor()) ? 0 : event.factor())
        .setReads(planned.rate().reads())
        .setWrites(planned.rate().writes())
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
        target(proto),
        proto.getRemoved(),
        proto.getChangedAtMillis(),
        seen(proto),
        new RequestRate(proto.getReads(), proto.getWrites()));
  }

  private static EventProto.Builder withTarget(EventTarget target) {
    EventProto.Builder proto = EventProto.newBuilder();
    return switch (target) {
      case Slots slots -> proto.setFirstSlot(slots.first()).setLastSlot(slots.last());
      case Maintenance maintenance -> proto.setMaintenanceNode(maintenance.node().toHex());
      case Dimension dimension ->
          proto.setDimension(
              EventDimensionProto.newBuilder()
                  .setName(dimension.name())
                  .setValue(dimension.value()));
    };
  }

  private static EventTarget target(EventProto proto) {
    return switch (proto.getTargetCase()) {
      case TARGET_NOT_SET -> new Slots(proto.getFirstSlot(), proto.getLastSlot());
      case MAINTENANCE_NODE -> new Maintenance(NodeId.parse(proto.getMaintenanceNode()));
      case DIMENSION ->
          new Dimension(proto.getDimension().getName(), proto.getDimension().getValue());
    };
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
