package io.starling.node.server;

import io.starling.gossip.membership.Member;
import io.starling.gossip.status.Ailment;
import io.starling.node.actions.AcceptLoss;
import io.starling.node.actions.AutoscaleLease;
import io.starling.node.actions.HotKeysAction;
import io.starling.node.actions.LifecycleActions;
import io.starling.node.actions.LoadActions;
import io.starling.node.actions.MaintenanceAction;
import io.starling.node.actions.MoveActions;
import io.starling.node.actions.VerifyCopies;
import io.starling.node.actions.cluster.ClusterApi;
import io.starling.node.actions.cluster.HistoryBackup;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminQuery;
import io.starling.node.client.stats.Expenses;
import io.starling.node.control.Controller;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.controlloop.ControlLoop;
import io.starling.node.controlloop.LastSeen;
import io.starling.node.controlloop.Leavers;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.controlloop.OperatorOverrides;
import io.starling.node.loop.NodeLoops;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.status.ClusterPicture;
import io.starling.node.status.GrowthGauges;
import io.starling.node.status.LoadGauges;
import io.starling.node.status.MoveGauges;
import io.starling.node.status.ScrapeTargets;
import io.starling.node.status.SegmentGauges;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;

/** Connects the {@link ControlLoop} to the admin API, status, metrics, recovery and shutdown. */
final class ControlPlane {
  private final LastSeen lastSeen = new LastSeen();
  private final NodeParts parts;
  private final NodeId self;
  private final Leavers leavers;
  private final ControlLoop loop;
  private final Controller controller;
  private final OperatorOverrides overrides;
  private final NodeRecovery recovery;
  private final Expenses expenses;
  private final ScrapeTargets targets;
  private final ScaleService scaleAdvice;
  private final InitialReplication initialReplication;
  private final ClusterPicture picture;
  private final WeightService weight;
  private final ClusterApi clusterApi;

  /**
   * @param fatal stops the process, given a reason and its cause
   */
  ControlPlane(
      NodeParts parts,
      Expenses expenses,
      RemovalRegistry removed,
      Member member,
      SecureRandom random,
      BiConsumer<String, Throwable> fatal)
      throws IOException {
    this.parts = parts;
    this.expenses = expenses;
    this.self = member.nodeId();
    this.leavers = new Leavers(parts.membership(), member);
    this.loop = new ControlLoop(parts, leavers, new SplittableRandom(random.nextLong()), fatal);
    this.controller = loop.controller();
    this.overrides =
        new OperatorOverrides(
            parts.disk().metadata(), parts.disk().thread(), parts.eventLoops().next());
    controller.placement().leave(overrides.leaveAtStart(parts.settings().process().keepsDrain()));
    controller.balancer().pause(overrides.pausesMoves(), parts.clock().millis());
    this.targets = ScrapeTargets.open(parts);
    this.recovery =
        new NodeRecovery(self, removed, parts.transport(), parts.loops(), parts::liveNodes);
    this.scaleAdvice = new ScaleService(parts, loop);
    this.initialReplication = new InitialReplication(parts, controller.placement());
    this.picture =
        new ClusterPicture(
            self,
            parts.metadata(),
            parts.settings(),
            parts.loops(),
            parts.configurations(),
            parts.membership()::members,
            controller.input()::statuses,
            controller.load(),
            controller.placement()::away,
            controller.placement()::graceOf,
            lastSeen,
            controller.migrations()::moves,
            recovery::lostSegments,
            controller.maintenance()::statuses,
            initialReplication,
            controller::cutOff);
    this.weight = new WeightService(parts, controller, picture);
    this.clusterApi =
        new ClusterApi(
            member,
            parts,
            loop,
            picture,
            localActions(),
            new HistoryBackup.Demand(scaleAdvice::export, scaleAdvice::restore),
            scaleAdvice::usableCpuShare);
  }

  ControlLoop loop() {
    return loop;
  }

  ClusterPicture picture() {
    return picture;
  }

  HistoryBackup historyBackup() {
    return clusterApi.historyBackup();
  }

  WeightService weight() {
    return weight;
  }

  void registerGauges() {
    NodeMetrics metrics = parts.metrics();
    GrowthGauges.register(metrics, controller.growth());
    LoadGauges.register(metrics, controller.load());
    SegmentGauges.register(
        metrics, controller.load()::load, parts.settings().process().metricsSegments());
    MoveGauges.register(metrics, controller.migrations(), controller.balancer());
    scaleAdvice.register(metrics);
    loop.partition().layouts().register(metrics);
    metrics.gauge("feature.level", "Lowest feature level of any segment.", picture::featureLevel);
    metrics.gauge(
        "lb.weight",
        "Weight reported to load balancers, 1 to 100; 0 while draining.",
        weight::percent);
    metrics.gauges(
        "ailing",
        "1 while this node gives up its primary roles for this cause.",
        "cause",
        this::ailments);
    metrics.gauge(
        "majority.round.trip.seconds",
        "Round trip in which this node reaches a majority of a typical segment.",
        () -> controller.health().majorityMillis() / 1e3);
    metrics.gauge(
        "failure.risk",
        "Estimated probability that this node fails within a day.",
        () -> (double) controller.health().risk());
  }

  private SortedMap<String, Double> ailments() {
    SortedMap<String, Double> byCause = new TreeMap<>();
    for (Ailment cause : EnumSet.complementOf(EnumSet.of(Ailment.NONE))) {
      byCause.put(
          cause.name().toLowerCase(Locale.ROOT),
          controller.health().ailment() == cause ? 1.0 : 0.0);
    }
    return byCause;
  }

  /** Subscribes to gossip and membership events. */
  void listen() {
    parts.membership().addListener(leavers);
    parts.membership().addListener(lastSeen);
    loop.listen();
    clusterApi.listen();
  }

  /**
   * Starts the periodic work.
   *
   * @param removed stops this node if the cluster has removed it
   * @param afterTick runs on the control thread
   */
  void start(KnownPeers knownPeers, Runnable removed, Runnable afterTick) {
    PlacementReconciler placement = controller.placement();
    loop.start(tick -> {
      targets.update(
          parts.membership().members(),
          node -> parts.configurations().copiesOf(node) > 0,
          parts.clock().millis());
      recovery.run(placement, removed);
      // Read first: a node that leaves during the tick is not yet listed as away.
      List<NodeId> left = lastSeen.nodes();
      tick.run();
      initialReplication.tick(System.nanoTime());
      picture.tick();
      weight.tick();
      afterTick.run();
      lastSeen.forget(left.stream().filter(node -> !placement.away().containsKey(node)).toList());
      knownPeers.note(parts.membership().members());
      scaleAdvice.tick(clusterApi);
      clusterApi.tick();
    });
  }

  /**
   * Reports the node as not ready and transfers its primary roles. Blocks for two thirds of the
   * time to stop at most, which leaves the rest for draining clients.
   */
  void handOver(Duration stopLimit) {
    long deadlineNanos = System.nanoTime() + stopLimit.toNanos() - stopLimit.toNanos() / 3;
    picture.stopping();
    Duration notice = weight.announceStop();
    // Only a node that will not return gets no time at all.
    Duration restart = stopLimit.isZero() ? Duration.ZERO : parts.disk().restartTime();
    new GracefulShutdown(
            self, controller.placement(), leavers, parts.membership(), parts.configurations())
        .run(notice, restart, deadlineNanos);
  }

  void stop() {
    weight.close();
    clusterApi.stop();
    var _ = loop.thread().shutdownNow();
    scaleAdvice.stop();
  }

  /** The actions of the admin port, by name. */
  Map<String, AdminAction> actions() {
    return clusterApi.actions();
  }

  private Map<String, AdminAction> localActions() {
    TreeMap<String, AdminAction> actions = new TreeMap<>();
    NodeLoops loops = parts.loops();
    IntSupplier segments = parts.configurations()::segmentCount;
    int replicas = parts.settings().cluster().replicas();
    actions.put("accept-loss", new AcceptLoss(loops, parts.configurations(), parts::liveNodes));
    actions.putAll(recovery.actions(segments));
    actions.put("targets", new AdminQuery(/* needsSecret= */ false, targets));
    actions.put("hotkeys", new HotKeysAction(self, loops, expenses));
    actions.put("verify", new VerifyCopies(self, loops, segments));
    actions.putAll(
        new LoadActions(self, controller.load(), loop.events(), segments, loop.thread()).byName());
    actions.putAll(loop.events().actions());
    actions.put("maintenance-add", new MaintenanceAction(controller, replicas).on(loop.events()));
    actions.put("scale", scaleAdvice);
    actions.put("demand", scaleAdvice::history);
    actions.put("demand-import", scaleAdvice::importRates);
    actions.put("autoscale-lease", new AutoscaleLease(System::nanoTime));
    actions.put("weight", weight);
    actions.putAll(
        new MoveActions(self, controller, loop.partition(), overrides, loop.thread(), parts.clock())
            .byName());
    actions.putAll(
        new LifecycleActions(self, replicas, controller, loop.thread(), overrides).byName());
    return actions;
  }
}
