package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;

/**
 * Makes the undoing of a flush all or nothing (docs/design/replication.md#epoch-recovery).
 *
 * <p>An opening may find that a flush in some copy was never committed. That copy lowers its floor,
 * and lacks what was flushed until all of it has come again: in the next merge it would pass for
 * one that never held it. Nor may it count for nothing, as a suspect one: with one other member
 * lost the segment would never open. So the floor is noted on disk before it is given up, and laid
 * again if the epoch or the process ends before the copy is equal. The copy is then one with a
 * flush of unknown outcome, as before.
 */
final class UndoneFlush {
  private UndoneFlush() {}

  /** Notes the floor of the own copy; it may be lowered when {@code then} runs. */
  static void begin(ReplicaState replica, Runnable then) {
    replica.record().markUndoing(replica.ownCopy().floor(), () -> replica.damage().tryRun(then));
  }

  /** Whether the copy has neither the flush nor, for certain, what was flushed. */
  static boolean isHalfDone(ReplicaState replica) {
    SegmentCopy copy = replica.copy();
    return copy != null && replica.record().undone().isAfter(copy.floor());
  }

  /**
   * Lays the floor again; only between two roles, when nothing changes the copy. If the disk has no
   * room for that it stays half done.
   */
  static void rollBack(ReplicaState replica) {
    if (isHalfDone(replica)) {
      replica.damage().tryRun(() -> replica.ownCopy().replaceFloor(replica.record().undone()));
    }
  }
}
