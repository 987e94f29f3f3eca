package io.starling.node.controlloop;

import io.netty.util.concurrent.ImmediateEventExecutor;
import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import io.starling.node.admin.ControlTurn;
import io.starling.node.admin.EventsReport;
import io.starling.node.admin.EventsReport.EventReport;
import io.starling.node.control.forecast.Announcements;
import io.starling.node.dimensions.EventSchedule;
import io.starling.node.dimensions.SegmentEvents;
import io.starling.node.disk.DataDisk;
import io.starling.node.events.EventExchange;
import io.starling.node.events.EventMessage.EventsReply;
import io.starling.node.events.EventRegistry;
import io.starling.node.events.EventTarget;
import io.starling.node.events.MaintenanceWindow;
import io.starling.node.events.PlannedEvent;
import io.starling.node.events.RateSchedule;
import io.starling.node.events.SlotChange;
import io.starling.node.level.NodeLevel;
import io.starling.node.loop.DiskThread;
import io.starling.node.wire.EventCodec;
import io.starling.node.wire.PeerKind;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.NodeId;
import io.starling.storage.metadata.MetadataStore;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.stream.Stream;

/** Stores announced events in the metadata and gossips them to the other nodes. */
public final class EventService implements Announcements {
  /** Why a cluster takes no event with a rate yet. */
  public static final String RATE_REFUSAL =
      NodeLevel.refusal("an event with reads or writes", FeatureLevel.RESTORABLE);

  private static final String RECORD = "events";
  private static final int RUNS_TO_COMPARE = 5;

  private final NodeId self;
  private final InstantSource clock;
  private final KnownLayout layouts;
  private final NodeLevel level;
  private final MetadataStore metadata;
  private final DiskThread diskThread;
  private final EventRegistry registry = new EventRegistry();
  private final EventExchange exchange;
  private final ExecutorService control;
  private final SyncBarrier barrier = new SyncBarrier();
  private volatile SegmentEvents dimensionEvents = SegmentEvents.NONE;
  private List<NodeId> others = List.of();
  private int runs;

  public EventService(
      NodeId self,
      KnownLayout layouts,
      DataDisk disk,
      PeerTransport transport,
      ExecutorService control,
      InstantSource clock) {
    this.clock = clock;
    this.self = self;
    this.layouts = layouts;
    this.level = disk.level();
    this.metadata = disk.metadata();
    this.diskThread = disk.thread();
    this.control = control;
    this.exchange =
        new EventExchange(
            registry,
            (to, message) ->
                PeerMessages.send(transport, to, PeerKind.EVENTS, EventCodec.encode(message)));
    byte[] record = metadata.get(RECORD);
    if (record != null && EventCodec.decode(record) instanceof EventsReply kept) {
      boolean _ = registry.merge(kept.events(), clock.millis());
    }
    PeerMessages.listen(transport, PeerKind.EVENTS, control, this::receive);
  }

  private void receive(NodeId from, byte[] bytes) {
    if (exchange.receive(from, EventCodec.decode(bytes), clock.millis())) {
      keep();
    }
  }

  @Override
  public List<KnownEvent> of(int segment) {
    return of(segment, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  @Override
  public List<KnownEvent> of(int segment, long fromMillis, long untilMillis) {
    List<KnownEvent> bySlot =
        layouts.get().rangesOf(segment).stream()
            .flatMap(slots -> registry.of(slots.first(), slots.end() - 1, clock.millis()).stream())
            .distinct()
            .toList();
    return Stream.concat(
            bySlot.stream(), dimensionEvents.of(segment, fromMillis, untilMillis).stream())
        .toList();
  }

  @Override
  public RateSchedule rates() {
    return registry.rates(0, HashSlot.COUNT - 1, clock.millis());
  }

  @Override
  public RateSchedule rates(int segment) {
    return layouts.get().rangesOf(segment).stream()
        .map(slots -> registry.rates(slots.first(), slots.end() - 1, clock.millis()))
        .reduce(RateSchedule.NONE, RateSchedule::plus);
  }

  /** See {@link EventRegistry#changesAt}. Control thread only. */
  public List<SlotChange> changesAt(long millis) {
    return registry.changesAt(millis);
  }

  /** See {@link EventRegistry#factorOf}. Control thread only. */
  public OptionalDouble factorOf(PlannedEvent planned) {
    return registry.factorOf(planned);
  }

  /** The events that name a value of one of these dimensions. */
  EventSchedule dimensionSchedule(List<String> dimensions) {
    return EventSchedule.of(registry, dimensions, clock.millis());
  }

  /** Sets what those events do to segments. Thread-safe. */
  void setDimensionEvents(SegmentEvents translated) {
    dimensionEvents = translated;
  }

  @Override
  public List<MaintenanceWindow> maintenance(long fromMillis, long untilMillis) {
    return registry.maintenance(fromMillis, untilMillis);
  }

  /** What events did changes nothing that was announced. */
  @Override
  public long edition() {
    return registry.all().stream().mapToLong(PlannedEvent::changedAtMillis).sum()
        + dimensionEvents.edition();
  }

  @Override
  public void seen(String kind, SeenEffect effect) {
    if (registry.noteSeen(kind, effect)) {
      keep();
    }
  }

  void seen(String kind, EventTarget target, SeenEffect effect) {
    if (registry.noteSeen(kind, target, effect)) {
      keep();
    }
  }

  private void keep() {
    long _ = metadata.put(RECORD, EventCodec.encode(new EventsReply(registry.all())));

    diskThread.whenMetadataSynced(ImmediateEventExecutor.INSTANCE, () -> {}, barrier.begin());
  }

  /** The events that are not removed, for a backup. Control thread only. */
  public byte[] save() {
    return EventCodec.encode(
        new EventsReply(registry.all().stream().filter(each -> !each.removed()).toList()));
  }

  /**
   * An action that adds the events of a backup. Maintenance is left out, since it names nodes.
   *
   * @throws IllegalArgumentException if the bytes are not from {@link #save}
   */
  public AdminAction restoring(byte[] saved) {
    if (!(EventCodec.decode(saved) instanceof EventsReply reply)) {
      throw new IllegalArgumentException("malformed events");
    }
    List<PlannedEvent> wanted =
        reply.events().stream()
            .filter(each -> !(each.target() instanceof EventTarget.Maintenance))
            .toList();
    return barrier.durably(new ControlTurn(control).of(parameters -> restore(wanted)));
  }

  private Outcome restore(List<PlannedEvent> saved) {
    List<PlannedEvent> allowed = saved.stream().filter(this::isAllowed).toList();
    List<PlannedEvent> refused = registry.restore(allowed, clock.millis());
    keep();
    exchange.broadcast(others);
    if (refused.isEmpty() && allowed.size() < saved.size()) {
      return new Refused(RATE_REFUSAL);
    }
    return refused.isEmpty()
        ? new Done("restored")
        : new Refused(
            "%d upcoming events is the limit, which leaves out %s"
                .formatted(
                    EventRegistry.EVENTS_MAX,
                    refused.stream().map(each -> each.event().kind()).distinct().toList()));
  }

  /** Earlier releases would drop a rate, and relay the event without it. */
  private boolean isAllowed(PlannedEvent planned) {
    return planned.rate().isNone() || level.current() >= FeatureLevel.RESTORABLE;
  }

  /** Compares with another node now and then; once a second. */
  public void run(List<NodeId> members) {
    others = members.stream().filter(member -> !member.equals(self)).toList();
    if (runs++ % RUNS_TO_COMPARE == 0) {
      exchange.tick(others);
    }
  }

  /** What operators may tell and ask, by name. */
  public SortedMap<String, AdminAction> actions() {
    ControlTurn turn = new ControlTurn(control);
    TreeMap<String, AdminAction> actions = new TreeMap<>();
    actions.put("events", turn.of(parameters -> new Done(report().toJson())));
    actions.put("event-add", addAction(EventParameters::slots));
    actions.put("event-remove", barrier.durably(turn.of(this::remove)));
    return actions;
  }

  /** An action that adds an event, given a parser for its target. */
  AdminAction addAction(Function<Map<String, String>, EventTarget> target) {
    return addAction(target, planned -> Optional.empty());
  }

  /** The same, with a check that may give a reason to refuse the event. */
  public AdminAction addAction(
      Function<Map<String, String>, EventTarget> target,
      Function<PlannedEvent, Optional<String>> objection) {
    return barrier.durably(
        new ControlTurn(control).of(parameters -> add(parameters, target, objection)));
  }

  private EventsReport report() {
    return new EventsReport(
        registry.all().stream().filter(each -> !each.removed()).map(EventService::report).toList());
  }

  private static EventReport report(PlannedEvent planned) {
    KnownEvent event = planned.event();
    SeenEffect seen = planned.seen();
    return new EventReport(
        event.kind(),
        event.fromMillis(),
        event.toMillis(),
        Double.isNaN(event.factor()) ? 0 : event.factor(),
        seen == null ? 0 : seen.factor(),
        planned.repetition().name().toLowerCase(Locale.ROOT),
        planned.slots().first(),
        planned.slots().last(),
        planned.target() instanceof EventTarget.Dimension(String name, String value)
            ? name + "=" + value
            : null,
        planned.target() instanceof EventTarget.Maintenance(NodeId node) ? node.toHex() : null,
        planned.rate().reads(),
        planned.rate().writes());
  }

  private Outcome add(
      Map<String, String> parameters,
      Function<Map<String, String>, EventTarget> target,
      Function<PlannedEvent, Optional<String>> objection) {
    long now = clock.millis();
    if (registry.isFull(now)) {
      return new Refused(
          EventRegistry.EVENTS_MAX + " upcoming events is the limit; remove one first");
    }
    PlannedEvent planned;
    try {
      planned = EventParameters.parse(parameters, target, now);
    } catch (IllegalArgumentException invalid) {
      return new Refused(String.valueOf(invalid.getMessage()));
    }
    if (!isAllowed(planned)) {
      return new Refused(RATE_REFUSAL);
    }
    Optional<String> refusal = objection.apply(planned);
    if (refusal.isPresent()) {
      return new Refused(refusal.get());
    }
    if (!registry.merge(List.of(planned), now)) {
      return new Refused("the event ended more than a year ago");
    }
    keep();
    exchange.broadcast(others);
    return new Done(
        planned.target() instanceof EventTarget.Maintenance
            ? "maintenance scheduled; `starling status` says when the node is safe to stop"
            : "event added; it reaches all nodes within seconds and their forecasts within minutes");
  }

  private Outcome remove(Map<String, String> parameters) {
    String name = parameters.getOrDefault("name", "");
    int removed = registry.takeBack(name, clock.millis());
    if (removed == 0) {
      return new Refused("no upcoming event has this name: " + name);
    }
    keep();
    exchange.broadcast(others);
    return new Done("events removed: " + removed);
  }
}
