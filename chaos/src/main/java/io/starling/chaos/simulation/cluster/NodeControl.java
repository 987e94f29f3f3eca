package io.starling.chaos.simulation.cluster;

import io.starling.forecast.risk.EvacuationRule;
import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.risk.PastFailures;
import io.starling.forecast.risk.Waits;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.Ailment;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.StatusExchange;
import io.starling.gossip.status.StatusMessage;
import io.starling.node.control.Controller;
import io.starling.node.control.ControllerInput;
import io.starling.node.control.ControllerOutput;
import io.starling.node.control.ControllerSettings;
import io.starling.node.control.LoadMonitor;
import io.starling.node.control.LoadSample;
import io.starling.node.control.OwnMachine;
import io.starling.node.control.balance.DecisionLog;
import io.starling.node.control.balance.SpreadSettings;
import io.starling.node.control.forecast.Announcements;
import io.starling.node.control.migration.MigrationMessage;
import io.starling.node.control.migration.MigrationMessage.Granted;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationMessage.Offer;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.load.HotSegments.Hot;
import io.starling.node.ping.PeerExperience;
import io.starling.node.ping.Pings;
import io.starling.node.ping.Vitals;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.protocol.AilingNodes;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.replication.throttle.AcknowledgementTimes;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.node.shard.Shard;
import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Runs the server's {@link Controller} on a simulated node, as its input and output. */
final class NodeControl implements ControllerInput, ControllerOutput {
  private static final long MOVES_PER_PROCESS_MAX = 1L << 32;
  private static final int STATUS_BYTES_MAX = 2048;
  private static final long RESERVE_BYTES_MIN = 5000;
  private static final long DISK_BYTES = 1L << 30;

  /** A run is too short for failure rules that wait half a minute, so they run this much faster. */
  private static final int HEALTH_SPEEDUP = 30;

  private static final NodeHealth OUT_OF_MEMORY =
      new NodeHealth(Waits.NONE, 0, /* memoryUsed= */ 1, 0, 0, 0, 0, 0, 0);

  private final Machine machine;
  private final SimulationContext context;
  private final PeerView peers;
  private final Shard shard;
  private final Pings pings;
  private final KnownConfigurations configurations;
  private final StatusExchange exchange;
  private final SimulatedLoad load;
  private final ControllerSettings settings;
  private final Controller controller;
  private final ZoneWatch zones;
  private final MemoryWatch memory = new MemoryWatch();
  private @Nullable Offer offered;
  private List<NodeStatus> statuses = List.of();
  private NodeLifecycle ordered = NodeLifecycle.STAYS;
  private int traced;
  private boolean sawSaturation;

  NodeControl(
      Machine machine,
      SimulationContext context,
      long incarnation,
      PeerView peers,
      Shard shard,
      Pings pings,
      RandomGenerator random) {
    RunCharacter character = context.character();
    this.machine = machine;
    this.context = context;
    this.peers = peers;
    this.shard = shard;
    this.pings = pings;
    this.zones = new ZoneWatch(context.post()::zoneOf);
    this.configurations =
        new KnownConfigurations(character.layout().segmentCount(), context.queue()::nowNanos);
    this.exchange =
        new StatusExchange(
            machine.id(),
            incarnation + 1,
            STATUS_BYTES_MAX,
            random,
            (to, message) -> context.post().send(machine, to, new PeerMessage.Status(message)));
    LoadCharacter loads =
        character.load() != null
            ? character.load()
            : LoadCharacter.idle(character.machines(), character.layout().segmentCount());
    this.load = new SimulatedLoad(loads, machine);
    this.settings =
        new ControllerSettings(
            machine.id(),
            new Endpoints("simulated", 1, 1, 1, 1, context.post().zoneOf(machine.id())),
            SpreadSettings.of(character.replicas()),
            character.grace(),
            /* evacuation= */ character.grace().dividedBy(4),
            loads.policy(),
            loads.forecaster(),
            character.migration(),
            RESERVE_BYTES_MIN,
            /* balancing= */ character.load() != null);
    this.controller =
        new Controller(
            settings, FailureModel.UNTAUGHT, incarnation * MOVES_PER_PROCESS_MAX, this, this);
  }

  Controller controller() {
    return controller;
  }

  /** Applies the operator's latest order and runs one round. */
  void tick() {
    if (machine.leave() != ordered) {
      ordered = machine.leave();
      controller.placement().leave(ordered);
    }
    zones.tick(members().stream().map(Member::nodeId).filter(this::isSound).toList());
    memory.tick(segments());
    controller.tick(machine.now());
    List<DecisionLog.Entry> entries = controller.balancer().log().entries();
    entries.stream().skip(traced).forEach(entry -> trace(entry.segment(), entry.what()));
    traced = entries.size();
  }

  private boolean isSound(NodeId node) {
    NodeLifecycle lifecycle = controller.placement().leaveOf(node);
    boolean slowDisk =
        node.equals(machine.id())
            ? controller.health().ailment() == Ailment.DISK
            : statuses.stream()
                .anyMatch(it ->
                    it.nodeId().equals(node) && it.report().health().ailment() == Ailment.DISK);
    return lifecycle.takesCopies() || (lifecycle == NodeLifecycle.AILS && !slowDisk);
  }

  /** Moves by an operator or a script, and forced drains, may cost any zone. */
  private void checkZones(int segment, TargetConfiguration target) {
    Configuration from = configurations.of(segment);
    List<NodeId> to = target.placement().members();
    if (from != null
        && from.epoch() == target.epoch()
        && !from.members().equals(to)
        && !hasHeardOfForce()
        && controller
            .decided(segment)
            .filter(it -> it.kind() != MoveKind.MANUAL && it.placement().members().equals(to))
            .isPresent()) {
      zones.moves(from, to);
    }
  }

  private void trace(int segment, String text) {
    context
        .witness()
        .trace()
        .note(context.queue().nowNanos(), segment, () -> machine + ": " + text);
  }

  void receive(NodeId from, StatusMessage message) {
    exchange.onMessage(machine.now().monotonicNanos(), from, message);
    readStatuses();
  }

  void receive(NodeId from, MigrationMessage message, Now now) {
    offered = message instanceof Offer offer ? offer : null;
    controller.receive(from, message, now);
    offered = null;
  }

  /** Moves by an operator, forced drains and the growth to three copies have no limit. */
  private void checkMemory(Offer offer) {
    Configuration known = configurations.of(offer.segment());
    MemoryLimit limit = trueMemoryLimit();
    boolean exempt =
        !limit.refuses()
            || offer.kind() == MoveKind.MANUAL
            || hasHeardOfForce()
            || known == null
            || known.members().size() < Math.min(3, context.character().replicas());
    memory.granted(offer, exempt ? 0 : limit.bytes());
  }

  private void readStatuses() {
    statuses = exchange.statuses();
    sawSaturation |= statuses.stream().anyMatch(each -> each.report().load().isSaturated());
  }

  void adopted(Configuration decided) {
    configurations.learned(decided);
    controller.adopted(decided, machine.now());
  }

  boolean hasHeardOfForce() {
    return configurations.members().values().stream()
        .flatMap(List::stream)
        .anyMatch(member -> controller.placement().leaveOf(member) == NodeLifecycle.EVACUATES);
  }

  /** Whether this node balances load, and so accepts manual moves. */
  boolean takesOrders() {
    return settings.balancing();
  }

  @Override
  public List<Member> members() {
    return context.sabotage().members(peers.members(machine.now().monotonicNanos()));
  }

  @Override
  public List<NodeStatus> statuses() {
    return statuses;
  }

  @Override
  public boolean isStopping(NodeId node) {
    return false; // As if the broadcast were lost: the status carries the same news.
  }

  @Override
  public KnownConfigurations configurations() {
    return configurations;
  }

  @Override
  public List<SegmentSnapshot> segments() {
    return shard.snapshots();
  }

  @Override
  public Announcements announcements() {
    return load.announcements();
  }

  @Override
  public MemoryLimit memoryLimit() {
    return context.sabotage().memoryLimit(trueMemoryLimit());
  }

  /** Copies wait for memory until the faults stop. Then they get room, as from an operator. */
  private MemoryLimit trueMemoryLimit() {
    MemoryLimit limit = context.character().memory();
    return context.witness().moves().isCalm() && limit.bytes() > 0
        ? new MemoryLimit(DISK_BYTES, limit.policy())
        : limit;
  }

  @Override
  public long freeDiskBytes() {
    return DISK_BYTES;
  }

  @Override
  public long reservedBytes() {
    return segments().stream()
        .filter(each -> !each.member())
        .mapToLong(SegmentSnapshot::bytes)
        .sum();
  }

  @Override
  public boolean hasWaitingClients(NodeId node) {
    return shard.waitingClients().areAt(node, machine.now().monotonicNanos());
  }

  @Override
  public SortedMap<NodeId, AcknowledgementTimes.Sum> takeAcknowledgementTimes() {
    SortedMap<NodeId, AcknowledgementTimes.Sum> sums = new TreeMap<>();
    shard.acknowledgements().drainInto(sums);
    return sums;
  }

  @Override
  public LoadSample sampleLoad(Now now) {
    return load.sample(shard, now);
  }

  @Override
  public List<NodeHealth> sampleHealth(LoadMonitor monitor, Now now) {
    boolean healthy = !machine.isShortOfMemory();
    boolean settled = healthy && controller.health().risk() < EvacuationRule.USUAL.end();
    return Collections.nCopies(
        settled ? 1 : HEALTH_SPEEDUP, healthy ? NodeHealth.UNKNOWN : OUT_OF_MEMORY);
  }

  @Override
  public OwnMachine sampleMachine() {
    return new OwnMachine(OwnMachine.millisOf(machine.disk().takeLongestSyncNanos()), false, false);
  }

  @Override
  public PeerExperience compareWithPeers(Vitals own) {
    pings.setVitals(own);
    return pings.experience(machine.time().ownNow());
  }

  @Override
  public void ails(Ailment ailment) {
    context.witness().coverage().happened(ailment);
    trace(-1, "ailment: " + ailment);
  }

  @Override
  public void setAiling(AilingNodes nodes) {
    shard.setAiling(nodes);
  }

  @Override
  public PastFailures pastFailures(Now now) {
    return PastFailures.NONE;
  }

  @Override
  public SortedMap<Integer, MigrationRequest> scriptedMoves() {
    return context.scriptedMoves().requests();
  }

  @Override
  public void publish(NodeReport report, Now now) {
    exchange.members(members().stream().map(Member::nodeId).toList());
    exchange.publish(now.monotonicNanos(), report);
    exchange.tick();
    readStatuses();
  }

  @Override
  public void send(NodeId to, MigrationMessage message) {
    if (message instanceof Moved moved
        && controller
            .decided(moved.segment())
            .filter(request -> request.kind() == MoveKind.BALANCE)
            .isPresent()) {
      context
          .witness()
          .moves()
          .balanced(
              moved.segment(),
              moved.epoch(),
              context.queue().nowNanos(),
              settings.policy().freeze().toNanos(),
              moved.reliefs() > 0 && (sawSaturation || !settings.forecaster().distance().isZero()));
    }
    if (message instanceof Granted && offered != null) {
      checkMemory(offered);
    }
    context.witness().tally().said(message);
    context.post().send(machine, to, new PeerMessage.Migration(message));
  }

  @Override
  public void setTargets(SortedMap<Integer, TargetConfiguration> targets) {
    targets.forEach(this::checkZones);
    TreeMap<Integer, TargetConfiguration> applied = new TreeMap<>(targets);
    applied.replaceAll((segment, target) -> context.sabotage().aim(target));
    shard.setTargets(applied, machine.now());
  }

  @Override
  public void admit(SortedSet<Integer> segments) {
    memory.admitted(segments);
    shard.admit(segments);
  }

  @Override
  public void spreadReads(Hot segments) {
    // Simulated clients choose follower reads by seed.
  }

  @Override
  public void migrationEvent(MoveEvent event) {
    context.witness().coverage().happened(event);
    context.witness().tally().happened(event);
  }

  @Override
  public void degraded(boolean degraded, String reason) {
    trace(-1, (degraded ? "evacuation started: " : "evacuation stopped: ") + reason);
  }

  @Override
  public void save(FailureModel model) {
    // Each simulated process starts with an untrained model.
  }

  @Override
  public void setNeighbours(List<NodeId> nodes) {
    shard.backupReads().setNeighbours(nodes);
  }

  /** Most runs have no load, so half of their nodes act as if they were busy. */
  @Override
  public void preferSenders(List<NodeId> nodes) {
    boolean busy = !settings.balancing() && machine.id().low() % 2 == 0;
    shard.preferSenders(busy ? members().stream().map(Member::nodeId).toList() : nodes);
  }
}
