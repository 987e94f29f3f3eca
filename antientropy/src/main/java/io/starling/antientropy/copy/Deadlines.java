package io.starling.antientropy.copy;

import io.starling.antientropy.merkle.ScanOrder;
import io.starling.storage.entry.EntryHeader;
import java.util.Arrays;

/**
 * A lower bound on the expiry times in each leaf, so that expiry skips slices in which nothing is
 * due. Writes only lower a bound; a scan makes it exact again. Takes 8 KiB once a key has a TTL.
 */
final class Deadlines {
  /** A bound that is always due, so that a scan finds the true one. */
  static final long UNKNOWN = 1;

  private long[] earliestByRank = {};

  /** A lower bound of all leaves, so that they are searched only if one may be due. */
  private long earliest = Long.MAX_VALUE;

  void add(long keyHash, long expireAtMillis) {
    if (expireAtMillis == EntryHeader.NEVER) {
      return;
    }
    if (earliestByRank.length == 0) {
      earliestByRank = new long[ScanOrder.LEAF_COUNT];
      Arrays.fill(earliestByRank, Long.MAX_VALUE);
    }
    int rank = ScanOrder.rankOf(ScanOrder.leafOf(keyHash));
    earliestByRank[rank] = Math.min(earliestByRank[rank], expireAtMillis);
    earliest = Math.min(earliest, expireAtMillis);
  }

  /** Forgets the bounds of leaves whose entries are about to be added again. */
  void reset(int fromRank, int endRank) {
    if (earliestByRank.length > 0) {
      Arrays.fill(earliestByRank, fromRank, endRank, Long.MAX_VALUE);
    }
  }

  /** Makes leaves due whose scan has failed. */
  void forget(int fromRank, int endRank) {
    if (earliestByRank.length > 0) {
      Arrays.fill(earliestByRank, fromRank, endRank, UNKNOWN);
      earliest = Math.min(earliest, UNKNOWN);
    }
  }

  /** The first rank from this one on, wrapping around, that may hold an expired key; or -1. */
  int nextDue(int fromRank, long wallMillis) {
    if (earliest > wallMillis) {
      return -1;
    }
    long lowest = Long.MAX_VALUE;
    for (int i = 0; i < earliestByRank.length; i++) {
      int rank = (fromRank + i) % ScanOrder.LEAF_COUNT;
      if (earliestByRank[rank] <= wallMillis) {
        return rank;
      }
      lowest = Math.min(lowest, earliestByRank[rank]);
    }
    earliest = lowest;
    return -1;
  }
}
