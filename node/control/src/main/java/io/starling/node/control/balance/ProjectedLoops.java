package io.starling.node.control.balance;

import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.LoopLoad;
import io.starling.node.load.LoadView;
import io.starling.node.load.SegmentUse;
import io.starling.storage.id.NodeId;
import java.util.List;

/** The event loops of a {@link ProjectedCluster}. Segment s runs on loop s modulo their number. */
record ProjectedLoops(BalancerState state, ProjectedCluster cluster) {
  /** A move that adds less of a loop's capacity does not fill it. */
  private static final double NEGLIGIBLE = 0.001;

  /** Whether one loop of a node can be full while the node is not. */
  static boolean hasSeparateLoops(LoadReport report) {
    return capacity(report) < report.capacity().cpu();
  }

  /** A node that reports no loops counts as one. */
  private static int count(LoadReport report) {
    return Math.max(1, report.loops().size());
  }

  private static double capacity(LoadReport report) {
    return LoopLoad.capacityCores(report.capacity().cpu(), count(report));
  }

  /** The cores that one loop of a node can get. */
  double capacity(NodeId node) {
    return capacity(cluster.report(node));
  }

  int loopOf(NodeId node, int segment) {
    return segment % count(cluster.report(node));
  }

  /** The CPU use of a loop after this node's moves. */
  double cores(NodeId node, int loop) {
    LoadReport report = cluster.report(node);
    double cores =
        report.loops().isEmpty()
            ? report.used().cpu()
            : report.loops().get(loop).busy() * capacity(report);
    for (PendingDecision move : cluster.moves()) {
      cores += change(move, node, loop);
    }
    for (UnreportedMoves.Completed move : cluster.completed()) {
      if (!move.isInOutlooks(cluster.reported.nowNanos)) {
        cores += change(move.decision(), node, loop);
      }
    }
    return Math.max(0, cores);
  }

  private double change(PendingDecision move, NodeId node, int loop) {
    if (loopOf(node, move.move().segment()) != loop) {
      return 0;
    }
    if (node.equals(state.self)) {
      return -move.correction().relieved().cpu();
    }
    return node.equals(move.target()) ? move.correction().borne().cpu() : 0;
  }

  /** The recent load that leaves with a role, or with a copy. */
  ResourceVector loadOf(int segment, boolean roleOnly) {
    SegmentUse use = cluster.segmentLoad(segment).recent();
    ResourceVector here = LoadView.vector(use.here(), 0);
    return roleOnly ? here.minus(LoadView.vector(use.asBackup(), 0)) : here;
  }

  /**
   * Whether the target's loop would be over the threshold. A node that is overloaded as a whole may
   * still share its excess with a less busy loop.
   */
  boolean fillsLoop(Move<NodeId> move) {
    if (!state.policy.balanceOn().counts(Resource.CPU)
        || !hasSeparateLoops(cluster.report(move.to()))) {
      return false;
    }
    double added =
        loadOf(move.segment(), move instanceof Move.PassRole).cpu() / capacity(move.to());
    double after = utilisation(move.to(), move.segment()) + added;
    return added > NEGLIGIBLE
        && after > state.policy.nodeThreshold()
        && (!state.isOverloaded(cluster.report(state.self))
            || after >= utilisation(state.self, move.segment()));
  }

  /** Of the loop that would lead a segment on a node; 0 if the node's own figure covers it. */
  double utilisationWithRole(NodeId node, int segment) {
    return state.policy.balanceOn().counts(Resource.CPU) && hasSeparateLoops(cluster.report(node))
        ? utilisation(node, segment) + loadOf(segment, /* roleOnly= */ true).cpu() / capacity(node)
        : 0;
  }

  private double utilisation(NodeId node, int segment) {
    return cores(node, loopOf(node, segment)) / capacity(node);
  }

  /** Whether requests already wait for the loop that would get a segment. */
  boolean isSaturated(NodeId node, int segment) {
    List<LoopLoad> loops = cluster.report(node).loops();
    return !loops.isEmpty() && loops.get(loopOf(node, segment)).latest().saturated();
  }
}
