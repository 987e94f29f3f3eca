package io.starling.node.replication;

import com.google.protobuf.ByteString;
import io.starling.antientropy.copy.Census;
import io.starling.antientropy.copy.OutcomeUnknownException;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.cleanup.RemovalWriter;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.ChangeSet;
import io.starling.node.keyspace.CommandView;
import io.starling.node.observers.KeyObservers;
import io.starling.node.quota.LoopQuota;
import io.starling.node.quota.Shortage;
import io.starling.node.replication.WriteGroup.Writer;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.storage.entry.Compression;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.keyspace.TransactionRecord;
import io.starling.storage.record.EncodedEntries;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.StoreFailedException;
import io.starling.storage.segment.StoreFullException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Orders the writes of one primary, with one write in flight (docs/design/replication.md#writes). A
 * write is applied and sent only when the one before it has committed, so whatever survives a
 * failover is a prefix of the primary's history. Changes made meanwhile collect in the {@link
 * WriteQueue} and go out as one write.
 *
 * <p>Two kinds of write depend on nothing uncommitted and skip the queue: a purge, and the removal
 * of unrelated keys while the write in flight is {@linkplain #isBlocked blocked}. Such a removal is
 * flagged, and if it is a batch, no other follows until it has committed. So the entries alone tell
 * which two batches may be uncommitted, and a synchronisation keeps those whole.
 */
final class WriteStream implements RemovalWriter {
  /** Expiry and eviction pause while this many groups are queued. */
  private static final int GROUPS_FOR_REMOVALS_MAX = 8;

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final long epoch;
  private final Compression compression;
  private final ProgressTracker followers;
  private final PendingWrites pending;
  private final SegmentLocks locks;
  private final WriteQueue queue;
  private final WriteDelivery delivery;
  private final GroupingRule grouping;
  private final EarlyAnswers earlyAnswers;
  private final Runnable sendNextGroup = this::sendNextGroup;
  private @Nullable KeyObservers observers;
  private long nextSequence = 1;
  private boolean sendScheduled;
  private boolean lingering;
  private @Nullable PendingWrite passingBatch;

  WriteStream(
      ReplicaState replica,
      ReplicaContext context,
      ProgressTracker followers,
      PendingWrites pending,
      SegmentLocks locks) {
    this.locks = locks;
    this.replica = replica;
    this.context = context;
    this.epoch = replica.configuration().epoch();
    this.compression =
        replica.configuration().featureLevel() >= FeatureLevel.RESTORABLE
            ? context.output().commandServices().compression()
            : Compression.NO;
    this.followers = followers;
    this.pending = pending;
    this.queue = pending.queue();
    this.earlyAnswers = new EarlyAnswers(replica.configuration(), context, followers, pending);
    this.grouping = new GroupingRule(followers.otherMembers().isEmpty());
    this.delivery = new WriteDelivery(replica, context, followers, pending);
  }

  /** The observers are created after this stream. */
  void reportRemovalsTo(KeyObservers listener) {
    observers = listener;
  }

  @Override
  public boolean isTracked() {
    return observers != null && observers.isTracked();
  }

  WriteDelivery delivery() {
    return delivery;
  }

  /** A sequence number is never reused, even if its write is refused. */
  private Version nextVersion() {
    return new Version(epoch, nextSequence++);
  }

  /** The highest sequence number assigned so far; 0 if none. */
  long lastSequence() {
    return nextSequence - 1;
  }

  /** The version of the last write that was applied to this copy and sent to the others. */
  Version marker() {
    return new Version(epoch, lastSequence());
  }

  /** Whether the write in flight cannot commit until members have room again. */
  boolean isBlocked() {
    return pending.hasInFlight() && followers.tooManyFull();
  }

  /** The answer to a write that would have to wait for a blocked one. */
  Reply blockedFailure() {
    return followers.tooManyDisksFull() || followers.membersShortOf(Shortage.MEMORY) == 0
        ? SpaceAdmission.DISKS_FULL
        : SpaceAdmission.MEMORY_FULL;
  }

  /** Whether removals wait for a batch that has passed the blocked write. */
  boolean awaitsPassingBatch() {
    return passingBatch != null && !passingBatch.isCommitted();
  }

  /** Whether changes may be sent ahead of the blocked write. Deletes must: they make room. */
  boolean mayPass(CommandView view) {
    return !view.setsValue()
        && !awaitsPassingBatch()
        && view.touched().stream().noneMatch(pending::isUncommitted);
  }

  private boolean isNextPassing() {
    return pending.hasInFlight() && replica.order().isEnforced();
  }

  private Write toWrite(CommandView view) {
    return isNextPassing()
        ? view.changes().toWrite(nextVersion(), EntryHeader.PASSING)
        : view.changes().compressed(compression).toWrite(nextVersion());
  }

  private boolean mustQueue() {
    return !queue.isEmpty() || (pending.hasInFlight() && !isBlocked());
  }

  /**
   * Writes the changes of a command, and holds its reply back until the level is met.
   *
   * @return false if an entry that it replaces is damaged; nothing has happened then
   */
  boolean write(CommandView view, WriteLevel level, Waiter waiter) {
    boolean startsGroup =
        !mustQueue() && grouping.gains(view.changes(), context.nanos()) && !isBlocked();
    if (startsGroup || mustQueue()) {
      Long replaced =
          replica.damage().tryRead(ChangeSet::replacedBytes, view.changes(), replica.ownCopy());
      if (replaced != null) {
        queue.add(view, replaced, new Writer(waiter, level));
        Announcements.afterCommit(view, pending, waiter);
        if (startsGroup) {
          advance();
        }
      }
      return replaced != null;
    }
    try {
      Write write = toWrite(view);
      PendingWrite sent = null;
      if (commitsAtOnce() && !TransactionRecord.requiresSync(write)) {
        long _ = apply(write);
        delivery.reached(write.version());
      } else {
        sent = send(write, 1, view.changedBytes(), /* mayEdit= */ true);
      }
      grouping.written(view.changes(), context.nanos());
      context.keyspace().countRemovals(view.expiredKeys(), 0);
      Announcements.afterCommit(view, pending, waiter);
      if (sent != null) {
        awaitLevel(sent, level, waiter, delivery.throttles(sent));
        countOwnCopy(sent);
      }
    } catch (DamagedEntryException damaged) {
      replica.damage().found(damaged.key());
      return false;
    } catch (StoreFullException | OutcomeUnknownException full) {
      waiter.failIfWrote(WriteErrors.handle(full, replica.damage()));
    } catch (StoreFailedException failed) {
      waiter.answerInstead(WriteErrors.handle(failed, replica.damage()));
    }
    return true;
  }

  /** Queues the change of a shortcut for the end of the turn, or of the write in flight. */
  void queue(ShortcutKey key, Waiter waiter) {
    queue.add(
        key.stored().key(),
        key.toChange(),
        key.replacedBytes(),
        new Writer(waiter, WriteLevel.QUORUM));
    advance();
  }

  /**
   * Applies the change of a shortcut, while writes {@linkplain #commitsAtOnce commit at once}.
   * Damage is thrown.
   *
   * @return the error if there is no room; otherwise null
   */
  @Nullable Reply commit(ShortcutKey key) {
    Version version = nextVersion();
    try {
      long _ = apply(key.toWrite(version, compression));
      delivery.reached(version);
      return null;
    } catch (StoreFullException | OutcomeUnknownException full) {
      return WriteErrors.handle(full, replica.damage());
    }
  }

  @Override
  public int segment() {
    return replica.segment();
  }

  @Override
  public SegmentCopy copy() {
    return replica.ownCopy();
  }

  @Override
  public CommandView removalView() {
    return replica.view(queue.changes(), context.now().wallMillis(), () -> true);
  }

  @Override
  public boolean writeRemovals(CommandView view, long freedBytes, int evictedKeys) {
    if (!view.hasChanges()
        || queue.groupCount() >= GROUPS_FOR_REMOVALS_MAX
        || replica.ownCopy().snapshots().isBacklogged()) {
      return false;
    }
    boolean passes = !followers.tooManyDisksFull() && (!isBlocked() || mayPass(view));
    if (passes && mustQueue()) {
      queue.addEvictions(view, freedBytes, evictedKeys);
    } else if (passes && sendMaintenance(toWrite(view))) {
      context.keyspace().countRemovals(view.expiredKeys(), evictedKeys);
    } else {
      if (replica.ownCopy().census().hasDeadlines()) {
        Objects.requireNonNull(observers).removalRefused();
      }
      return false;
    }
    context.keyspace().expiredFields().add(view.expiredFields());
    Objects.requireNonNull(observers).removed(view);
    Announcements.afterCommit(view, pending, null);
    return true;
  }

  @Override
  public boolean isQueued(Key key) {
    return locks.isLocked(key)
        || queue.groupOf(key) != null
        || (pending.uncommitted(key) != null && isBlocked());
  }

  /** The memory that queued removals will free, in bytes. */
  long queuedRemovalBytes() {
    return queue.evictedBytes();
  }

  /** Drops the tombstones up to a committed version; false if the disk is full. */
  boolean purge(Version through) {
    return sendMaintenance(new Write.Purge(nextVersion(), through));
  }

  private boolean sendMaintenance(Write write) {
    try {
      countOwnCopy(send(write, 1, 0, /* mayEdit= */ false));
      return true;
    } catch (StoreFullException | OutcomeUnknownException full) {
      return false;
    }
  }

  /** Moves the queue on if the write in flight has committed, and fails it if that is blocked. */
  void advance() {
    if (queue.isEmpty()) {
      return;
    }
    if (pending.hasInFlight()) {
      if (followers.tooManyFull()) {
        queue.fail(blockedFailure());
      }
    } else if (!sendScheduled && !lingering) {
      sendScheduled = true;
      context.atEndOfTurn(sendNextGroup);
    }
  }

  void tick() {
    lingering = false;
    advance();
  }

  boolean isLingering() {
    return lingering;
  }

  boolean hasWork() {
    return lingering || !queue.isEmpty() || !pending.isEmpty();
  }

  private void sendNextGroup() {
    sendScheduled = false;
    if (queue.isEmpty() || pending.hasInFlight() || replica.isWedged()) {
      return;
    }
    WriteGroup group = queue.first();
    if (queue.groupCount() == 1 && group.linger()) {
      lingering = true;
      replica.wake();
      return;
    }
    PendingWrite sent;
    try {
      sent =
          send(
              group.toWrite(nextVersion(), compression),
              group.size(),
              group.bytes(),
              group.mayEdit());
    } catch (RuntimeException error) {
      failQueue(group, error);
      return;
    }
    queue.removeFirst();
    context.keyspace().countRemovals(group.expiredKeys(), group.evictedKeys());
    List<Waiter> readers = group.readers();
    for (int i = 0; i < readers.size(); i++) {
      sent.awaitCommit(readers.get(i));
      readers.get(i).committed();
    }
    List<Writer> writers = group.writers();
    boolean throttles = delivery.throttles(sent);
    for (int i = 0; i < writers.size(); i++) {
      Writer writer = writers.get(i);
      Waiter waiter = writer.waiter();
      awaitLevel(sent, writer.level(), waiter, throttles);
      waiter.committed();
    }
    countOwnCopy(sent);
    for (int i = 0; i < writers.size(); i++) {
      Writer writer = writers.get(i);
      earlyAnswers.offer(writer.waiter(), writer.level());
    }
  }

  /** A command has ended whose changes were given to {@link #write}. */
  void evaluated(Waiter waiter, WriteLevel level) {
    if (queue.isEmpty()) {
      earlyAnswers.offer(waiter, level);
    }
  }

  /** Fails the queued writes after an unexpected exception, so that no group is applied twice. */
  private void failQueue(WriteGroup first, RuntimeException error) {
    Reply failure = Reply.failure(ErrorCode.UNKNOWN, "internal error; see the node's log");
    try {
      failure = WriteErrors.handle(error, replica.damage());
    } finally {
      for (Writer writer : first.writers()) {
        writer.waiter().failIfWrote(failure);
      }
      queue.fail(
          error instanceof StoreFullException
              ? failure
              : Reply.failure(ErrorCode.TRYAGAIN, "an earlier write to this segment failed"));
    }
  }

  /** With no recipient and no sync to wait for, a write need not be tracked. */
  boolean commitsAtOnce() {
    return followers.all().isEmpty()
        && pending.isEmpty()
        && queue.isEmpty()
        && !replica.marks().suspect()
        && context.output().acknowledgesAtOnce();
  }

  /** Applies a write to this copy; returns and throws as {@link SegmentCopy#apply} does. */
  private long apply(Write write) {
    SegmentCopy copy = replica.ownCopy();
    Census census = copy.census();
    long garbageBefore = census.garbageBytes();
    long bytesBefore = copy.usedBytes();
    long position = copy.apply(write);
    context.schedule().written(replica.segment());
    LoopQuota quota = context.quota();
    quota.changed(copy.usedBytes() - bytesBefore);
    quota.garbageChanged(census.garbageBytes() - garbageBefore);
    return position;
  }

  /**
   * @param mayEdit whether its values may be derived from those that they replace
   */
  private PendingWrite send(Write write, int commands, long bytes, boolean mayEdit) {
    ByteString delta =
        mayEdit && bytes >= context.deltas().bytesMin() ? delivery.deltaOf(write) : null;
    PendingWrite sent = new PendingWrite(write, commands, bytes, apply(write), context.nanos());
    if (write instanceof Write.Put put) {
      passingBatch = isNextPassing() && put.entries().size() > 1 ? sent : null;
    }
    pending.add(sent);
    delivery.send(sent, delta);
    return sent;
  }

  private void awaitLevel(PendingWrite sent, WriteLevel level, Waiter waiter, boolean throttled) {
    if (throttled) {
      delivery.throttle(sent, waiter);
    }
    switch (level) {
      case ONE -> {
        pending.awaitReaders(sent, waiter);
        waiter.expect();
        context.output().whenAcknowledgeable(sent.logPosition(), waiter::committed);
      }
      case QUORUM -> sent.awaitCommit(waiter);
      case ALL -> {
        if (followers.allMembersInSync()) {
          sent.awaitAll(waiter);
        } else {
          waiter.abandon("a replica fell behind while the write was queued");
        }
      }
    }
  }

  /** Counts the primary itself as a holder as soon as the write is durable enough. */
  private void countOwnCopy(PendingWrite sent) {
    if (sent.requiresSync()) {
      context.output().whenLogDurable(() -> ownCopyHolds(sent));
    } else if (context.output().acknowledgesAtOnce()) {
      ownCopyHolds(sent);
    } else {
      context.output().whenAcknowledgeable(sent.logPosition(), () -> ownCopyHolds(sent));
    }
  }

  private void ownCopyHolds(PendingWrite sent) {
    held(pending.find(sent.sequence()), ProgressTracker.SELF_SLOT, !replica.marks().suspect());
  }

  /** A recipient has acknowledged a write. */
  void appended(FollowerProgress follower, ReplicaMessage.Appended appended) {
    long sequence = appended.sequence();
    PendingWrite taken = pending.find(sequence);
    if (follower.shortage() != null) {
      follower.took(sequence, taken != null && EncodedEntries.setsValue(taken.write()));
    }
    follower.acknowledged(sequence, context.nanos());
    delivery.sample(follower, taken);
    held(taken, follower.slot(), appended.counts() && !follower.isLearner());
  }

  /**
   * The replica with this slot has stored a write.
   *
   * @param write null if it is no longer pending
   * @param counts whether that counts in the majority
   */
  private void held(@Nullable PendingWrite write, int slot, boolean counts) {
    if (write == null) {
      return;
    }
    if (pending.held(write, slot, counts)) {
      replica.demand().committed(context.nanos() - write.createdAtNanos());
    }
    delivery.acknowledged(write);
    pending.release(followers.trackedSlots());
    advance();
  }
}
