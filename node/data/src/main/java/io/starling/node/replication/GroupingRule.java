package io.starling.node.replication;

import io.starling.node.keyspace.ChangeSet;
import io.starling.storage.keyspace.StoredKeys;

/**
 * Decides whether a write waits for the end of the turn although nothing is in flight. With
 * recipients, the small writes of a turn then share one append and one round trip. On a sole
 * member, commands on one paged value share their head and pages, and those on one hot key its
 * journal record.
 */
final class GroupingRule {
  /** A group with a large value may linger, which would only delay a sole member. */
  private static final int HOT_BYTES_MAX = 8 << 10;

  private final boolean soleMember;
  private long lastKeyHash;
  private long lastKeyAtNanos;

  GroupingRule(boolean soleMember) {
    this.soleMember = soleMember;
  }

  boolean gains(ChangeSet changes, long nowNanos) {
    return soleMember
        ? changes.mayHavePagedValues() || rewritesLastKey(changes, nowNanos)
        : isOneSmallValue(changes) && StoredKeys.isHead(changes.keyAt(0));
  }

  /** These changes were written without a group. */
  void written(ChangeSet changes, long nowNanos) {
    if (isOneSmallValue(changes)) {
      lastKeyHash = changes.keyAt(0).placementHash();
      lastKeyAtNanos = nowNanos;
    }
  }

  /** Requests that are taken together share one reading of the clock. */
  private boolean rewritesLastKey(ChangeSet changes, long nowNanos) {
    return lastKeyAtNanos == nowNanos
        && isOneSmallValue(changes)
        && changes.keyAt(0).placementHash() == lastKeyHash;
  }

  private static boolean isOneSmallValue(ChangeSet changes) {
    return changes.size() == 1
        && changes.bytes() <= HOT_BYTES_MAX
        && !changes.changeAt(0).isRemoval();
  }
}
