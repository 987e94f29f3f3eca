package io.starling.node.control.balance;

import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.MoveFilter;
import io.starling.forecast.shed.Verdict;
import io.starling.storage.id.NodeId;
import org.jspecify.annotations.Nullable;

/** Keeps moves for load from delaying or undoing what has a higher {@link Priority}. */
record MoveConstraints(ProjectedCluster cluster, SegmentMemory memory, CapacityDecisions capacity)
    implements MoveFilter<NodeId> {
  @Override
  public @Nullable Verdict against(Move<NodeId> move) {
    if (cluster.isMoving(move.segment())) {
      return Verdict.ALREADY_MOVING;
    }
    return cluster.gathers(move) ? Verdict.DEFERRED : againstEffects(move);
  }

  /** As {@link #against}, but whether or not the segment is already moving, or part of a surge. */
  @Nullable Verdict againstEffects(Move<NodeId> move) {

    if (cluster.loops().isSaturated(move.to(), move.segment())) {
      return Verdict.TARGET_TOO_BUSY;
    }
    if (move instanceof MoveCopy && memory.isIgnored(move.segment())) {
      return Verdict.REQUEST_IGNORED;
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
