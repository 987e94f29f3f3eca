package io.starling.node.replication;

import io.starling.gossip.agreement.Accepted;
import io.starling.gossip.agreement.ChainState;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.Completeness;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.CopyMarks.Staged;
import io.starling.node.replication.protocol.ReplicaOutput;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one replica knows durably: its part of the chain, and the marks of its copy.
 *
 * <p>Both are written as one record, in order. A record carries the marks that were last written,
 * not those in force: a promise that is written between a mark and its sync must not take the mark
 * back.
 */
final class DurableRecord {
  private static final long NONE = 0;

  private final ReplicaOutput output;
  private ChainState chain;
  private CopyMarks marks;
  private CopyMarks writtenMarks;
  private long durableEpoch;
  private List<NodeId> durableMembers;

  /** What the disk says, and will go on saying, about gaps in the copy. */
  private Completeness durableCompleteness;

  /** Counts the records that call the copy complete again. */
  private long completions;

  /** Records of a dropped copy that are on their way to the disk. */
  private int unsyncedDrops;

  private @Nullable Configuration durablyAccepted;

  /**
   * @param onDisk the record as it is on disk
   */
  DurableRecord(ReplicaOutput output, SegmentRecord onDisk) {
    this.output = output;
    this.chain = onDisk.chain();
    this.marks = onDisk.marks();
    this.writtenMarks = onDisk.marks();
    this.durableCompleteness = marks.completeness();

    this.durableEpoch = chain.known().epoch();
    this.durableMembers = chain.known().members();
  }

  /** The marks in force. */
  CopyMarks marks() {
    return marks;
  }

  /** Whether it is on disk that this epoch is known. */
  boolean isDurable(long epoch) {
    return durableEpoch == epoch;
  }

  /**
   * Whether a crash cannot take this node back to an earlier epoch: that one is on disk, or that
   * this node has accepted it, so that it would come back wedged.
   */
  boolean isBound(Configuration known) {
    return isDurable(known.epoch()) || known.equals(durablyAccepted);
  }

  /** Whether a restart now could take a node for a member. */
  boolean namesMember(NodeId node) {
    return durableMembers.contains(node);
  }

  /** Writes what was learned and is not on disk at all. */
  void writeFirst(Runnable then) {
    durableEpoch = NONE;
    write(chain, then);
  }

  /**
   * Marks the copy if the configuration about to be written was forced, so that both reach the disk
   * in one record. A surviving member may lack acknowledged writes: being suspect makes the primary
   * merge all survivors. A node that was not a member has no complete copy.
   */
  void markIfForced(Configuration next, NodeId self) {
    Configuration previous = chain.known();
    if (next.wasForcedSince(previous.epoch()) && next.hasMember(self)) {
      writtenMarks = previous.hasMember(self) ? writtenMarks.asSuspect() : writtenMarks.asLost();
      if (!writtenMarks.isComplete()) {
        writtenMarks = writtenMarks.with(Completeness.PARTIAL);
      }
      marks = writtenMarks;
    }
  }

  /**
   * For a node without a copy. It becomes a member only if its disk is older than the move, whose
   * data it must not be taken to have.
   */
  void markIfJoining(Configuration next, NodeId self) {
    if (next.hasMember(self) && !chain.known().hasMember(self) && !writtenMarks.lost()) {
      writtenMarks = writtenMarks.asLost();
      marks = writtenMarks;
    }
  }

  void write(ChainState state, Runnable then) {
    chain = state;
    output.persistAgreement(
        new SegmentRecord(chain, writtenMarks),
        () -> {
          durableEpoch = state.known().epoch();
          durableMembers = state.known().members();
          Accepted accepted = state.accepted();
          durablyAccepted = accepted == null ? null : accepted.value();
          then.run();
        });
  }

  private void write(Runnable then) {
    output.persist(new SegmentRecord(chain, writtenMarks), then);
  }

  /**
   * The copy equals the primary of an epoch; in force once it is on disk, if the epoch lasts.
   *
   * @param complete false if it has got a gap since it was compared
   */
  void markEqual(long epoch, Version floor, boolean complete, Runnable then) {
    CopyMarks equal = writtenMarks.withFloor(floor).equalTo(epoch);
    writtenMarks = complete ? equal : equal.with(writtenMarks.completeness());
    if (complete) {
      noteComplete();
    }
    write(() -> {
      if (chain.known().epoch() == epoch && isStillWritten(equal)) {
        marks = writtenMarks;
        then.run();
      }
    });
  }

  /**
   * The copy may become that of a member in the next epoch; in force once it is on disk, if the
   * epoch lasts and the copy does.
   */
  void markStaged(long term, Runnable then) {
    long epoch = chain.known().epoch();
    CopyMarks staged = writtenMarks.stagedAs(new Staged(epoch + 1, term));
    writtenMarks = staged;

    write(() -> {
      if (chain.known().epoch() == epoch && isStillWritten(staged)) {
        marks = writtenMarks;
        then.run();
      }
    });
  }

  /** A gap since then takes back neither a base nor a staging. */
  private boolean isStillWritten(CopyMarks expected) {
    return writtenMarks.with(expected.completeness()).equals(expected);
  }

  private void noteComplete() {
    durableCompleteness = Completeness.COMPLETE;
    completions++;
  }

  /** Whether the disk claims no more of the copy than this. */
  boolean isDurablyAtMost(Completeness state) {
    return durableCompleteness.and(state) == durableCompleteness;
  }

  /** The copy is about to get gaps; in force at once. Before a merge, its journal is synced too. */
  void markIncomplete(Completeness state, Runnable then) {
    weaken(state);
    long before = completions;
    Runnable noted =
        () -> {
          if (completions == before) {
            durableCompleteness = durableCompleteness.and(state);
          }
          then.run();
        };
    if (state == Completeness.PARTIAL) {
      write(noted);
    } else {
      output.persistAgreement(new SegmentRecord(chain, writtenMarks), noted);
    }
  }

  /**
   * Whether the disk may hold the marks of a dropped copy, which a restart would apply to a new
   * one.
   */
  boolean describesDroppedCopy() {
    return unsyncedDrops > 0;
  }

  /** A new learner's copy needs no mark on disk, because a restart drops it. */
  void markLoading() {
    weaken(Completeness.CATCHING_UP);
    durableCompleteness = Completeness.CATCHING_UP;
  }

  private void weaken(Completeness state) {
    marks = marks.with(marks.completeness().and(state));
    writtenMarks = writtenMarks.with(writtenMarks.completeness().and(state));
  }

  /** The copy may lack what was acknowledged; in force at once. */
  void markSuspect(Runnable then) {
    marks = marks.asSuspect();
    writtenMarks = writtenMarks.asSuspect();
    write(then);
  }

  /** The copy is about to give up its floor; in force at once, and until it is marked equal. */
  void markUndoing(Version floor, Runnable then) {
    marks = marks.undoing(floor);
    writtenMarks = writtenMarks.undoing(floor);
    write(then);
  }

  /** The floor that was given up. None as soon as the disk may say that the copy became equal. */
  Version undone() {
    return writtenMarks.undone();
  }

  /** Damaged entries are to be forgotten; in force at once. */
  void markDamaged(Runnable then) {
    marks = marks.asDamaged();
    writtenMarks = writtenMarks.asDamaged();
    write(then);
  }

  /** The disk went back in time; in force at once, and stored with the next record. */
  void markRolledBack() {
    marks = marks.asRolledBack();
    writtenMarks = writtenMarks.asRolledBack();
  }

  /** The copy is to be replaced by an empty one; in force at once. */
  void markLost(Runnable then) {
    marks = CopyMarks.LOST;
    writtenMarks = marks;
    write(then);
  }

  /** There is no copy any more. A loss stays on record: the lost copy may have been proposed. */
  void markDropped() {
    reset(marks.lost());
  }

  /** The process has started without a copy. One that was staged may be a member's by now. */
  void markAbsent(boolean wasStaged) {
    if (wasStaged || marks.base() > 0) {
      reset(wasStaged || marks.lost());
    }
  }

  private void reset(boolean lost) {
    noteComplete();
    marks = lost ? CopyMarks.LOST : CopyMarks.EMPTY;
    writtenMarks = marks;
    unsyncedDrops++;
    write(() -> unsyncedDrops--);
  }
}
