package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.scrub.ScrubFinding;
import io.starling.antientropy.scrub.ScrubFinding.DamagedLeaf;
import io.starling.antientropy.scrub.ScrubFinding.DamagedValue;
import io.starling.antientropy.scrub.Scrubber;
import io.starling.node.replication.protocol.AuditSettings;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Rereads the copies of a loop, one after the other and a slice at a time, to find damage before a
 * client or another member meets it.
 */
final class Scrub {
  private final long intervalNanos;
  private @Nullable ReplicaState current;
  private @Nullable SegmentCopy copy;
  private @Nullable Scrubber scrubber;
  private long dueAtNanos;

  Scrub(AuditSettings settings, long nowNanos) {
    this.intervalNanos = settings.scrubInterval().toNanos();
    this.dueAtNanos = nowNanos + intervalNanos;
  }

  /**
   * Takes a step if one is due.
   *
   * @param replicas all replicas of the loop, in segment order
   */
  void tick(Collection<Replica> replicas, long nowNanos) {
    if (nowNanos - dueAtNanos < 0) {
      return;
    }
    dueAtNanos = nowNanos + intervalNanos;
    ReplicaState replica = current;
    Scrubber present = scrubber;
    if (replica == null || present == null || replica.copy() != copy || present.isAtStart()) {
      begin(next(replicas, replica == null ? -1 : replica.segment()));
    }
    step();
  }

  private void begin(Optional<ReplicaState> next) {
    next.ifPresent(replica -> {
      SegmentCopy own = replica.ownCopy();
      current = replica;
      copy = own;
      scrubber = new Scrubber(own);
    });
  }

  /** The next replica that has a copy, wrapping around. */
  private static Optional<ReplicaState> next(Collection<Replica> replicas, int after) {
    return replicas.stream()
        .filter(replica -> replica.segment() > after && replica.copy() != null)
        .findFirst()
        .or(() -> replicas.stream().filter(replica -> replica.copy() != null).findFirst())
        .map(Replica::state);
  }

  private void step() {
    ReplicaState replica = current;
    Scrubber present = scrubber;
    if (replica != null && present != null && replica.copy() == copy) {
      replica
          .damage()
          .tryRun(() -> present.step().forEach(finding -> report(finding, replica.damage())));
    }
  }

  private static void report(ScrubFinding finding, CopyDamage damage) {
    switch (finding) {
      case DamagedValue value -> damage.found(value.key());
      case DamagedLeaf leaf -> damage.foundLeaf(leaf.leaf());
    }
  }
}
