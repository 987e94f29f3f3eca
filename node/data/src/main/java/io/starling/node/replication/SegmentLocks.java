package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.Misrouted;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.ChangeSet;
import io.starling.node.keyspace.CommandView;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.participant.LockQueue;
import io.starling.node.transaction.participant.LockTable;
import io.starling.node.transaction.participant.LockWait;
import io.starling.node.transaction.participant.Participant;
import io.starling.node.transaction.participant.RecentChanges;
import io.starling.storage.entry.Key;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.keyspace.TransactionRecord;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Connects a primary to its part in transactions across segments. */
final class SegmentLocks implements LockQueue.Server {
  /** Serves the requests that have waited for a lock. */
  interface RequestServer {
    boolean isServing();

    /** Whether a request should wait for earlier writes to be replicated. */
    boolean isBacklogged(SegmentRequest request);

    Evaluation submit(SegmentRequest request, ReplyReceiver reply);
  }

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final PendingWrites pending;
  private final RequestServer server;
  private final LockTable table;
  private final LockQueue queue;
  private final Participant participant;
  private final KnownLayout layouts;

  /** Until the stored intents have been read, any key may be locked. */
  private boolean restored;

  /** False while there is no lock and no waiter, so that ordinary requests look at neither. */
  private boolean active;

  /** The generation that the segment has lost with its data, and awaits again; 0 if none. */
  private int lostGeneration;

  private boolean resumeScheduled;

  /** The view of the request that is being resubmitted. */
  private @Nullable CommandView resumedView;

  SegmentLocks(
      ReplicaState replica, ReplicaContext context, PendingWrites pending, RequestServer server) {
    this.replica = replica;
    this.context = context;
    this.pending = pending;
    this.server = server;
    this.layouts = context.output().commandServices().layouts();
    this.table = new LockTable(replica.configuration().epoch(), this::resumeSoon);
    this.queue = new LockQueue(table, this);
    this.participant = new Participant(table, queue, context::nanos, this::lostPart);
    checkGeneration();
  }

  LockQueue queue() {
    return queue;
  }

  RecentChanges recentChanges() {
    return participant.recentChanges();
  }

  /** Whether a request was taken without an evaluation; see {@link LockQueue#holdsBack}. */
  boolean holdsBack(SegmentRequest request, ReplyReceiver receiver) {
    return active
        && (refusesAsStale(request, receiver)
            || queue.holdsBack(request, receiver, context.nanos()));
  }

  private boolean refusesAsStale(SegmentRequest request, ReplyReceiver receiver) {
    boolean stale = request.context().layoutVersion() < lostGeneration && !request.takesAnyLayout();
    if (stale) {
      receiver.receive(Misrouted.STALE);
    }
    return stale;
  }

  /** Without an intent, a segment is behind a committed layout only if it has lost data. */
  private void checkGeneration() {
    if (layouts.get().version() == 0) {
      return;
    }
    SegmentCopy copy = replica.copy();
    int known = layouts.get().generation(replica.segment());
    if (copy == null || copy.census().databases().generation(replica.segment()) >= known) {
      lostGeneration = 0;
    } else if (copy.census().intents().isEmpty()) {
      lostGeneration = known;
      active = true;
    }
    participant.setLostGeneration(lostGeneration);
  }

  /** Whether there is certainly no lock and no waiter. */
  boolean isIdle() {
    return isRestored() && !active;
  }

  /** A request that reads through locks must not remove the expired keys that it finds. */
  boolean mayExpireKeys(SegmentRequest request) {
    return !active || table.isEmpty() || !ignoresLocks(request);
  }

  boolean isLocked(Key stored) {
    return !restored
        || ((lostGeneration > 0 || table.isLocked(stored)) && StoredKeys.isHead(stored));
  }

  /** False if an intent is damaged. Nothing can be served until it is repaired. */
  boolean isRestored() {
    if (!restored) {
      restore();
    }
    return restored;
  }

  private void restore() {
    SegmentCopy copy = replica.copy();
    restored =
        copy != null
            && (copy.census().intents().isEmpty()
                || replica
                    .damage()
                    .tryRead(() -> {
                      active = true;
                      CommandView view =
                          replica.view(List.of(), context.now().wallMillis(), () -> false);
                      view.enterSegment(replica.segment());
                      participant.restoreLocks(view, copy.census().intents());
                      return true;
                    })
                    .isPresent());
  }

  boolean hasLargeGrant() {
    return table.hasLargeLocks();
  }

  boolean isStepOfLarge(SegmentRequest request) {
    return active && table.hasLargeGrant(id -> Steps.connectionOf(id) == request.connection());
  }

  boolean isOfLarge(TransactionRecord intent) {
    return table.hasLargeGrant(intent.id()::equals);
  }

  boolean isLockedByLarge(Key stored) {
    return table.isLockedByLarge(stored);
  }

  private boolean ignoresLocks(SegmentRequest request) {
    return request.isStatistics()
        || (request.levels().read() == Levels.ReadLevel.ONE
            && !request.mayWrite()
            && !table.hasLog());
  }

  /** Prepares a view for a request; null if the request never waits for a lock. */
  @Nullable LockWait attach(CommandView view, SegmentRequest request, ReplyReceiver receiver) {
    boolean step = request.isTransactionStep();
    if (step) {
      active = true;
      replica.wake();
    }
    if (active && receiver instanceof LockWait) {
      resumedView = view;
    }
    if (!step && (!active || ignoresLocks(request))) {
      return null;
    }
    LockWait wait = queue.waitOf(request, receiver, context.nanos());
    if (step) {
      view.takeStepsWith(message -> participant.evaluate(view, message, wait));
    } else {
      wait.guard(view);
    }
    return wait;
  }

  /**
   * A step's write was queued or sent. The locks of an intent that it removes end at its commit.
   */
  void written(ChangeSet changes) {
    changes.forEach((key, change) -> {
      TransactionRecord record = change.isRemoval() ? TransactionRecord.of(key) : null;
      if (record != null && record.kind() == TransactionRecord.Kind.INTENT) {
        Waiter waiter =
            new Waiter(
                Reply.OK,
                false,
                outcome -> {
                  if (outcome.equals(Reply.OK) && isGone(record)) {
                    participant.releaseResolved(record);
                  }
                });
        pending.awaitCommit(key, waiter);
        waiter.answerIfDone();
      }
    });
  }

  private Optional<Key> lostPart(TransactionRecord record) {
    SegmentCopy copy = replica.ownCopy();
    return copy.census().keysOf(record).stream()
        .filter(key -> copy.header(key) == null)
        .findFirst();
  }

  private boolean isGone(TransactionRecord intent) {
    return !replica.ownCopy().census().intents().contains(intent)
        && !pending.isUncommitted(intent.key())
        && !replica.damage().isAwaitingEntries();
  }

  /** The epoch is over. */
  void end() {
    queue.handBack();
    participant.search().close();
  }

  void tick() {
    restore();
    checkGeneration();
    participant.search().tick();
    if (!active) {
      return;
    }
    queue.beginTick();
    active = !table.isEmpty() || !queue.isEmpty() || lostGeneration > 0;
    if (!table.isEmpty()) {
      participant.expire(this::isGone);
    }
    if (!queue.isEmpty()) {
      resume();
      queue.expire(context.nanos());
    }
  }

  boolean hasWork() {
    return active
        || !restored
        || participant.search().isOpen()
        || replica.ownCopy().census().hasTransactionRecords();
  }

  @Override
  public boolean isBacklogged(SegmentRequest request) {
    return server.isBacklogged(request);
  }

  @Override
  public boolean resubmit(LockWait wait) {
    boolean taken =
        server.isServing()
            && server.submit(wait.request().with(Levels.FollowerRead.OVER), wait)
                instanceof Evaluation.Taken;
    if (resumedView != null) {
      queue.worked(resumedView.workUnits());
      resumedView = null;
    }
    return taken;
  }

  @Override
  public void resumeSoon() {
    if (!resumeScheduled && !queue.isEmpty()) {
      resumeScheduled = true;
      context.atEndOfTurn(() -> {
        resumeScheduled = false;
        resume();
      });
    }
  }

  private void resume() {
    if (server.isServing()) {
      queue.resume();
    } else {
      queue.handBack();
    }
  }
}
