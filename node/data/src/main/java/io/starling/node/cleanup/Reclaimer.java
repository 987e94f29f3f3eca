package io.starling.node.cleanup;

import io.starling.antientropy.copy.Census;
import io.starling.antientropy.copy.ScanCost;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.keyspace.CommandView;
import io.starling.storage.keyspace.StoredKeys;
import java.util.OptionalLong;

/**
 * Frees the pages of removed values and the heads of flushed databases on a serving primary. What
 * is left to do follows from the entries alone, so a failover loses no progress.
 */
final class Reclaimer {
  private final RemovalWriter writer;

  /** Moves on while the removals of earlier slices are still queued. */
  private int nextRank;

  Reclaimer(RemovalWriter writer) {
    this.writer = writer;
  }

  void run(CleanupBudget budget, long nowNanos) {
    boolean progress = true;
    while (progress
        && writer.copy().census().hasGarbage()
        && budget.admits(writer.segment(), nowNanos)) {
      boolean freed = freePages(budget);
      progress = sweepSlice(budget) || freed;
    }
  }

  private boolean freePages(CleanupBudget budget) {
    CommandView view = writer.removalView();
    budget.spend(view.maintenance().freePages());
    return writer.writeRemovals(view, 0, 0);
  }

  private boolean sweepSlice(CleanupBudget budget) {
    SegmentCopy copy = writer.copy();
    Census census = copy.census();
    OptionalLong space = census.retiredSpace();
    if (space.isEmpty()) {
      return false;
    }
    int rank = census.nextRank(space.getAsLong(), nextRank);
    if (rank == ScanOrder.LEAF_COUNT) {
      rank = census.nextRank(space.getAsLong(), 0);
    }
    Removal removal = new Removal();
    copy.scanLeaves(
        rank - rank % copy.runEnd(0),
        copy.runEnd(rank),
        (leaf, key, header, value) -> {
          budget.spend(ScanCost.ofVisit(key));
          if (header.isHead()
              && !removal.isFull()
              && census.databases().isRetired(StoredKeys.spaceOf(key))
              && !writer.isQueued(key)) {
            removal.add(key, header, value);
          }
        });
    budget.spend(ScanCost.SLICE + removal.cost());
    nextRank = removal.isFull() ? rank : copy.runEnd(rank);
    return removal.write(writer, Removal.Cause.FLUSH);
  }
}
