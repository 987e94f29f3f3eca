package io.starling.node.replication;

/** The state of a segment that has lost all its copies, on its primary. For the replica's loop. */
public final class TotalLoss {
  private TotalLoss() {}

  /** Whether this replica is the primary and keeps the segment closed because no copy is left. */
  public static boolean isPending(Replica replica) {
    return replica.role() instanceof EpochRecovery opening && opening.awaitsAcceptance();
  }

  /**
   * Lets the segment open at the next tick with whatever its members hold. Applies to the pending
   * loss only, never to a later one.
   *
   * @return false if no loss is pending
   */
  public static boolean accept(Replica replica) {
    return replica.role() instanceof EpochRecovery opening && opening.acceptTotalLoss();
  }
}
