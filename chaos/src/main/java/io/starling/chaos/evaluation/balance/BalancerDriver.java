package io.starling.chaos.evaluation.balance;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.Reserve;
import io.starling.node.control.balance.Balancer;
import io.starling.node.control.balance.BalancerInput;
import io.starling.node.control.migration.MigrationMessage;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationMessage.ShedWanted;
import io.starling.node.control.migration.MigrationMessage.TakeBack;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.load.SegmentLoad;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Connects the server's {@link Balancer} to a simulated node. It makes no decision itself. */
final class BalancerDriver {
  /** After a move the balancer needs a report every second for this long to evaluate it. */
  private static final int EVALUATION_SECONDS = 25;

  final ModelNode node;
  final Balancer balancer;
  private final Cluster cluster;
  private final StaleGossipModel gossip;
  private final Traffic traffic;
  private final TreeMap<Integer, MigrationRequest> structural = new TreeMap<>();
  private final TreeMap<Integer, List<NodeId>> inSync = new TreeMap<>();
  private final TreeSet<Integer> required = new TreeSet<>();
  private TreeMap<NodeId, Long> roundTripNanos = new TreeMap<>();
  private @Nullable NodeReport report;
  private int evaluatesUntilSecond;

  BalancerDriver(
      ModelNode node,
      Balancer balancer,
      Cluster cluster,
      StaleGossipModel gossip,
      Traffic traffic) {
    this.node = node;
    this.balancer = balancer;
    this.cluster = cluster;
    this.gossip = gossip;
    this.traffic = traffic;
    balancer.outlook().setHasShed(node.hasShed);
    node.held.forEach(segment -> track(segment.configuration));
  }

  boolean isEvaluating(int second) {
    return second < evaluatesUntilSecond;
  }

  /** Gossips the node's report, which is rebuilt only if its inputs may have changed. */
  void publish(Conduct conduct, int second) {
    Reserve reserve = traffic.reserve(node.id);
    MovesReport moves = traffic.report(node.id);
    if (report == null || second % conduct.loadStepSeconds() == 0) {
      List<SegmentLoad> loads = new ArrayList<>(node.held.size());
      node.held.forEach(segment -> loads.add(segment.loadOn(node.id, 1)));
      balancer
          .outlook()
          .update(
              node.capacity,
              loads,
              segment -> cluster.segments().get(segment).forecast,
              nanos(second));
    }
    if (report == null
        || second % conduct.loadStepSeconds() == 0
        || !reserve.equals(report.reserve())
        || !moves.equals(report.moves())) {
      NodeReport next =
          node.report(balancer.report(), reserve, moves, traffic.copyCores(node.id, second));
      // Every node reads every report, so fewer instances mean far fewer cache misses.
      if (report == null || !next.equals(report)) {
        report = next;
      }
    }
    node.hasShed = report.load().outlook().hasShed();
    gossip.publish(node, report, second);
  }

  /** Draws the gossip delays for a decision that may then run on any thread. */
  Runnable prepareDecision(int second) {
    BalancerInput input = input(second);
    return () -> balancer.decide(input, structural, nanos(second), millis(second));
  }

  /** Starts the moves that the balancer wants, and cancels the others. */
  void requestMoves() {
    if (balancer.hasPendingMoves() || !required.isEmpty() || traffic.hasMovesFrom(node.id)) {
      traffic.request(node, balancer.wanted(structural));
    }
  }

  void receive(NodeId from, MigrationMessage message, int second) {
    switch (message) {
      case Moved moved -> balancer.moved(moved, millis(second));
      case ShedWanted request ->
          balancer.asked(from, request, input(second), nanos(second), millis(second));
      case TakeBack rollback ->
          balancer.takeBack(rollback, input(second), nanos(second), millis(second));
      default ->
          throw new IllegalArgumentException("unexpected message from a balancer: " + message);
    }
    requestMoves();
  }

  void happened(MoveEvent event, int second) {
    balancer.happened(event, nanos(second), millis(second));
  }

  void adopted(Configuration former, Configuration next, int second) {
    track(next);
    balancer.adopted(former, next, nanos(second), millis(second));
    if (former.primary().equals(node.id)) {
      evaluatesUntilSecond = second + EVALUATION_SECONDS;
    }
  }

  /** Requires a placement until the next configuration of the segment. */
  void require(int segment, MigrationRequest request) {
    structural.put(segment, request);
    required.add(segment);
    requestMoves();
  }

  private void track(Configuration known) {
    int segment = known.segment();
    report = null;
    required.remove(segment);
    structural.remove(segment);
    inSync.remove(segment);
    if (known.hasMember(node.id)) {
      structural.put(
          segment,
          new MigrationRequest(
              new Placement<>(known.primary(), known.members()),
              MoveKind.FILL,
              cluster.segments().get(segment).bytes));
    }
    if (known.primary().equals(node.id)) {
      List<NodeId> backups = known.othersThan(node.id);
      inSync.put(segment, backups);
      roundTripNanos = new TreeMap<>(roundTripNanos);
      backups.forEach(
          backup -> roundTripNanos.put(backup, node.roundTripNanos(cluster.node(backup))));
    }
  }

  private BalancerInput input(int second) {
    return new BalancerInput(
        node.id,
        cluster.peers(),
        gossip.seenBy(node.index, cluster.peers(), second),
        node.measured(gossip.status(node.index, second).report().load(), roundTripNanos),
        cluster.configurations(),
        inSync,
        /* memoryCounts= */ true,
        traffic.receivers(node.id));
  }

  private static long nanos(int second) {
    return second * 1_000_000_000L;
  }

  private static long millis(int second) {
    return second * 1000L;
  }
}
