package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.replication.protocol.Completeness;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.ReplicaMessage.CopySummary;
import io.starling.storage.entry.Version;
import org.jspecify.annotations.Nullable;

/** Opens, loads and drops the data of a {@link Replica}, and tracks whether it is in sync. */
final class LocalCopy {
  private final ReplicaState replica;
  private final ReplicaContext context;
  private final Runnable copyChanged;
  private @Nullable SegmentCopy copy;

  /** The epoch in which this process synchronised the copy with the primary; 0 if none. */
  private long equalEpoch;

  private boolean equalLearner;
  private int repairs;

  LocalCopy(ReplicaState replica, ReplicaContext context, Runnable copyChanged) {
    this.replica = replica;
    this.context = context;
    this.copyChanged = copyChanged;
  }

  @Nullable SegmentCopy get() {
    return copy;
  }

  /** Returns the copy, creating it if there is none. */
  SegmentCopy open() {
    if (copy == null) {
      copy = context.output().openCopy(replica.segment(), replica.marks().floor());
    }
    return copy;
  }

  void openIfMember() {
    if (copy == null && replica.isMember()) {
      open();
    }
  }

  /** Takes a learner's new copy, which a synchronisation has yet to complete. */
  SegmentCopy beginLoad(SegmentCopy loading) {
    copy = loading;
    replica.record().markLoading();
    return copy;
  }

  /** Resumes journalling: in a new epoch, writes to this copy may count towards a quorum. */
  void endLoad() {
    if (copy != null) {
      copy.endLoad();
    }
  }

  /**
   * Durably records that the copy matches the primary of the epoch. Bulk-loaded data is synced
   * first; if the copy or the epoch changes meanwhile, nothing is recorded and {@code then} does
   * not run.
   */
  void markEqual(long epoch, Runnable then) {
    equalEpoch = epoch;
    SegmentCopy own = replica.ownCopy();
    if (!own.needsStoring()) {
      recordEqual(epoch, then);
      return;
    }
    own.endLoad();
    int repairsBefore = repairs;
    context
        .output()
        .whenStored(
            replica.segment(),
            () -> {
              boolean current = copy == own && replica.configuration().epoch() == epoch;
              if (current && repairs == repairsBefore && !replica.damage().exists()) {
                own.stored();
                recordEqual(epoch, then);
              }
            });
  }

  private void recordEqual(long epoch, Runnable then) {
    boolean complete = replica.order().position() != null || !replica.order().isEnforced();
    replica.record().markEqual(epoch, replica.ownCopy().floor(), complete, then);
  }

  CopySummary summary() {
    CopyMarks marks = replica.marks();
    boolean damaged = replica.damage().exists();
    return new CopySummary(
        replica.segment(),
        replica.configuration().epoch(),
        marks.base(),
        marks.suspect() || damaged || UndoneFlush.isHalfDone(replica),
        copy == null ? Version.ZERO : copy.floor(),
        copy == null ? 0 : copy.root(),
        marks.lost(),
        marks.formerBase(),
        damaged || copy == null ? Completeness.PARTIAL : marks.completeness(),
        copy == null ? Version.ZERO : copy.highestVersion());
  }

  /** Whether admission would find no request of a run large. */
  boolean hasOnlySmallReplies() {
    return copy == null || copy.census().hasOnlySmallStrings();
  }

  boolean wasMadeEqualIn(long epoch) {
    return equalEpoch == epoch;
  }

  /** Sets whether this is a learner's copy that is in sync with the current primary. */
  void setEqualLearner(boolean equal) {
    equalLearner = equal;
  }

  boolean isEqualLearner() {
    return equalLearner && copy != null;
  }

  /** Replaces the copy with an empty one, as soon as there is disk space for it. */
  void replace() {
    drop();
    replica.damage().tryRun(this::open);
  }

  /** Restarts synchronisation after damaged entries were removed. */
  void repaired() {
    repairs++;
    replica.order().forgetPosition();
    equalEpoch = 0;
    copyChanged.run();
  }

  /**
   * Drops a non-member's copy. It stays for now if a snapshot reads it, if the record on disk still
   * calls this node a member, or if the disk is too full to record the drop.
   */
  void dropLearnerCopy() {
    if (copy != null && !copy.snapshots().any() && !replica.record().namesMember(context.self())) {
      drop();
      copyChanged.run();
      replica.record().markDropped();
    }
  }

  private void drop() {
    if (copy != null) {
      copy.snapshots().fail("the copy is damaged and was dropped");
    }
    context.output().dropCopy(replica.segment());
    copy = null;
    replica.order().forgetPosition();
    equalLearner = false;
    equalEpoch = 0;
    replica.damage().copyDropped();
  }
}
