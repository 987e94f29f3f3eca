package io.starling.node.replication;

import io.starling.antientropy.copy.LeafVisitor;
import io.starling.antientropy.copy.ScanCost;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import java.util.function.Supplier;

/**
 * Removes the expired keys of one primary. A slice is a random sample of its segment, so the yield
 * of one scan sets the pause before the next: none while much has expired, up to the sweep interval
 * while little has.
 */
final class Expiry {
  /** A scan whose removals cost less than this, about eight small keys, earns the full pause. */
  private static final long LOW_YIELD_COST = 48;

  /** Of the sweep interval: the pause when the write stream takes no more removals. */
  private static final int RETRY_DIVISOR = 50;

  private final Replica replica;
  private final ReplicaContext context;
  private final WriteStream stream;
  private int nextRank;
  private long dueAtNanos;

  Expiry(Replica replica, ReplicaContext context, WriteStream stream) {
    this.replica = replica;
    this.context = context;
    this.stream = stream;
    this.dueAtNanos = context.nanos();
  }

  long dueAtNanos() {
    return dueAtNanos;
  }

  boolean isDue() {
    return replica.ownCopy().expiringCount() > 0 && context.nanos() - dueAtNanos >= 0;
  }

  /** Scans at most one slice and makes at most one write. Returns the {@link ScanCost}. */
  long step() {
    SegmentCopy copy = replica.ownCopy();
    long interval = context.settings().sweepInterval().toNanos();
    dueAtNanos = context.nanos() + interval;
    Scan scan = new Scan(context.now().wallMillis());
    int rank = copy.nextExpiredRank(nextRank, scan.wallMillis);
    if (rank < 0) {
      return scan.cost;
    }
    copy.scanForExpiry(rank, scan);
    Removal expired = scan.expired;
    nextRank = expired.isFull() ? rank : copy.runEnd(rank) % ScanOrder.LEAF_COUNT;
    if (!expired.isEmpty()
        && !stream.remove(expired.keys(), expired.freedBytes(), Removal.Cause.EXPIRY)) {
      dueAtNanos = context.nanos() + interval / RETRY_DIVISOR;
    } else if (expired.isFull() || expired.cost() >= scan.cost) {
      dueAtNanos = context.nanos();
    } else {
      dueAtNanos = context.nanos() + interval / (1 + expired.cost() / LOW_YIELD_COST);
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
          && !stream.isQueued(key)) {
        expired.add(key, header, value);
      }
    }
  }
}
