package io.starling.node.control;

/**
 * What a node sees of its machine in one second.
 *
 * @param longestSyncMillis of the syncs that have ended in it, or still run
 * @param checkpointing whether it writes its stores to the disk
 * @param warmingUp whether it spends processor time on a rehearsal
 */
public record OwnMachine(long longestSyncMillis, boolean checkpointing, boolean warmingUp) {
  public static final OwnMachine QUIET = new OwnMachine(0, false, false);

  /** Rounds up, since 0 means that there was no sync. */
  public static long millisOf(long syncNanos) {
    return Math.ceilDiv(syncNanos, 1_000_000);
  }
}
