package io.starling.node.server;

import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.Policy;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.membership.ScaleCubeMembership;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.transport.NettyPeerTransport;
import io.starling.node.actions.AcceptLoss;
import io.starling.node.actions.LifecycleActions;
import io.starling.node.actions.LoadActions;
import io.starling.node.actions.MoveActions;
import io.starling.node.actions.ScaleAdvice;
import io.starling.node.actions.VerifyCopies;
import io.starling.node.admin.AdminAction;
import io.starling.node.cluster.ClusterMetadata;
import io.starling.node.control.balance.Balancer;
import io.starling.node.control.balance.SpreadSettings;
import io.starling.node.control.migration.MigrationSettings;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.control.placement.KnownSites;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.controlloop.Arrivals;
import io.starling.node.controlloop.ClusterGossip;
import io.starling.node.controlloop.ClusterMoves;
import io.starling.node.controlloop.DecisionPersistence;
import io.starling.node.controlloop.EventService;
import io.starling.node.controlloop.HealthMonitor;
import io.starling.node.controlloop.HistoryService;
import io.starling.node.controlloop.LastSeen;
import io.starling.node.controlloop.Leavers;
import io.starling.node.controlloop.LiveOutside;
import io.starling.node.controlloop.LoadMonitor;
import io.starling.node.controlloop.MigrationReserve;
import io.starling.node.controlloop.MigrationThrottle;
import io.starling.node.controlloop.MoveControl;
import io.starling.node.controlloop.OperatorOverrides;
import io.starling.node.controlloop.StatusReporter;
import io.starling.node.controlloop.Vitals;
import io.starling.node.disk.DataDisk;
import io.starling.node.history.NodeReading;
import io.starling.node.load.HotSegments;
import io.starling.node.loop.NodeLoops;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.platform.Threads;
import io.starling.node.quota.NodeQuota;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.settings.NodeSettings;
import io.starling.node.status.ClusterPicture;
import io.starling.node.status.LoadGauges;
import io.starling.node.status.MoveGauges;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wires what runs on the control thread: status gossip, placement, balancing, history and health.
 */
final class ControlPlane {
  private static final Logger LOG = LoggerFactory.getLogger(ControlPlane.class);
  private static final long STEER_MILLIS = 250;
  private static final int STATUS_STEPS = 4;

  /** Discards tasks that are submitted after {@link #stop}. */
  private final ScheduledExecutorService control =
      new ScheduledThreadPoolExecutor(
          1, Threads.daemon("starling-control"), new ThreadPoolExecutor.DiscardPolicy());

  private final HotSegments hotSegments = new HotSegments();
  private final NodeSettings settings;
  private final DataDisk disk;
  private final NodeQuota room;
  private final NodeMetrics metrics;
  private final KnownConfigurations configurations;
  private final NodeLoops loops;
  private final ScaleCubeMembership membership;
  private final BiConsumer<String, Throwable> fatal;
  private final Leavers leavers;
  private final LastSeen lastSeen = new LastSeen();
  private final ClusterGossip gossip;
  private final ClusterMoves moves;
  private final PlacementReconciler reconciler;
  private final OperatorOverrides orders;
  private final MigrationReserve reserve;
  private final MoveControl moveControl;
  private final DecisionPersistence decisions;
  private final EventService events;
  private final LoadMonitor load;
  private final Vitals vitals;
  private final HistoryService history;
  private final HealthMonitor health;
  private final StatusReporter report;
  private final NodeRecovery recovery;
  private final ClusterPicture picture;
  private int steps;

  /**
   * @param fatal stops the process, given a reason and its cause
   */
  ControlPlane(
      NodeParts parts, Member self, SecureRandom random, BiConsumer<String, Throwable> fatal)
      throws IOException {
    this.settings = parts.settings();
    this.disk = parts.disk();
    this.room = parts.room();
    this.metrics = parts.metrics();
    this.configurations = parts.configurations();
    this.loops = parts.loops();
    this.membership = parts.membership();
    this.fatal = fatal;
    NettyPeerTransport transport = parts.transport();
    this.leavers = new Leavers(membership, self);
    this.gossip =
        new ClusterGossip(
            disk.nodeId(),
            System.currentTimeMillis(),
            configurations,
            transport,
            control,
            new SplittableRandom(random.nextLong()),
            loops::learn);
    this.moves =
        new ClusterMoves(
            disk.nodeId(),
            MigrationSettings.DEFAULT.withProbation(settings.balance().probation()),
            System.currentTimeMillis(),
            transport,
            control,
            loops);
    KnownSites sites = new KnownSites();
    this.reconciler =
        new PlacementReconciler(
            disk.nodeId(),
            settings.cluster().replicas(),
            settings.balance().grace(),
            settings.balance().evacuation(),
            configurations,
            membership::members,
            this::leaveOf,
            () -> sites.of(membership.members(), gossip.statuses(), room.limit().refuses()),
            this::move);
    this.orders = new OperatorOverrides(disk.metadata(), disk.thread(), parts.eventLoops().next());
    reconciler.leave(orders.leave());
    this.events = new EventService(disk.nodeId(), parts.facts().layout(), disk, transport, control);
    this.load = new LoadMonitor(metrics, room, loops, transport.counters(), settings, events);
    this.vitals = new Vitals(metrics, loops, disk);
    this.history = new HistoryService(load.history(), disk, control, transport, configurations);
    this.health =
        new HealthMonitor(disk, settings.cluster().replicas(), load.history(), this::leaveOf);
    this.reserve =
        new MigrationReserve(
            disk, room, settings.memory().reserveBytes(), moves::grantedBytes, gossip::statuses);
    this.moveControl = moveControl(load);
    moveControl.balancer().pause(orders.pausesMoves(), System.currentTimeMillis());
    this.decisions = new DecisionPersistence(moveControl.balancer().log(), disk);
    this.report =
        new StatusReporter(
            disk.nodeId(),
            settings.network(),
            loops,
            configurations,
            load,
            reserve::report,
            moveControl.book()::report,
            health::report);
    this.recovery =
        new NodeRecovery(disk.nodeId(), parts.removed(), transport, loops, this::present);
    this.picture = newPicture(parts.facts());
  }

  private ClusterPicture newPicture(ClusterMetadata facts) {
    return new ClusterPicture(
        disk.nodeId(),
        facts,
        settings,
        loops,
        configurations,
        membership::members,
        gossip::statuses,
        load,
        reconciler::away,
        lastSeen,
        moveControl.book()::moves,
        recovery::lostSegments);
  }

  ClusterPicture picture() {
    return picture;
  }

  void registerGauges() {
    LoadGauges.register(metrics, load);
    MoveGauges.register(metrics, moveControl.book(), moveControl.balancer().lessons());
    new ScaleAdvice(gossip::statuses, settings, room::limit).register(metrics);
    metrics.gauge("failure.risk", () -> (double) health.report().risk());
  }

  /** Loads the persisted state. Called before any segment is added to a loop. */
  void open() {
    history.begin();
    decisions.begin();
    moves.listen(moveControl);
  }

  /** Records a configuration that was read from disk. */
  void recovered(Configuration known) {
    configurations.learned(known);
    gossip.adopted(known);
    moves.adopted(known);
  }

  /** Subscribes to gossip and membership events. */
  void listen() {
    gossip.listen(() -> steerSafely(() -> reconciler.run(System.nanoTime())));
    membership.addListener(leavers);
    membership.addListener(lastSeen);
    membership.addListener(new Arrivals(control, () -> gossip.compare(present())));
  }

  /**
   * Starts the periodic work.
   *
   * @param removed stops this node if the cluster has removed it
   */
  void start(KnownPeers knownPeers, Runnable removed) {
    var unused =
        control.scheduleWithFixedDelay(
            () -> steerSafely(() -> steer(knownPeers, removed)),
            0,
            STEER_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  /** Handles an event of a replica, on its event loop. */
  void happened(ReplicaEvent event) {
    if (event instanceof ReplicaEvent.Adopted adopted) {
      configurations.learned(adopted.configuration());
      gossip.adopted(adopted.configuration());
    } else if (event instanceof ReplicaEvent.CaughtUp caughtUp && caughtUp.learner()) {
      moveControl.book().shipped(caughtUp.bytes());
    } else if (event instanceof ReplicaEvent.SuccessorOpened opened) {
      configurations.opened(opened.segment(), opened.epoch());
    }
    if (event instanceof ReplicaEvent.Damaged) {
      disk.errors().note();
    }
    moves.happened(event);
  }

  /**
   * Reports the node as not ready and transfers its primary roles. Blocks until the deadline at
   * most.
   */
  void handOver(long deadlineNanos) {
    picture.stopping();
    new GracefulShutdown(
            disk.nodeId(),
            reconciler,
            leavers,
            membership,
            configurations,
            node -> leaveOf(node).isLeaving())
        .run(deadlineNanos);
  }

  void stop() {
    var unused = control.shutdownNow();
  }

  private NodeLifecycle leaveOf(NodeId node) {
    if (leavers.isLeaving(node)) {
      return NodeLifecycle.STOPS;
    }
    return gossip.statuses().stream()
        .filter(status -> status.nodeId().equals(node))
        .map(status -> status.report().leave())
        .findFirst()
        .orElse(NodeLifecycle.STAYS);
  }

  private void steer(KnownPeers knownPeers, Runnable removed) {
    recovery.run(reconciler, removed);
    List<NodeId> members = present();
    if (steps++ % STATUS_STEPS == 0) {
      NodeReading now = vitals.read(load.load(), load.networkBytes());
      health.observe(now, load.load());
      health.steer(
          reconciler, gossip.statuses(), moveControl.balancer().isPaused(), now.atMillis());
      gossip.exchangeStatus(members, report.next(reconciler.own()));
      history.run(now);
      decisions.run();
      events.run(members);
      loops.spreadReads(hotSegments.observe(gossip.statuses()));
    }
    gossip.compare(members);
    List<NodeId> left = lastSeen.nodes();
    reconciler.run(System.nanoTime());
    lastSeen.forget(left.stream().filter(node -> !reconciler.away().containsKey(node)).toList());
    knownPeers.note(membership.members());
  }

  private void steerSafely(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      LOG.error("could not compute where segments should be", e);
    } catch (Error e) {
      fatal.accept("the control thread cannot go on", e);
    }
  }

  private void move(SortedMap<Integer, Placement<NodeId>> desired) {
    moveControl.run(desired);
  }

  /** The actions of the admin port, by name. */
  Map<String, AdminAction> actions() {
    TreeMap<String, AdminAction> actions = new TreeMap<>();
    int segments = configurations.segmentCount();
    int replicas = settings.cluster().replicas();
    actions.put("accept-loss", new AcceptLoss(loops, configurations, this::present));
    actions.putAll(recovery.actions(segments));
    actions.put("verify", new VerifyCopies(disk.nodeId(), loops, segments));
    actions.putAll(new LoadActions(disk.nodeId(), load, events, loops, segments, control).byName());
    actions.putAll(events.actions());
    actions.put("scale", new ScaleAdvice(gossip::statuses, settings, room::limit));
    actions.putAll(new MoveActions(disk.nodeId(), moveControl, orders, control).byName());
    actions.putAll(
        new LifecycleActions(disk.nodeId(), replicas, moveControl, reconciler, control, orders)
            .byName());
    return actions;
  }

  private MoveControl moveControl(LoadMonitor load) {
    Policy policy = settings.balance().policy();
    return new MoveControl(
        disk.nodeId(),
        new Balancer(
            disk.nodeId(),
            new SpreadSettings(settings.cluster().replicas(), settings.balance().warmUp()),
            policy,
            settings.balance().forecaster().decided(),
            moves::send),
        moves,
        loops,
        configurations,
        new LiveOutside(
            membership,
            gossip,
            load,
            node -> leaveOf(node).isLeaving(),
            () -> reserve.standing(reconciler.own(), load.isBusy(policy.nodeThreshold())),
            room::limit,
            reconciler),
        new MigrationThrottle(metrics, loops, load, (double) settings.balance().moveBandwidth()));
  }

  private List<NodeId> present() {
    return membership.members().stream().map(Member::nodeId).toList();
  }
}
