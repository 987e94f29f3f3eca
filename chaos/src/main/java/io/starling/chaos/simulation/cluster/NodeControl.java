package io.starling.chaos.simulation.cluster;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Site;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MoveCause;
import io.starling.gossip.status.MovePhase;
import io.starling.gossip.status.MoveStatus;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.StatusExchange;
import io.starling.gossip.status.StatusMessage;
import io.starling.node.control.balance.Balancer;
import io.starling.node.control.balance.DecisionLog;
import io.starling.node.control.balance.Peer;
import io.starling.node.control.balance.SpreadSettings;
import io.starling.node.control.migration.AdmissionState;
import io.starling.node.control.migration.MigrationMessage;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationMessage.ShedWanted;
import io.starling.node.control.migration.MigrationMessage.TakeBack;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.migration.MoveView;
import io.starling.node.control.migration.Mover;
import io.starling.node.control.migration.ReserveSize;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.load.NodeLoad;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.shard.Shard;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What a node decides about where segments should be, and the moves that come of it: the rules of a
 * real node, told of simulated peers, clocks and loads.
 */
final class NodeControl {
  /** Moves of a process. */
  private static final long MOVES_MAX = 1L << 32;

  /** Between two reports, and two decisions. */
  private static final Duration DECISION = Duration.ofSeconds(1);

  private static final int STATUS_BYTES_MAX = 2048;
  private static final long RESERVE_BYTES_MIN = 5000;
  private static final long DISK_BYTES = 1L << 30;
  private static final Endpoints ENDPOINTS = new Endpoints("simulated", 1, 1, 1, 1, "");

  private final Machine machine;
  private final SimulationContext context;
  private final PeerView peers;
  private final Shard shard;
  private final KnownConfigurations configurations;
  private final PlacementReconciler reconciler;
  private final StatusExchange statuses;
  private final Mover mover;
  private final ReserveSize reserve;
  private final SimulatedHealth health;
  private final @Nullable SimulatedLoad load;
  private final @Nullable Balancer balancer;
  private int traced;
  private SortedMap<Integer, MigrationRequest> decided = Collections.emptySortedMap();
  private long decideAtNanos;

  NodeControl(
      Machine machine,
      SimulationContext context,
      long incarnation,
      PeerView peers,
      Shard shard,
      RandomGenerator random) {
    RunCharacter character = context.character();
    this.machine = machine;
    this.context = context;
    this.peers = peers;
    this.shard = shard;
    this.health = new SimulatedHealth(machine, character.replicas());
    this.configurations =
        new KnownConfigurations(character.layout().segmentCount(), context.queue()::nowNanos);
    this.reconciler =
        new PlacementReconciler(
            machine.id(),
            character.replicas(),
            character.grace(),
            /* evacuation= */ Duration.ZERO,
            configurations,
            () -> peers.members(nanos()),
            this::leaveOf,
            this::sites,
            this::move);
    this.statuses =
        new StatusExchange(
            machine.id(),
            incarnation + 1,
            STATUS_BYTES_MAX,
            random,
            (to, message) -> send(to, new PeerMessage.Status(message)));
    this.mover =
        new Mover(machine.id(), character.migration(), incarnation * MOVES_MAX, new MoverOutput());
    this.reserve = new ReserveSize(machine.id(), RESERVE_BYTES_MIN);
    this.decideAtNanos = nanos();
    LoadCharacter loads = character.load();
    this.load = loads == null ? null : new SimulatedLoad(loads, machine.index(), now());
    this.balancer = loads == null ? null : balancer(loads);
  }

  private Balancer balancer(LoadCharacter loads) {
    Policy policy = loads.policy();
    return new Balancer(
        machine.id(),
        SpreadSettings.of(context.character().replicas()),
        policy,
        loads.forecaster().decided(),
        (to, message) -> {
          if (message instanceof Moved moved && isForBalance(moved.segment())) {
            context
                .witness()
                .moves()
                .balanced(
                    moved.segment(),
                    moved.epoch(),
                    context.queue().nowNanos(),
                    policy.freeze().toNanos());
          }
          say(to, message);
        });
  }

  /** What fills a newcomer, or is taken back, goes as soon as it may. */
  private boolean isForBalance(int segment) {
    MigrationRequest wanted = decided.get(segment);
    return wanted != null && wanted.kind() == MoveKind.BALANCE;
  }

  private void say(NodeId to, MigrationMessage message) {
    context.witness().tally().said(message);
    send(to, new PeerMessage.Migration(message));
  }

  private void send(NodeId to, PeerMessage message) {
    context.post().send(machine, to, message);
  }

  /** Works towards where segments should be; some times a second. */
  void run() {
    reconciler.leave(health.leave());
    reconciler.run(nanos());
  }

  private void move(SortedMap<Integer, Placement<NodeId>> desired) {
    List<NodeId> live = peers.live(nanos());
    SortedMap<Integer, MigrationRequest> wanted = structural(desired, live);
    boolean decides = nanos() - decideAtNanos >= 0;
    if (decides) {
      decideAtNanos = nanos() + DECISION.toNanos();
      tell(live);
    }
    if (balancer != null) {
      if (decides) {
        balancer.decide(around(), wanted, nanos(), now().wallMillis());
        traceDecisions(balancer.log().entries());
      }
      wanted = balancer.wanted(wanted);
      decided = wanted;
    }
    List<NodeId> stayers = live.stream().filter(this::stays).toList();
    mover.want(context.wishes().over(wanted, stayers), stayers::contains);
    mover.observe(progress(), nanos());
    mover.tick(
        new AdmissionState(
            health.leave().isLeaving(), /* busy= */ false, reserveBytes(), DISK_BYTES),
        nanos());
  }

  private long reserveBytes() {
    return reserve.bytes(statuses.statuses(), mover.grantedBytes(), DISK_BYTES);
  }

  private SortedMap<Integer, MoveProgress> progress() {
    TreeMap<Integer, MoveProgress> progress = new TreeMap<>();
    for (Replica replica : shard.replicas()) {
      MoveProgress move = replica.moveProgress();
      if (move != null) {
        progress.put(replica.segment(), move);
      }
    }
    return progress;
  }

  private void traceDecisions(List<DecisionLog.Entry> entries) {
    for (DecisionLog.Entry entry :
        entries.subList(Math.min(traced, entries.size()), entries.size())) {
      context
          .witness()
          .trace()
          .note(context.queue().nowNanos(), entry.segment(), () -> machine + ": " + entry.what());
    }
    traced = entries.size();
  }

  /**
   * A member that is there and leaves is replaced in its own time; one that is missing, at once.
   */
  private SortedMap<Integer, MigrationRequest> structural(
      SortedMap<Integer, Placement<NodeId>> desired, List<NodeId> live) {
    TreeMap<Integer, MigrationRequest> wanted = new TreeMap<>();
    for (Replica replica : shard.replicas()) {
      Placement<NodeId> placement = desired.get(replica.segment());
      if (placement != null) {
        boolean drains =
            replica.configuration().members().stream()
                .anyMatch(member -> live.contains(member) && !stays(member));
        SegmentCopy copy = replica.copy();
        wanted.put(
            replica.segment(),
            new MigrationRequest(
                placement,
                drains ? MoveKind.DRAIN : MoveKind.FILL,
                copy == null ? 0 : copy.usedBytes()));
      }
    }
    return wanted;
  }

  boolean hasHeardOfForce() {
    return configurations.members().values().stream()
        .flatMap(List::stream)
        .anyMatch(member -> leaveOf(member) == NodeLifecycle.EVACUATES);
  }

  private boolean stays(NodeId node) {
    return !leaveOf(node).isLeaving();
  }

  /** All machines are alike but for where they stand. */
  private SortedMap<NodeId, Site> sites() {
    TreeMap<NodeId, Site> sites = new TreeMap<>();
    for (NodeId node : peers.live(nanos())) {
      sites.put(node, new Site(context.post().zoneOf(node), 1, true));
    }
    return sites;
  }

  private NodeLifecycle leaveOf(NodeId node) {
    return node.equals(machine.id())
        ? health.leave()
        : statuses.status(node).map(status -> status.report().leave()).orElse(NodeLifecycle.STAYS);
  }

  private void tell(List<NodeId> live) {
    NodeLoad measured = NodeLoad.UNKNOWN;
    if (load != null) {
      load.measure(shard, now());
      measured = load.load();
    }
    health.look(statuses.statuses(), reconciler.away().keySet());
    statuses.members(live);
    statuses.publish(
        nanos(),
        new NodeReport(
            ENDPOINTS,
            measured.utilisation(),
            0,
            new Holdings(
                (long) measured.used().memory(),
                0,
                configurations.primariesOf(machine.id()),
                health.leave().isLeaving() ? copies() : configurations.copiesOf(machine.id()),
                0,
                0),
            health.leave(),
            new LoadReport(
                measured.capacity(),
                measured.used(),
                measured.movable(),
                0,
                millisOfDisk(),
                measured.ahead()),
            new Reserve(reserveBytes(), mover.grantedBytes()),
            moves(),
            health.report(),
            List.of()));
    statuses.tick();
  }

  /** What clients wait for most: moves are judged by it. */
  private float millisOfDisk() {
    return machine.disk().latencyMaxNanos() / 1e6f;
  }

  private MovesReport moves() {
    List<MoveStatus> first =
        mover.views().stream()
            .flatMap(move -> move.newcomers().stream().map(to -> status(move, to)))
            .limit(MovesReport.FIRST_MAX)
            .toList();
    return new MovesReport(first, mover.movesOut(), mover.onProbation(), 0, 0, false);
  }

  private MoveStatus status(MoveView move, NodeId to) {
    return new MoveStatus(
        move.segment(),
        machine.id(),
        to,
        move.wanted().kind() == MoveKind.BALANCE ? MoveCause.BALANCE : MoveCause.UNKNOWN,
        move.granted() ? MovePhase.LOADING : MovePhase.OFFERED,
        0,
        move.wanted().bytes(),
        0,
        0,
        move.attempt(),
        move.lastError());
  }

  private io.starling.node.control.balance.BalancerInput around() {
    TreeMap<Integer, Configuration> known = new TreeMap<>();
    TreeMap<Integer, List<NodeId>> equal = new TreeMap<>();
    for (Replica replica : shard.replicas()) {
      known.put(replica.segment(), replica.configuration());
      equal.put(replica.segment(), replica.equalMembers());
    }
    return new io.starling.node.control.balance.BalancerInput(
        machine.id(),
        peers.live(nanos()).stream()
            .map(node -> new Peer(node, context.post().zoneOf(node), stays(node)))
            .toList(),
        statuses.statuses(),
        load == null ? NodeLoad.UNKNOWN : load.load(),
        known,
        equal,
        /* memoryCounts= */ true,
        mover.arriving());
  }

  /** Whether this node decides by load, and takes orders. */
  boolean takesOrders() {
    return balancer != null;
  }

  /** An operator wants a segment of which this node is the primary elsewhere. */
  void order(Configuration from, Placement<NodeId> to) {
    if (balancer != null) {
      balancer.order(from, to, ScriptedMoves.COPY_BYTES, nanos(), now().wallMillis());
    }
  }

  /** A message about moves comes in. */
  void receive(NodeId from, MigrationMessage message) {
    mover.receive(from, message, nanos());
  }

  /** What another node tells comes in. */
  void receive(NodeId from, StatusMessage message) {
    statuses.onMessage(nanos(), from, message);
  }

  /** A replica has adopted a configuration. */
  void adopted(Configuration decided) {
    configurations.learned(decided);
    mover
        .adopted(decided, nanos())
        .ifPresent(
            former -> {
              if (balancer != null) {
                balancer.adopted(former, decided, nanos(), now().wallMillis());
              }
            });
  }

  /** Begins what has had to wait for others, after a configuration was adopted. */
  void goOn() {
    mover.goOn(nanos());
  }

  /** A copy does not come to an end on its way to a node. */
  void lost(int segment, NodeId target) {
    mover.lost(segment, target, nanos());
  }

  /** A replica has found that the newcomer of its segment answers badly. */
  void rampFailed(ReplicaEvent.RampFailed failed) {
    mover.rampFailed(failed, nanos());
  }

  /** Segments that need this node; on one that leaves, what it has not yet got rid of. */
  int copies() {
    return (int) shard.replicas().stream().filter(Replica::isNeeded).count();
  }

  /** What goes on between this node and others because of moves. */
  Mover mover() {
    return mover;
  }

  private final class MoverOutput implements Mover.Output {
    @Override
    public void send(NodeId to, MigrationMessage message) {
      say(to, message);
    }

    @Override
    public void aim(SortedMap<Integer, TargetConfiguration> aims) {
      TreeMap<Integer, TargetConfiguration> told = new TreeMap<>();
      aims.forEach((segment, aim) -> told.put(segment, context.sabotage().aim(aim)));
      shard.aimAt(told, now());
    }

    @Override
    public void admit(SortedSet<Integer> segments) {
      shard.admit(segments);
    }

    @Override
    public void moved(Moved news) {
      if (balancer != null) {
        balancer.moved(news, now().wallMillis());
      }
    }

    @Override
    public void takeBack(TakeBack back) {
      if (balancer != null) {
        balancer.takeBack(back, around(), nanos(), now().wallMillis());
      }
    }

    @Override
    public void happened(MoveEvent event) {
      context.witness().coverage().happened(event);
      context.witness().tally().happened(event);
      reconciler.happened(event, nanos());
      if (balancer != null) {
        balancer.happened(event, nanos(), now().wallMillis());
      }
    }

    @Override
    public void shedWanted(NodeId from, ShedWanted wish) {
      if (balancer != null) {
        balancer.asked(from, wish, around(), nanos(), now().wallMillis());
      }
    }
  }

  private long nanos() {
    return now().monotonicNanos();
  }

  private Now now() {
    return machine.now();
  }
}
