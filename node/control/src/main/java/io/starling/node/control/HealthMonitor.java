package io.starling.node.control;

import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.risk.PastFailures;
import io.starling.forecast.risk.Severities;
import io.starling.gossip.status.Ailment;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Resources;
import io.starling.node.control.health.AilmentWatch;
import io.starling.node.control.health.DiskTrend;
import io.starling.node.control.health.Evacuation;
import io.starling.node.control.health.FailureWatch;
import io.starling.node.control.health.FarNodes;
import io.starling.node.control.health.LateBackups;
import io.starling.node.control.health.MajorityTime;
import io.starling.node.control.health.Symptoms;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.ping.PeerExperience;
import io.starling.node.ping.RecentValues;
import io.starling.node.ping.Vitals;
import io.starling.node.replication.protocol.AilingNodes;
import io.starling.node.replication.protocol.Now;
import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Makes this node yield its primary roles while it is slow or partly cut off, and marks it as
 * degraded while it is likely to fail, so that it is evacuated in time.
 */
final class HealthMonitor {
  private static final int SYNC_SAMPLES = 3;

  private final NodeId self;
  private final PlacementReconciler placement;
  private final ControllerOutput output;
  private final FailureWatch watch;
  private final AilmentWatch ailments = new AilmentWatch();
  private final DiskTrend disk = new DiskTrend();
  private final MajorityTime majority;
  private SortedMap<NodeId, Integer> distances = Collections.emptySortedMap();
  private final RecentValues syncMillis = new RecentValues(SYNC_SAMPLES);
  private long symptomSyncMillis;
  private FailureModel saved;
  private AilingNodes ailing = AilingNodes.NONE;
  private volatile HealthReport report = HealthReport.SOUND;
  private volatile List<NodeId> cutOff = List.of();

  HealthMonitor(
      ControllerSettings settings,
      FailureModel saved,
      PlacementReconciler placement,
      Function<NodeId, NodeLifecycle> lifecycles,
      ControllerOutput output) {
    this.self = settings.self();
    this.placement = placement;
    this.output = output;
    this.saved = saved;
    this.majority = new MajorityTime(self);
    this.watch = new FailureWatch(self, settings.spread().replicas(), saved, lifecycles);
  }

  void measure(ControllerInput input, LoadMonitor load, boolean receivesCopy, Now now) {
    OwnMachine machine = input.sampleMachine();
    syncMillis.add(machine.longestSyncMillis());
    disk.observe(machine.longestSyncMillis());
    Resources used = load.load().used();
    Vitals vitals =
        new Vitals((float) used.cpu(), (float) used.network(), Math.max(0, syncMillis.median()));
    PeerExperience peers = input.compareWithPeers(vitals);
    boolean saturated =
        input.statuses().stream()
            .anyMatch(each -> each.nodeId().equals(self) && each.report().load().isSaturated());
    majority.observe(
        input.configurations().all(), peers.distances(), saturated, load.load().loopLagMillis());
    distances = peers.distances();
    Ailment before = ailments.ailment();
    Symptoms symptoms =
        new Symptoms(
            self,
            vitals,
            saturated || machine.warmingUp(),
            receivesCopy || machine.checkpointing(),
            peers,
            input.statuses());
    ailments.observe(symptoms, now.monotonicNanos());
    if (ailments.ailment() != before) {
      output.ails(ailments.ailment());
    }
    symptomSyncMillis =
        symptoms.ailment() == Ailment.DISK ? vitals.syncMillis() : symptomSyncMillis;
    boolean diskFails =
        ailments.ailment() == Ailment.DISK
            && ailments.isSlow(now.monotonicNanos())
            && disk.isWorse(symptomSyncMillis);
    PastFailures past = input.pastFailures(now);
    for (NodeHealth sample : input.sampleHealth(load, now)) {
      Severities signs = Severities.of(sample, past);
      watch.observe(diskFails ? signs.slowerThanPeers() : signs);
    }
    cutOff = ailments.cutOff();
    report =
        new HealthReport(
            watch.own().risk(),
            watch.own().signs(),
            ailments.ailment(),
            peers.silent(),
            peers.clock().offsetMillis(),
            peers.clock().isDisputed(),
            majority.millis(),
            lateBackups(input));
  }

  private List<NodeId> lateBackups(ControllerInput input) {
    return Stream.concat(
            LateBackups.among(input.takeAcknowledgementTimes(), distances).stream(),
            LateBackups.lagging(input.segments(), input.statuses()))
        .distinct()
        .toList();
  }

  HealthReport report() {
    return report;
  }

  List<NodeId> cutOff() {
    return cutOff;
  }

  /** Compares the risks of all nodes, and starts or ends the evacuation of this one. */
  void forecast(List<NodeStatus> statuses, boolean paused, Now now) {
    placement.guard().failingDisks(failingDisks(statuses));
    boolean degraded =
        watch
            .evacuee(statuses, placement.awaitedBy(self), now.wallMillis() / 1000)
            .filter(self::equals)
            .isPresent();
    if (watch.model() != saved) {
      saved = watch.model();
      output.save(saved);
    }
    NodeLifecycle current = placement.own();
    NodeLifecycle next = next(current, degraded, paused);
    if (next == NodeLifecycle.STAYS && ailments.ailment() != Ailment.NONE) {
      next = NodeLifecycle.YIELDS;
    }
    if (next != current) {
      placement.leave(next);
      if (next == NodeLifecycle.AILS || current == NodeLifecycle.AILS) {
        output.degraded(
            next == NodeLifecycle.AILS, degraded && paused ? "moves are paused" : watch.signs());
      }
    }
    SortedSet<NodeId> far = FarNodes.among(statuses);
    placement.avoidAsPrimaries(far);
    tellDataPlane(statuses, far, now);
  }

  private SortedSet<NodeId> failingDisks(List<NodeStatus> statuses) {
    TreeSet<NodeId> nodes = new TreeSet<>();
    for (NodeStatus status : statuses) {
      if (Evacuation.hasFailingDisk(healthOf(status))) {
        nodes.add(status.nodeId());
      }
    }
    return nodes;
  }

  private HealthReport healthOf(NodeStatus status) {
    return status.nodeId().equals(self) ? report : status.report().health();
  }

  private void tellDataPlane(List<NodeStatus> statuses, SortedSet<NodeId> far, Now now) {
    TreeSet<NodeId> nodes = new TreeSet<>();
    for (NodeStatus status : statuses) {
      if (healthOf(status).ailment() != Ailment.NONE) {
        nodes.add(status.nodeId());
      }
    }
    AilingNodes next =
        new AilingNodes(nodes, ailments.abdicates(now.monotonicNanos()), far, distances);
    if (!next.equals(ailing)) {
      ailing = next;
      output.setAiling(next);
    }
  }

  /** An operator's drain, shutdown or pause takes precedence over the prediction. */
  static NodeLifecycle next(NodeLifecycle current, boolean degraded, boolean paused) {
    if (current != NodeLifecycle.STAYS && !current.isForHealth()) {
      return current;
    }
    return degraded && !paused ? NodeLifecycle.AILS : NodeLifecycle.STAYS;
  }
}
