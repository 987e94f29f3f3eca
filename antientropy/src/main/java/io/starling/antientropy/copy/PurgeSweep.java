package io.starling.antientropy.copy;

import io.starling.antientropy.merkle.ScanOrder;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Version;

/**
 * Removes purged tombstones one slice at a time. The cursor is a leaf rank, which stays valid when
 * the store is resized. It wraps around, so frequent purges cannot starve the last slices.
 */
final class PurgeSweep {
  private final TrackedStore entries;
  private Version through = Version.ZERO;
  private int rank;
  private int ranksLeft;

  PurgeSweep(TrackedStore entries) {
    this.entries = entries;
  }

  /** Schedules the removal of all tombstones at or below a version. */
  void start(Version bound) {
    if (!isRunning() || bound.isAfter(through)) {
      through = bound;
      ranksLeft = entries.census().tombstoneCount() > 0 ? ScanOrder.LEAF_COUNT : 0;
    }
  }

  void cancel() {
    ranksLeft = 0;
    forgetFinished();
  }

  /** A synchronisation can bring tombstones back from copies that missed the purge. They stay. */
  void forgetFinished() {
    if (!isRunning()) {
      through = Version.ZERO;
    }
  }

  boolean isRunning() {
    return ranksLeft > 0;
  }

  /** Whether this entry is a tombstone that awaits removal. */
  boolean covers(EntryHeader header) {
    return isRunning() && isPurged(header);
  }

  /** Whether the last sweep, running or finished, applies to this entry. */
  boolean isPurged(EntryHeader header) {
    return header.isTombstone() && !header.version().isAfter(through);
  }

  /** Sweeps the next slice that has tombstones, and returns the {@link ScanCost}. */
  long step() {
    long cost = 0;
    while (isRunning() && cost == 0) {
      int end = entries.runEnd(rank);
      if (entries.census().hasTombstone(rank, end)) {
        cost = entries.removeWhere(rank, this::covers);
      }
      ranksLeft -= end - rank;
      rank = end % ScanOrder.LEAF_COUNT;
    }
    return cost;
  }
}
