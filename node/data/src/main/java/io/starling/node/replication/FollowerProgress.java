package io.starling.node.replication;

import io.starling.node.quota.Shortage;
import io.starling.storage.id.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The primary's record of the replication state of one member or learner.
 *
 * <pre>
 * BEHIND  -> SYNCING: the follower is reachable and a sync was offered
 * SYNCING -> IN_SYNC: the follower durably recorded that it matches the primary
 * any     -> BEHIND:  a write to it was abandoned, or the sync failed
 * </pre>
 *
 * From SYNCING on, each write is retained until the follower has it, so an IN_SYNC follower has no
 * gaps.
 */
final class FollowerProgress {
  enum State {
    BEHIND,
    SYNCING,
    IN_SYNC
  }

  private final NodeId node;
  private final int slot;
  private final boolean learner;
  private final LossProbe lossProbe = new LossProbe();
  private State state = State.BEHIND;
  private @Nullable Shortage shortage;
  private long refusedSequence;
  private long barrierReached = -1;
  private boolean staged;
  private boolean heard;
  private boolean excluded;
  private int fallsBehind;
  private long followsSinceNanos;
  private long acknowledgedTo;
  private long acknowledgedAtNanos;
  private long deltasFrom;

  /**
   * @param slot bit of this recipient in the sets of holders; 0 is the primary itself
   */
  FollowerProgress(NodeId node, int slot, boolean learner) {
    this.node = node;
    this.slot = slot;
    this.learner = learner;
  }

  NodeId node() {
    return node;
  }

  int slot() {
    return slot;
  }

  boolean isLearner() {
    return learner;
  }

  State state() {
    return state;
  }

  boolean isInSync() {
    return state == State.IN_SYNC;
  }

  /** Whether writes are kept until this recipient has them. */
  boolean isTracked() {
    return state != State.BEHIND;
  }

  /** Its bit in a set of holders if it is tracked; otherwise 0. */
  long trackedBit() {
    return state == State.BEHIND ? 0 : 1L << slot;
  }

  /**
   * Whether writes go to it. Those of a member count in the majority whatever it lacks; a learner
   * that waits for its turn has no copy to put them into, and finds them in the one that it is
   * sent.
   */
  boolean takesWrites() {
    return learner ? isTracked() : !excluded;
  }

  /** Sends this member no writes until it is heard. Only before the first write of the epoch. */
  void exclude() {
    excluded = true;
  }

  void include() {
    excluded = false;
  }

  /** Whether it was sent no entry in this epoch, by a write or by a synchronisation. */
  boolean isExcluded() {
    return excluded;
  }

  void become(State next) {
    state = next;
    excluded &= next == State.BEHIND;
    if (next == State.IN_SYNC) {
      shortage = null;
    }
    if (next != State.IN_SYNC) {
      staged = false;
    }
    if (next == State.BEHIND) {
      barrierReached = -1;
    }
  }

  /** It is made equal from now on: it owes what is written from here on, the rest it is given. */
  void follow(long nowNanos) {
    followsSinceNanos = nowNanos;
    become(State.SYNCING);
  }

  long followsSinceNanos() {
    return followsSinceNanos;
  }

  /** It has said something in this epoch. */
  void hear() {
    heard = true;
    excluded = false;
  }

  /**
   * Whether it is known to know this epoch. A member has been gathered; a learner that does not
   * passes over what it is offered.
   */
  boolean knowsEpoch() {
    return heard || !learner;
  }

  /** Counts that it fell behind, and answers how often it has. */
  int countFallingBehind() {
    return ++fallsBehind;
  }

  /** Whether this learner has noted on disk that it may become a member. */
  boolean isStaged() {
    return staged;
  }

  /** It has noted so. */
  void noteStaged() {
    staged = true;
  }

  /** What it refused its last write for; null if it has taken one since. */
  @Nullable Shortage shortage() {
    return shortage;
  }

  /** It has said that it holds a write. */
  void acknowledged(long sequence, long nowNanos) {
    acknowledgedTo = Math.max(acknowledgedTo, sequence);
    acknowledgedAtNanos = nowNanos;
  }

  /**
   * Whether a write that was sent to it is behind others that it is still taking: it goes on
   * answering, and has not answered a later one. To send it again would only make it later.
   *
   * @param silentSinceNanos whoever has not answered since then has stopped
   */
  boolean isStillTaking(long sequence, long silentSinceNanos) {
    return sequence > acknowledgedTo
        && acknowledgedTo > 0
        && acknowledgedAtNanos - silentSinceNanos > 0;
  }

  /** Whether it should hold what the next write replaces. */
  boolean takesDeltas() {
    return state == State.IN_SYNC && acknowledgedTo >= deltasFrom;
  }

  /**
   * It lacks a base. Each delta of a busy key would arrive ahead of the write that it rests on, so
   * it gets whole writes until it has caught up with this sequence.
   */
  void lacksBaseUntil(long sequence) {
    deltasFrom = sequence;
  }

  /** How far it has read what it was sent. */
  LossProbe lossProbe() {
    return lossProbe;
  }

  /** It has no room for a write. */
  void refused(long sequence, Shortage forWantOf) {
    refusedSequence = Math.max(refusedSequence, sequence);
    shortage = forWantOf;
  }

  /**
   * It has taken a write.
   *
   * @param setsValue whether that took memory
   */
  void took(long sequence, boolean setsValue) {
    // A store can also refuse a system entry, after which no value would be admitted.
    if (setsValue
        || shortage == Shortage.DISK
        || (shortage == Shortage.STORE && sequence == refusedSequence)) {
      shortage = null;
    }
  }

  /** The highest sequence up to which it has everything synced to disk; -1 if not known. */
  long barrierReached() {
    return barrierReached;
  }

  void barrierReached(long sequence) {
    barrierReached = Math.max(barrierReached, sequence);
  }
}
