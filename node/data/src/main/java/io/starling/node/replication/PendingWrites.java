package io.starling.node.replication;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.record.EncodedEntries;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The writes of one open epoch that are not yet committed, or not yet held by every recipient that
 * is kept in sync. In order of sequence, followed by the {@link WriteQueue}.
 */
final class PendingWrites {
  private static final int UNINDEXED_ENTRIES_MAX = 8;

  private final int majority;
  private final long memberSlots;
  private final ReplicationBacklog backlog;
  private final WriteQueue queue = new WriteQueue();
  private final PendingRing inOrder = new PendingRing();
  private final Map<Key, PendingWrite> uncommittedByKey = new LinkedHashMap<>();

  /** The latest write while its keys are not in that map: most commit before anybody asks. */
  private @Nullable PendingWrite unindexed;

  private @Nullable PendingWrite uncommittedFloor;

  /** Of the holders of read leases, without whom nothing commits. */
  private long readerSlots;

  private int uncommitted;
  private int size;
  private long bytes;

  /**
   * @param majority how many members must hold a write before it is committed
   * @param memberSlots of all of them
   */
  PendingWrites(int majority, long memberSlots, ReplicationBacklog backlog) {
    this.backlog = backlog;
    this.majority = majority;
    this.memberSlots = memberSlots;
  }

  void add(PendingWrite pending) {
    inOrder.addLast(pending);
    backlog.add(pending);
    size += pending.writes();
    bytes += pending.bytes();
    uncommitted++;
    indexLatest();
    // One that commits ahead of an earlier write must have replaced that one's keys.
    unindexed = pending;
    if (uncommitted > 1) {
      indexLatest();
    }
  }

  private void indexLatest() {
    PendingWrite pending = unindexed;
    if (pending == null) {
      return;
    }
    unindexed = null;
    // Not a switch, which is linked at its first use: that would discard the compiled write path.
    if (pending.write() instanceof Write.Put put) {
      for (KeyedEntry entry : put.entries()) {
        uncommittedByKey.put(entry.key(), pending);
      }
    } else if (pending.write() instanceof Write.Floor) {
      uncommittedFloor = pending;
    }
  }

  /**
   * The latest uncommitted write that a reader of this key must wait for; null if there is none.
   */
  @Nullable PendingWrite uncommitted(Key key) {
    if (uncommitted == 0) {
      return null;
    }
    PendingWrite only = unindexed;
    if (only != null
        && only.write() instanceof Write.Put put
        && put.entries().size() <= UNINDEXED_ENTRIES_MAX) {
      return EncodedEntries.hasKey(put.entries(), key) ? only : null;
    }
    indexLatest();
    PendingWrite write = uncommittedByKey.get(key);
    PendingWrite floor = uncommittedFloor;
    return write == null || (floor != null && floor.sequence() > write.sequence()) ? floor : write;
  }

  /** Whether a write of this key is queued or in flight. */
  boolean isUncommitted(Key key) {
    return uncommitted(key) != null || queue.groupOf(key) != null;
  }

  /**
   * Whether the map of databases in the copy may be outdated or uncommitted.
   *
   * @param stored whether that has an entry. Otherwise only a floor can have changed it, which
   *     covers every key
   */
  boolean mayChangeDatabases(boolean stored) {
    return queue.changesDatabases() || (stored && uncommitted(StoredKeys.DATABASES) != null);
  }

  /** Whether so little is pending that no write would be delayed or refused for it. */
  boolean isLight(ReplicaSettings settings) {
    int groups = queue.groupCount();
    if (groups != 1) {
      return groups == 0 && (size == 0 || areFew(size, bytes, settings));
    }
    WriteGroup only = queue.first();
    return areFew(size + only.size(), bytes + only.bytes(), settings);
  }

  private static boolean areFew(int writes, long bytes, ReplicaSettings settings) {
    return writes < settings.pendingWritesMax() / 2 && bytes < settings.pendingBytesMax() / 4;
  }

  /** Holds a reply back until the latest write of this key, if there is one, has committed. */
  void awaitCommit(Key key, Waiter waiter) {
    WriteGroup group = queue.groupOf(key);
    PendingWrite write = uncommitted(key);
    if (group != null) {
      group.awaitCommit(waiter);
    } else if (write != null) {
      write.awaitCommit(waiter);
    }
  }

  /** Waits for every write that is queued or in flight. Such waiters are answered in order. */
  void awaitLatest(Waiter waiter) {
    if (!queue.isEmpty()) {
      queue.last().awaitCommit(waiter);
    } else if (hasInFlight()) {
      awaitAllUncommitted(waiter);
    }
  }

  WriteQueue queue() {
    return queue;
  }

  /** The write of this sequence; null if it is not pending. */
  @Nullable PendingWrite find(long sequence) {
    return inOrder.find(sequence);
  }

  /** Lets a reader of the whole segment wait for every uncommitted write. */
  void awaitAllUncommitted(Waiter waiter) {
    queue.awaitAll(waiter);
    for (PendingWrite pending : inOrder) {
      if (!pending.isCommitted()) {
        pending.awaitCommit(waiter);
      }
    }
  }

  /**
   * A node holds a write.
   *
   * @param counts whether it counts in the majority
   * @return the write, if it is still pending
   */
  @Nullable PendingWrite held(long sequence, int slot, boolean counts) {
    PendingWrite pending = find(sequence);
    if (pending != null) {
      held(pending, slot, counts);
    }
    return pending;
  }

  /** The same for a pending write; returns whether that commits it. */
  boolean held(PendingWrite pending, int slot, boolean counts) {
    pending.held(slot, counts);
    boolean commits = commitIfHeld(pending);
    pending.tellIfHeldByAll(memberSlots);
    return commits;
  }

  private boolean commitIfHeld(PendingWrite pending) {
    if (!pending.isHeldByAll(readerSlots)) {
      return false;
    }
    pending.reachedReaders();
    boolean commits = !pending.isCommitted() && pending.isHeldByMajority(majority);
    if (commits) {
      committed(pending);
    }
    return commits;
  }

  /** The only write in flight, if the acknowledgement of this member would commit it. */
  @Nullable PendingWrite awaitingOnly(int slot) {
    PendingWrite write = uncommitted == 1 && readerSlots == 0 ? oldestUncommitted() : null;
    return write != null
            && !write.requiresSync()
            && !write.isHeldBy(slot)
            && write.isHeldByMajority(majority - 1)
        ? write
        : null;
  }

  /** Sets the slots that hold read leases, and commits what has waited only for others. */
  void awaitReaders(long slots) {
    readerSlots = slots;
    List<PendingWrite> all = new ArrayList<>(inOrder.size());
    inOrder.forEach(all::add);
    all.forEach(this::commitIfHeld);
  }

  /** Holds a reply back until the holders of read leases have a write that was just sent. */
  void awaitReaders(PendingWrite sent, Waiter waiter) {
    if (readerSlots != 0) {
      sent.awaitReaders(waiter);
    }
  }

  /** The oldest uncommitted write, if a reply to it needs nobody but holders of read leases. */
  @Nullable PendingWrite awaitingReadersOnly() {
    PendingWrite oldest = oldestUncommitted();
    return oldest != null && (oldest.awaitsReaders() || oldest.isHeldByMajority(majority))
        ? oldest
        : null;
  }

  /** The age of the oldest write that a recipient lacks; 0 if it has all. */
  long owedNanos(int slot, long nowNanos) {
    for (PendingWrite pending : inOrder) {
      if (!pending.isHeldBy(slot)) {
        return nowNanos - pending.createdAtNanos();
      }
    }
    return 0;
  }

  /** A node holds every write up to a sequence. */
  void heldThrough(long sequence, int slot, boolean counts) {
    for (PendingWrite pending : inOrder) {
      if (pending.sequence() <= sequence) {
        held(pending.sequence(), slot, counts);
      }
    }
  }

  private void committed(PendingWrite pending) {
    uncommitted--;
    if (unindexed == pending) {
      unindexed = null;
    } else if (pending.write() instanceof Write.Put put) {
      for (KeyedEntry entry : put.entries()) {
        uncommittedByKey.remove(entry.key(), pending);
      }
    }
    if (uncommittedFloor == pending) {
      uncommittedFloor = null;
    }
    pending.commit();
  }

  /** Lets go of what is committed and held by every one of these slots. */
  void release(long slotsToWaitFor) {
    for (PendingWrite oldest = inOrder.first(); oldest != null; oldest = inOrder.first()) {
      if (!oldest.isDone(slotsToWaitFor)) {
        return;
      }
      inOrder.removeFirst();
      backlog.remove(oldest);
      size -= oldest.writes();
      bytes -= oldest.bytes();
      oldest.endThrottle();
    }
  }

  /** Whether the oldest write is kept for nobody but learners. */
  boolean isKeptForLearners(long trackedSlots) {
    PendingWrite oldest = inOrder.first();
    return oldest != null
        && oldest.isCommitted()
        && oldest.isHeldByAll(trackedSlots & memberSlots)
        && !oldest.isHeldByAll(trackedSlots);
  }

  /** Ends the throttling of all writes that are older than this. */
  void endThrottles(long beforeNanos) {
    List<PendingWrite> old = new ArrayList<>();
    for (PendingWrite pending : inOrder) {
      if (pending.createdAtNanos() - beforeNanos > 0) {
        break;
      }
      old.add(pending);
    }
    old.forEach(PendingWrite::endThrottle);
  }

  /** The oldest write that is not committed; null if all are. */
  @Nullable PendingWrite oldestUncommitted() {
    if (uncommitted == 0) {
      return null;
    }
    for (PendingWrite pending : inOrder) {
      if (!pending.isCommitted()) {
        return pending;
      }
    }
    return null;
  }

  /** Whether a committed write that was made between these times has not reached a recipient. */
  boolean isOwed(int slot, long sinceNanos, long beforeNanos) {
    for (PendingWrite pending : inOrder) {
      if (pending.createdAtNanos() - beforeNanos > 0) {
        return false;
      }
      boolean concerns = pending.createdAtNanos() - sinceNanos >= 0;
      if (concerns && pending.isCommitted() && !pending.isHeldBy(slot)) {
        return true;
      }
    }
    return false;
  }

  /** Whether so many committed writes are kept because a recipient lacks the first of them. */
  boolean isHeldUpBy(int slot, int count) {
    int kept = 0;
    for (PendingWrite pending : inOrder) {
      if (pending.isCommitted() && (kept > 0 || !pending.isHeldBy(slot))) {
        kept += pending.writes();
        if (kept >= count) {
          return true;
        }
      }
    }
    return false;
  }

  /** How many writes a recipient has yet to acknowledge. */
  int owed(int slot) {
    int count = 0;
    for (PendingWrite pending : inOrder) {
      count += pending.isHeldBy(slot) ? 0 : 1;
    }
    return count;
  }

  /** Tells those who wait for a commit that it will not come soon; it may come later. */
  void abandonWaitersForCommit(String reason) {
    for (PendingWrite pending : inOrder) {
      if (!pending.isCommitted()) {
        pending.abandon(reason);
      }
    }
  }

  /** Tells those who wait for every member that not every member will answer. */
  void abandonWaitersForAll(String reason) {
    inOrder.forEach(pending -> pending.abandonAll(reason));
  }

  /** The entries of the uncommitted batch with this version; empty if there is none. */
  List<KeyedEntry> uncommittedBatch(Version version) {
    PendingWrite pending = find(version.sequence());
    return pending != null
            && !pending.isCommitted()
            && pending.write() instanceof Write.Put put
            && put.version().equals(version)
            && put.entries().size() > 1
        ? put.entries()
        : List.of();
  }

  /** Shows all, oldest first. */
  void forEach(Consumer<PendingWrite> visitor) {
    inOrder.forEach(visitor);
  }

  /**
   * The last sequence that every recipient in sync holds, with all before it.
   *
   * @param lastSequence that was given
   */
  long heldByAllThrough(long lastSequence) {
    PendingWrite oldest = inOrder.first();
    return oldest == null ? lastSequence : oldest.sequence() - 1;
  }

  boolean isEmpty() {
    return inOrder.size() == 0;
  }

  /** Whether a write is queued or in flight. */
  boolean hasUncommitted() {
    return uncommitted > 0 || !queue.isEmpty();
  }

  /** Whether a write was sent and has not committed. */
  boolean hasInFlight() {
    return uncommitted > 0;
  }

  /** How many commands are pending, queued ones included: so many replies may wait for them. */
  int size() {
    return size + queue.size();
  }

  long bytes() {
    return bytes + queue.bytes();
  }

  /** Gives every held reply its answer: the epoch is over. */
  void abandon(String reason) {
    queue.fail(Reply.failure(ErrorCode.TRYAGAIN, reason));
    inOrder.forEach(backlog::remove);
    List<PendingWrite> all = new ArrayList<>(inOrder.size());
    inOrder.forEach(all::add);
    inOrder.clear();
    uncommittedByKey.clear();
    unindexed = null;
    uncommitted = 0;
    size = 0;
    all.forEach(pending -> pending.abandon(reason));
  }
}
