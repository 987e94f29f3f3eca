package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.replication.protocol.Completeness;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.storage.entry.Version;
import io.starling.storage.id.FeatureLevel;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the place of a copy in its segment's history (docs/design/replication.md#complete-copies).
 * A complete copy changes only by the next write. Any other change needs a durable mark first.
 */
final class CopyOrder {
  private final ReplicaState replica;

  /** The copy is the state after this version; null if it is incomplete, or that is not known. */
  private @Nullable Version position;

  // Its parts, if it is known. Reading them from the version costs each write a cache miss.
  private long epoch;
  private long sequence;

  CopyOrder(ReplicaState replica) {
    this.replica = replica;
  }

  /**
   * The position of a complete copy. A purge that was not noted can make it too low, which is safe.
   */
  static Version positionOf(long base, Version highest) {
    return highest.epoch() >= base ? highest : new Version(base, 0);
  }

  boolean isEnforced() {
    return replica.configuration().featureLevel() >= FeatureLevel.DATA_TYPES;
  }

  /** Whether the copy may not be read, or be the only source of another. */
  boolean isIncomplete() {
    return !replica.marks().isComplete() && isEnforced();
  }

  @Nullable Version position() {
    return position;
  }

  /** Resumes from the copy that an earlier process left. */
  void resume() {
    SegmentCopy copy = replica.copy();
    if (copy != null && replica.marks().isComplete()) {
      reached(positionOf(replica.marks().base(), copy.highestVersion()));
    }
  }

  /** The copy equals its primary's state after this version, or a later one that it had reached. */
  void reached(Version version) {
    // There is a position only where order is enforced, and levels never fall.
    if (position == null ? isEnforced() : version.isAfter(epoch, sequence)) {
      position = version;
      epoch = version.epoch();
      sequence = version.sequence();
    }
  }

  /** A write that this {@link #admits} was applied. */
  void applied(Version version) {
    if (position != null) {
      reached(version);
    }
  }

  void forgetPosition() {
    position = null;
  }

  boolean admits(Append append) {
    if (position == null) {
      return allowsGaps(Completeness.CATCHING_UP);
    }
    if (append.after() == null) {
      return epoch == append.epoch() && append.write().version().sequence() <= sequence + 1;
    }
    Version predecessor = append.predecessor();
    return (epoch == append.epoch() || epoch == predecessor.epoch())
        && !predecessor.isAfter(epoch, sequence);
  }

  boolean allowsGaps(Completeness state) {
    return !isEnforced() || (position == null && replica.record().isDurablyAtMost(state));
  }

  /**
   * Marks the copy. {@code then} must ask {@link #allowsGaps}: it may be complete again by then.
   */
  void allowGaps(Completeness state, Runnable then) {
    position = null;
    replica.record().markIncomplete(state, () -> replica.damage().tryRun(then));
  }
}
