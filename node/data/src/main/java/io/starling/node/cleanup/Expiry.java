package io.starling.node.cleanup;

import io.starling.antientropy.copy.LeafVisitor;
import io.starling.antientropy.copy.ScanCost;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.keyspace.CommandView;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.FieldDeadlines;
import io.starling.storage.entry.Key;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Removes the expired keys and hash fields of one primary. A slice is a random sample of its
 * segment, so the yield of one scan sets the pause before the next: none while much has expired, up
 * to the sweep interval while little has.
 */
final class Expiry {
  /** A scan whose removals cost less than this, about eight small keys, earns the full pause. */
  private static final long LOW_YIELD_COST = 48;

  /** If the writer takes no more removals, the pause is the sweep interval divided by this. */
  private static final int RETRY_DIVISOR = 50;

  /** The same if the hashes with expired fields are locked or being written. */
  private static final int LOCKED_DIVISOR = 10;

  private static final int HASHES_MAX = 256;

  private final RemovalWriter writer;
  private final long intervalNanos;
  private int nextRank;
  private long dueAtNanos;

  Expiry(RemovalWriter writer, Duration sweepInterval, long nowNanos) {
    this.writer = writer;
    this.intervalNanos = sweepInterval.toNanos();
    this.dueAtNanos = nowNanos;
  }

  long dueAtNanos() {
    return dueAtNanos;
  }

  boolean isDue(long nowNanos) {
    return writer.copy().census().hasDeadlines() && nowNanos - dueAtNanos >= 0;
  }

  /** Scans at most one slice and makes at most two writes. Returns the {@link ScanCost}. */
  long step(long nowNanos, long wallMillis) {
    SegmentCopy copy = writer.copy();
    dueAtNanos = nowNanos + intervalNanos;
    Scan scan = new Scan(wallMillis);
    int rank = copy.nextExpiredRank(nextRank, wallMillis);
    if (rank < 0) {
      return scan.cost;
    }
    copy.scanForExpiry(rank, scan);
    Removal expired = scan.expired;
    nextRank = expired.isFull() ? rank : copy.runEnd(rank) % ScanOrder.LEAF_COUNT;
    if (!expired.isEmpty() && !expired.write(writer, Removal.Cause.EXPIRY)) {
      dueAtNanos = nowNanos + intervalNanos / RETRY_DIVISOR;
    } else if (expired.isFull() || expired.cost() >= scan.cost) {
      dueAtNanos = nowNanos;
    } else {
      // Caches wait for the removals, so then all slices get their turn within the interval.
      int slices = writer.isTracked() ? ScanOrder.LEAF_COUNT / copy.runEnd(0) : 1;
      dueAtNanos = nowNanos + intervalNanos / slices / (1 + expired.cost() / LOW_YIELD_COST);
    }
    return scan.cost
        + expired.cost()
        + (scan.hashes.isEmpty() ? 0 : expireFields(scan.hashes, nowNanos));
  }

  /** A hash with more to remove stays due, and a later step comes back to it. */
  private long expireFields(List<Key> hashes, long nowNanos) {
    CommandView view = writer.removalView();
    view.maintenance().expireFields(hashes.stream().filter(key -> !writer.isQueued(key)).toList());
    long cost = view.workUnits();
    boolean written = writer.writeRemovals(view, 0, 0);
    long pauseNanos = intervalNanos / (written ? 1 + cost / LOW_YIELD_COST : LOCKED_DIVISOR);
    dueAtNanos = nowNanos + Math.min(pauseNanos, dueAtNanos - nowNanos);
    return cost;
  }

  private final class Scan implements LeafVisitor {
    private final Removal expired = new Removal();
    private final List<Key> hashes = new ArrayList<>();
    private final long wallMillis;
    private long cost = ScanCost.SLICE;

    Scan(long wallMillis) {
      this.wallMillis = wallMillis;
    }

    @Override
    public void visit(int leaf, Key key, EntryHeader header, Supplier<byte[]> value) {
      cost += ScanCost.ofVisit(key);
      if (!expired.isFull()
          && !header.isTombstone()
          && !header.isVisibleAt(wallMillis)
          && !writer.isQueued(key)) {
        expired.add(key, header, value);
      } else if (header.hasExpiringFields()
          && hashes.size() < HASHES_MAX
          && FieldDeadlines.of(value.get()).firstMillis() <= wallMillis) {
        hashes.add(key);
      }
    }
  }
}
