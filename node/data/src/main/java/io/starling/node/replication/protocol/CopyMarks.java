package io.starling.node.replication.protocol;

import io.starling.storage.entry.Version;

/**
 * What a node durably knows of its own copy of a segment.
 *
 * @param base the last epoch in which the copy was made equal to an opened primary; 0 if never
 *     (docs/design/replication.md#epoch-recovery)
 * @param suspect whether data that this node acknowledged may be missing: the copy then counts in
 *     no majority until it was made equal to an open primary
 *     (docs/design/storage-format.md#suspect-copies)
 * @param floor of the copy: everything at or below it is gone
 * @param staged the epoch as whose member the copy is about to be proposed, and the term in which
 *     its primary wants it
 * @param undone the floor that the copy has given up on its way to being equal ({@link
 *     io.starling.node.replication.UndoneFlush}); {@link Version#ZERO} if none
 * @param lost whether the files of the copy were lost and it has not been refilled since; a lost
 *     copy is also suspect
 * @param formerBase the base that the copy had when it was found damaged, rolled back or torn;
 *     otherwise 0
 * @param completeness whether it equals a prefix of the history; independent of {@code suspect}
 */
public record CopyMarks(
    long base,
    boolean suspect,
    Version floor,
    Staged staged,
    Version undone,
    boolean lost,
    long formerBase,
    Completeness completeness) {
  /**
   * That a copy outside of the configuration may become part of it (docs/design/migration.md).
   *
   * @param epoch that would make it a member; 0: none
   * @param term of the primary of the epoch before
   */
  public record Staged(long epoch, long term) {
    /** Not staged. */
    public static final Staged NEVER = new Staged(0, 0);
  }

  /** A copy that holds nothing yet. */
  public static final CopyMarks EMPTY =
      new CopyMarks(
          0, false, Version.ZERO, Staged.NEVER, Version.ZERO, false, 0, Completeness.COMPLETE);

  /** A copy whose files are gone. */
  public static final CopyMarks LOST = EMPTY.asLost();

  public CopyMarks asLost() {
    return new CopyMarks(base, true, floor, staged, undone, true, 0, Completeness.PARTIAL);
  }

  /**
   * The same copy after its disk went back in time. It is lost, and its former base tells a merge
   * that it may hold keys which were deleted since.
   */
  public CopyMarks asRolledBack() {
    long former = Math.max(1, Math.max(base, formerBase));
    return new CopyMarks(0, true, floor, staged, undone, true, former, Completeness.PARTIAL);
  }

  /**
   * The same copy after a power loss has torn some entries. The journal has most likely restored
   * them, so it keeps its base, which no other copy with a former base does.
   */
  public CopyMarks asTorn() {
    long former = Math.max(base, formerBase);
    return new CopyMarks(base, true, floor, staged, undone, lost, former, completeness);
  }

  public CopyMarks equalTo(long epoch) {
    return new CopyMarks(
        epoch, false, floor, staged, Version.ZERO, false, 0, Completeness.COMPLETE);
  }

  public CopyMarks withFloor(Version higher) {
    return new CopyMarks(base, suspect, higher, staged, undone, lost, formerBase, completeness);
  }

  public CopyMarks stagedAs(Staged now) {
    return new CopyMarks(base, suspect, floor, now, undone, lost, formerBase, completeness);
  }

  public CopyMarks undoing(Version flush) {
    return new CopyMarks(
        base,
        suspect,
        floor,
        staged,
        flush.isAfter(undone) ? flush : undone,
        lost,
        formerBase,
        completeness);
  }

  /** Whether the copy may become that of a member in this epoch. */
  public boolean isStagedFor(long epoch) {
    return staged.epoch() == epoch;
  }

  /** The term in which it was staged for an epoch; 0 if it was not. */
  public long stagedTerm(long epoch) {
    return isStagedFor(epoch) ? staged.term() : 0;
  }

  /** The same copy after something happened that may have lost acknowledged data. */
  public CopyMarks asSuspect() {
    return new CopyMarks(base, true, floor, staged, undone, lost, formerBase, completeness);
  }

  /**
   * The same copy without some entries that were damaged. It is of no base any more: what it has
   * forgotten others may still hold, though they were not equal to the last primary yet.
   */
  public CopyMarks asDamaged() {
    return new CopyMarks(
        0, true, floor, staged, undone, lost, Math.max(base, formerBase), Completeness.PARTIAL);
  }

  /** The same copy after a start found entries or journal records missing. */
  public CopyMarks asMissingEntries() {
    return asSuspect().with(Completeness.PARTIAL);
  }

  public CopyMarks with(Completeness changed) {
    return new CopyMarks(base, suspect, floor, staged, undone, lost, formerBase, changed);
  }

  public boolean isComplete() {
    return completeness == Completeness.COMPLETE;
  }
}
