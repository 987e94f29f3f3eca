package io.starling.node.cleanup;

/**
 * What {@link TombstonePurge} needs from the replication of one epoch. A <i>barrier</i> is a
 * sequence number; a copy has reached it when all writes up to it are on its disk.
 */
public interface PurgeProtocol {
  /** Whether this primary's copy is undamaged, and a majority has this epoch as its base. */
  boolean majorityHasCurrentBase();

  /**
   * Whether every copy that must answer a barrier is in sync. A learner that is behind need not
   * answer: it is synchronised before it can become a member.
   *
   * @param skipExcluded whether to ignore the members that were sent nothing in this epoch
   */
  boolean areCopiesInSync(boolean skipExcluded);

  /** Returns the highest barrier that all copies can reach now, and syncs the local journal. */
  long newBarrier();

  /** Sends a barrier to the copies that are in sync. */
  void sendBarrier(long sequence);

  /** Whether the primary and all copies that are in sync have reached a barrier. */
  boolean isBarrierReached(long sequence);

  /**
   * Replicates a purge of the tombstones up to a sequence number of this epoch. With 0, those of
   * older epochs are purged.
   *
   * @return false if the disk is full
   */
  boolean purgeThrough(long sequence);

  /** Sends no writes to unreachable replicas until they are heard again, if a majority remains. */
  void excludeUnreachable();

  /** Whether a member is unreachable and not yet excluded. */
  boolean hasUnreachableMember();

  /** False if a new epoch would abort a synchronisation or discard the copy of a newcomer. */
  boolean mayRenewEpoch();

  /** Hands the segment over to the same primary in a new epoch. */
  void renewEpoch();
}
