package io.starling.node.replication;

import com.google.protobuf.ByteString;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.keyspace.TransactionRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A write on its way to its recipients. */
final class PendingWrite {
  private final Write write;
  private final long sequence;
  private final long bytes;
  private final long logPosition;
  private final List<Waiter> awaitingCommit = new ArrayList<>(1);
  private List<Waiter> awaitingAll = List.of();
  private List<Waiter> throttled = List.of();
  private List<Waiter> awaitingReaders = List.of();
  private @Nullable Version after;
  private @Nullable ByteString delta;
  private long holders;
  private long counted;
  private boolean committed;
  private long sentAtNanos;
  private final long createdAtNanos;
  private final int writes;
  private final boolean requiresSync;

  PendingWrite(Write write, int writes, long bytes, long logPosition, long nowNanos) {
    this.writes = writes;
    this.write = write;
    this.sequence = write.version().sequence();
    this.requiresSync = TransactionRecord.requiresSync(write);
    this.bytes = bytes;
    this.logPosition = logPosition;
    this.createdAtNanos = nowNanos;
    this.sentAtNanos = nowNanos;
  }

  Write write() {
    return write;
  }

  /** Its predecessor, if that must be named; see {@code Append}. */
  @Nullable Version after() {
    return after;
  }

  void follows(Version predecessor) {
    after = predecessor;
  }

  /** Its delta, if that is kept for resends. */
  @Nullable ByteString delta() {
    return delta;
  }

  void keepDelta(@Nullable ByteString encoded) {
    delta = encoded;
  }

  long sequence() {
    return sequence;
  }

  /** How many commands it stands for. */
  int writes() {
    return writes;
  }

  /** Where the journal holds it. */
  long logPosition() {
    return logPosition;
  }

  long bytes() {
    return bytes;
  }

  /** Whether members hold it only once it is on their disks, whatever the durability setting. */
  boolean requiresSync() {
    return requiresSync;
  }

  boolean isCommitted() {
    return committed;
  }

  long createdAtNanos() {
    return createdAtNanos;
  }

  long sentAtNanos() {
    return sentAtNanos;
  }

  void sentAgain(long nowNanos) {
    sentAtNanos = nowNanos;
  }

  boolean isHeldBy(int slot) {
    return (holders & (1L << slot)) != 0;
  }

  /** Whether everybody in a set of slots holds it. */
  boolean isHeldByAll(long slots) {
    return (holders & slots) == slots;
  }

  /**
   * Notes a holder.
   *
   * @param counts whether it is a member whose copy is not suspect
   */
  void held(int slot, boolean counts) {
    holders |= 1L << slot;
    if (counts) {
      counted |= 1L << slot;
    }
  }

  boolean isHeldByMajority(int majority) {
    // After a power loss everywhere, only what the primary had synced is sure to survive.
    return Long.bitCount(counted) >= majority
        && (!requiresSync || isHeldBy(ProgressTracker.SELF_SLOT));
  }

  /** Those of these slots that lack it. */
  long missing(long slots) {
    return slots & ~holders;
  }

  /** Holds a reply at level {@code one} back for the holders of read leases. */
  void awaitReaders(Waiter waiter) {
    waiter.expect();
    awaitingReaders = Waiter.append(awaitingReaders, waiter);
  }

  boolean awaitsReaders() {
    return !awaitingReaders.isEmpty();
  }

  void reachedReaders() {
    if (!awaitingReaders.isEmpty()) {
      List<Waiter> all = awaitingReaders;
      awaitingReaders = List.of();
      all.forEach(Waiter::committed);
    }
  }

  /** Whether it is committed, nobody waits for it, and these slots hold it. */
  boolean isDone(long slots) {
    return committed && awaitingAll.isEmpty() && (holders & slots) == slots;
  }

  void awaitCommit(Waiter waiter) {
    waiter.expect();
    awaitingCommit.add(waiter);
  }

  void awaitAll(Waiter waiter) {
    waiter.expect();
    awaitingAll = Waiter.append(awaitingAll, waiter);
  }

  /** Holds a reply back to slow its client down to the pace of the slowest replica. */
  void throttle(Waiter waiter) {
    waiter.expect();
    throttled = Waiter.append(throttled, waiter);
  }

  /** All replicas have it, or were waited for long enough. */
  void endThrottle() {
    if (!throttled.isEmpty()) {
      List<Waiter> all = throttled;
      throttled = List.of();
      all.forEach(Waiter::committed);
    }
  }

  void commit() {
    committed = true;
    awaitingCommit.forEach(Waiter::committed);
    awaitingCommit.clear();
  }

  void tellIfHeldByAll(long memberSlots) {
    if (!awaitingAll.isEmpty() && isHeldByAll(memberSlots)) {
      List<Waiter> all = awaitingAll;
      awaitingAll = List.of();
      all.forEach(Waiter::committed);
    }
  }

  void abandon(String reason) {
    endThrottle();
    awaitingCommit.forEach(waiter -> waiter.abandon(reason));
    awaitingCommit.clear();
    awaitingReaders.forEach(waiter -> waiter.abandon(reason));
    awaitingReaders = List.of();
    abandonAll(reason);
  }

  void abandonAll(String reason) {
    List<Waiter> all = awaitingAll;
    awaitingAll = List.of();
    all.forEach(waiter -> waiter.abandon(reason));
  }
}
