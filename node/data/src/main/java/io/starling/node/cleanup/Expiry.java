package io.starling.node.cleanup;

import io.starling.antientropy.copy.LeafVisitor;
import io.starling.antientropy.copy.ScanCost;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Removes the expired keys of one primary. A slice is a random sample of its segment, so the yield
 * of one scan sets the pause before the next: none while much has expired, up to the sweep interval
 * while little has.
 */
final class Expiry {
  /** A scan whose removals cost less than this, about eight small keys, earns the full pause. */
  private static final long LOW_YIELD_COST = 48;

  /** If the writer takes no more removals, the pause is the sweep interval divided by this. */
  private static final int RETRY_DIVISOR = 50;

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
    return writer.copy().expiringCount() > 0 && nowNanos - dueAtNanos >= 0;
  }

  /** Scans at most one slice and makes at most one write. Returns the {@link ScanCost}. */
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
      dueAtNanos = nowNanos + intervalNanos / (1 + expired.cost() / LOW_YIELD_COST);
    }
    return scan.cost + expired.cost();
  }

  private final class Scan implements LeafVisitor {
    private final Removal expired = new Removal();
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
      }
    }
  }
}
