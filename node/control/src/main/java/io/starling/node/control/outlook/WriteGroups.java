package io.starling.node.control.outlook;

/**
 * A primary sends the writes that came during a round trip as one group, so a backup's cost for
 * each write falls as the segment gets busy. Priced as at a low load, backups would seem to bear
 * most of a surge of writes, and all of its primaries would be gathered on the other nodes.
 */
final class WriteGroups {
  /** On busy nodes. */
  private static final double ROUND_TRIP_SECONDS = 2e-3;

  /** The part of a single write's cost that it still has in a large group. */
  private static final double ENTRY_SHARE = 0.4;

  private WriteGroups() {}

  /** A backup's cost for a write at a higher rate, as a share of that at the present rate. */
  static double costShare(double writesNow, double writesThen) {
    return Math.min(1, cost(writesThen) / cost(writesNow));
  }

  private static double cost(double writesPerSecond) {
    return ENTRY_SHARE
        + (1 - ENTRY_SHARE) / (1 + Math.max(0, writesPerSecond) * ROUND_TRIP_SECONDS);
  }
}
