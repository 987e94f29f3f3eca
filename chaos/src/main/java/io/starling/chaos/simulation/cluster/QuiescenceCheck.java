package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.node.replication.Replica;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.node.shard.Shard;
import java.util.Iterator;
import java.util.List;

/** Finds missed wake-ups: a quiescent replica has no work, and its snapshot is current (I24). */
final class QuiescenceCheck {
  private QuiescenceCheck() {}

  /** Call it right after a tick, which wakes the replicas whose timers are due. */
  static void run(Shard shard) {
    Iterator<SegmentSnapshot> snapshots = shard.snapshots().iterator();
    for (Replica replica : shard.replicas()) {
      SegmentSnapshot cached = snapshots.next();
      // A primary whose lease has lapsed is woken by the next heartbeat.
      boolean lapsed =
          cached.serving() && !replica.isServing() && replica.isOpen() && !replica.isWedged();
      if (shard.isQuiescent(replica.segment())
          && !lapsed
          && (replica.hasWork() || !state(cached).equals(state(SegmentSnapshot.of(replica))))) {
        throw new InvariantViolatedException(
            Invariant.I24,
            replica.segment(),
            "quiescent as "
                + cached
                + ", but now "
                + SegmentSnapshot.of(replica)
                + (replica.hasWork() ? " with work" : ""));
      }
    }
  }

  /** Without the size, which the write buffer corrects later if it replaced a damaged entry. */
  private static List<Object> state(SegmentSnapshot of) {
    return List.of(
        of.configuration(),
        of.needed(),
        of.verified(),
        of.open(),
        of.wedged(),
        of.keys(),
        of.expiring(),
        of.equalMembers(),
        of.learners());
  }
}
