package io.starling.node.control.balance;

import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.MoveFilter;
import io.starling.forecast.shed.Verdict;
import io.starling.gossip.status.LoadReport;
import io.starling.storage.id.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Keeps moves for load from delaying or undoing what has a higher {@link Priority}.
 *
 * @param copiesWait see {@link SurgeRelief#isBeginning}
 * @param relieves whether the moves are to end an overload, and not only to even out load
 */
record MoveConstraints(
    ProjectedCluster cluster,
    SegmentMemory memory,
    CapacityDecisions capacity,
    SpreadDecisions spreading,
    boolean copiesWait,
    boolean relieves)
    implements MoveFilter<NodeId> {
  private static final double BUSY = 0.8;
  private static final double CLEARLY_LESS = 0.2;

  @Override
  public @Nullable Verdict against(Move<NodeId> move) {
    if (cluster.isMoving(move.segment())) {
      return Verdict.ALREADY_MOVING;
    }
    // Its fill evens it out, and gives it roles only as it warms up.
    if (!relieves && spreading.isBeingFilled(move.to())) {
      return Verdict.TARGET_BUSY;
    }
    if (isAboutAsBusy(move.to())) {
      return Verdict.TARGET_TOO_BUSY;
    }
    return (copiesWait && move instanceof MoveCopy) || cluster.gathers(move)
        ? Verdict.DEFERRED
        : againstEffects(move);
  }

  @Override
  public double addedWriteMillis(Move<NodeId> move) {
    return spreading.near.addedWriteMillis(move, cluster);
  }

  /** The constraints of moves that only even out load. */
  MoveConstraints forBalance() {
    return new MoveConstraints(
        cluster, memory, capacity, spreading, copiesWait, /* relieves= */ false);
  }

  /**
   * Whether a target is near its limit, and this node is about as busy. Projections leave out
   * compilers and other passing work, and so find room among nodes that have none.
   */
  boolean isAboutAsBusy(NodeId target) {
    double own = usedCpu(cluster.input().self());
    return own > BUSY - CLEARLY_LESS && usedCpu(target) > Math.max(BUSY, own - CLEARLY_LESS);
  }

  private double usedCpu(NodeId node) {
    LoadReport report = cluster.report(node);
    return report.capacity().cpu() > 0 ? report.used().cpu() / report.capacity().cpu() : 0;
  }

  /** As {@link #against}, but whether or not the segment is already moving, or part of a surge. */
  @Nullable Verdict againstEffects(Move<NodeId> move) {

    if (cluster.loops().isSaturated(move.to(), move.segment())) {
      return Verdict.TARGET_TOO_BUSY;
    }
    if (move instanceof MoveCopy && memory.isIgnored(move.segment())) {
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
}
