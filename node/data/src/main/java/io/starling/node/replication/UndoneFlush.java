package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;

/**
 * Makes the undoing of a flush atomic (docs/design/replication.md#epoch-recovery).
 *
 * <p>Epoch recovery may find that a flush in some copy was never committed. That copy lowers its
 * floor, and lacks the flushed entries until all have been sent again. The next merge would take it
 * for a copy that never held them. It cannot be ignored as suspect either: if one other member were
 * lost, the segment would never open. So the floor is recorded on disk before it is lowered, and
 * restored if the epoch or the process ends before the copy is equal. The copy then has a flush of
 * unknown outcome, as before.
 */
final class UndoneFlush {
  private UndoneFlush() {}

  /** Records the floor of this copy; it may be lowered when {@code then} runs. */
  static void begin(ReplicaState replica, Runnable then) {
    replica.record().markUndoing(replica.ownCopy().floor(), () -> replica.damage().tryRun(then));
  }

  /** Whether the flush is undone, but the flushed entries may still be missing. */
  static boolean isHalfDone(ReplicaState replica) {
    SegmentCopy copy = replica.copy();
    return copy != null && replica.record().undone().isAfter(copy.floor());
  }

  /**
   * Restores the floor. Call it only between two roles, when nothing changes the copy. If the disk
   * is full, the copy stays half done.
   */
  static void rollBack(ReplicaState replica) {
    if (isHalfDone(replica)) {
      replica.damage().tryRun(() -> replica.ownCopy().replaceFloor(replica.record().undone()));
    }
  }
}
