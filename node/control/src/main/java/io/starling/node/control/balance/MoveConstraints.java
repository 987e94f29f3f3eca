package io.starling.node.control.balance;

import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.MoveFilter;
import io.starling.forecast.shed.Urgency;
import io.starling.forecast.shed.Verdict;
import io.starling.gossip.status.LoadReport;
import io.starling.storage.id.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The rest of the search's vetoes: those that need more of the cluster than its view has. They keep
 * moves for load from delaying or undoing what has a higher {@link Priority}.
 *
 * @param lasting whether the cause has lasted. It then counts more than a fill, or the even spread
 *     of a surge.
 */
record MoveConstraints(
    ProjectedCluster cluster,
    BalancerState state,
    CapacityDecisions capacity,
    SpreadDecisions spreading,
    Urgency urgency,
    boolean lasting)
    implements MoveFilter<NodeId> {
  /** A target is near its limit if it is this far over the threshold. */
  private static final double NEAR_LIMIT = 0.05;

  private static final double CLEARLY_LESS = 0.2;

  @Override
  public @Nullable Verdict against(Move<NodeId> move) {
    int segment = move.segment();
    boolean relieves = urgency != Urgency.SHED;
    if (cluster.isMoving(segment)
        && !((urgency.isRelief() || lasting) && cluster.isOnlyFilling(segment))) {
      return Verdict.ALREADY_MOVING;
    }
    // Its fill evens it out, and gives it roles only as it warms up.
    if (!relieves && spreading.isBeingFilled(move.to())) {
      return Verdict.TARGET_BUSY;
    }
    if (cluster.loops().isSaturated(move.to(), segment)
        || (!urgency.isRelief() && isAboutAsBusy(move.to()))) {
      return Verdict.TARGET_TOO_BUSY;
    }
    if (!lasting && cluster.gathers(move)) {
      return Verdict.DEFERRED;
    }
    if (move instanceof MoveCopy && state.memory.isIgnored(segment)) {
      return Verdict.REQUEST_IGNORED;
    }
    if (spreading.near.forbids(move, cluster, relieves)) {
      return Verdict.TARGET_FAR;
    }
    if (cluster.loops().fillsLoop(move)) {
      return Verdict.TARGET_LOOP_FULL;
    }
    if (capacity.isDelayedBy(move)) {
      return Verdict.SPACE_GOES_FIRST;
    }
    return capacity.fillsTarget(move, cluster) ? Verdict.TARGET_FILLS_FIRST : null;
  }

  @Override
  public double addedWriteMillis(Move<NodeId> move) {
    return spreading.near.addedWriteMillis(move, cluster);
  }

  /**
   * Whether a target is near its limit, and this node is about as busy. Estimates leave out
   * compilers and other passing work, and so find room among nodes that have none.
   */
  boolean isAboutAsBusy(NodeId target) {
    double busy = state.policy.nodeThreshold() + NEAR_LIMIT;
    double own = usedCpu(state.self);
    return own > busy - CLEARLY_LESS && usedCpu(target) > Math.max(busy, own - CLEARLY_LESS);
  }

  private double usedCpu(NodeId node) {
    LoadReport report = cluster.report(node);
    return report.capacity().cpu() > 0 ? report.used().cpu() / report.capacity().cpu() : 0;
  }
}
