package io.starling.node.replication;

import io.starling.antientropy.sync.SyncMode;
import io.starling.node.replication.protocol.Completeness;
import io.starling.node.replication.protocol.ReplicaMessage.CopySummary;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.util.Comparator;
import java.util.List;

/**
 * Which copies a new primary merges (docs/design/replication.md#epoch-recovery).
 *
 * @param ownBase with which its own copy counts, or {@link SyncMode.Merge#NOTHING}
 * @param sources to pull, the highest base first
 * @param duringMerge the state of its own copy until all are pulled
 * @param yieldsPrefix false if writes may be missing from the middle of the history
 */
record MergePlan(
    long ownBase, List<Source> sources, Completeness duringMerge, boolean yieldsPrefix) {
  /** A member, what it said of its copy, and the base with which that counts. */
  record Source(NodeId member, CopySummary summary, long base) {
    private Version position() {
      return CopyOrder.positionOf(Math.max(base, summary.formerBase()), summary.highest());
    }

    private boolean isRolledBackBehind(long epoch) {
      return summary.lost() && summary.formerBase() > 0 && summary.formerBase() <= epoch;
    }

    private boolean isComplete() {
      return summary.completeness() == Completeness.COMPLETE;
    }

    /** A complete copy with a write of an epoch agrees with its primary on all earlier ones. */
    private Source withImpliedBase() {
      return isComplete() ? new Source(member, summary, position().epoch()) : this;
    }
  }

  /**
   * Leaves out the copies that were rolled back, unless no other has come as far. They may hold
   * keys whose tombstones the others have purged.
   */
  static List<Source> withoutOutdated(List<Source> copies) {
    long reached =
        copies.stream()
            .map(Source::summary)
            .filter(each -> !each.lost())
            .mapToLong(each -> Math.max(each.base(), each.formerBase()))
            .max()
            .orElse(0);
    return copies.stream().filter(each -> !each.isRolledBackBehind(reached)).toList();
  }

  /** Merges all of these copies, as feature level 1 does. It has no collections to check. */
  static MergePlan unordered(NodeId self, List<Source> counted) {
    return of(self, counted, Completeness.COMPLETE, true);
  }

  /**
   * Each committed write is in one of a majority of non-suspect copies, whatever gaps they have.
   *
   * @param mayBeSnapshots whether no epoch was opened since the members restarted
   */
  static MergePlan ofMajority(NodeId self, List<Source> majority, boolean mayBeSnapshots) {
    List<Source> copies = ranked(self, majority);
    Source first = copies.getFirst();
    if (!first.isComplete()) {
      return of(self, copies, Completeness.PARTIAL, true);
    }
    return around(self, copies, mayBeSnapshots);
  }

  /**
   * Any of these copies may have lost its latest writes. If none is missing or partial, the most
   * advanced complete one holds all that the last primary had synced, and copies with fragments of
   * later writes are left out. Those behind it can only add entries that its disk has lost.
   *
   * @param allAnswered whether these are the copies of all members
   */
  static MergePlan ofSuspects(
      NodeId self, List<Source> all, boolean allAnswered, boolean mayBeSnapshots) {
    List<Source> copies = ranked(self, all);
    List<Source> fromComplete = copies.stream().dropWhile(each -> !each.isComplete()).toList();
    boolean accountedFor =
        allAnswered
            && copies.stream()
                .noneMatch(each -> each.summary().completeness() == Completeness.PARTIAL);
    return copies.getFirst().isComplete() || (accountedFor && !fromComplete.isEmpty())
        ? around(self, fromComplete, mayBeSnapshots)
        : of(self, copies, Completeness.PARTIAL, false);
  }

  /** The most advanced first; among equals a complete one, and then the own. */
  private static List<Source> ranked(NodeId self, List<Source> copies) {
    return copies.stream()
        .map(Source::withImpliedBase)
        .sorted(
            Comparator.comparing(Source::position)
                .thenComparing(Source::isComplete)
                .thenComparing(each -> each.member().equals(self))
                .reversed())
        .toList();
  }

  /**
   * The first copy is complete, and the others are behind it. If they are older snapshots, they may
   * hold keys whose tombstones it has purged, so they are merged only if it may lack entries.
   */
  private static MergePlan around(NodeId self, List<Source> copies, boolean mayBeSnapshots) {
    Source complete = copies.getFirst();
    return of(
        self,
        mayBeSnapshots && !complete.summary().isTorn() ? List.of(complete) : copies,
        complete.member().equals(self) ? Completeness.COMPLETE : Completeness.CATCHING_UP,
        true);
  }

  private static MergePlan of(
      NodeId self, List<Source> copies, Completeness duringMerge, boolean yieldsPrefix) {
    long ownBase =
        copies.stream()
            .filter(each -> each.member().equals(self))
            .mapToLong(Source::base)
            .findAny()
            .orElse(SyncMode.Merge.NOTHING);
    List<Source> others =
        copies.stream()
            .filter(each -> !each.member().equals(self))
            .sorted(Comparator.comparingLong(Source::base).reversed())
            .toList();
    return new MergePlan(ownBase, others, duringMerge, yieldsPrefix);
  }

  long highestBase() {
    return Math.max(ownBase, sources.isEmpty() ? 0 : sources.getFirst().base());
  }
}
