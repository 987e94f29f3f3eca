package io.starling.antientropy.copy;

import io.starling.antientropy.merkle.ScanOrder;
import io.starling.storage.entry.Key;
import java.util.Arrays;

/**
 * How many entries of some kind each leaf holds, so that a scan can skip the leaves without any.
 */
final class RankCounts {
  private static final int ROW = 32;
  private static final int[] UNUSED = new int[0];

  /**
   * Rows are allocated on first use, and dropped when they are found empty: a segment may have many
   * small spaces.
   */
  private final int[][] rows = new int[ScanOrder.LEAF_COUNT / ROW][];

  RankCounts() {
    Arrays.fill(rows, UNUSED);
  }

  void add(Key key, int change) {
    int rank = ScanOrder.rankOf(ScanOrder.leafOf(key.placementHash()));
    if (rows[rank / ROW].length == 0) {
      rows[rank / ROW] = new int[ROW];
    }
    rows[rank / ROW][rank % ROW] += change;
  }

  /** The first rank from this one on that has an entry; {@link ScanOrder#LEAF_COUNT} if none. */
  int next(int fromRank) {
    for (int row = fromRank / ROW; row < rows.length; row++) {
      int[] counts = rows[row];
      int from = Math.max(0, fromRank - row * ROW);
      for (int within = from; within < counts.length; within++) {
        if (counts[within] != 0) {
          return row * ROW + within;
        }
      }
      if (from == 0 && counts.length > 0) {
        rows[row] = UNUSED;
      }
    }
    return ScanOrder.LEAF_COUNT;
  }
}
