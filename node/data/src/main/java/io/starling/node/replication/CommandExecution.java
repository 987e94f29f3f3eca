package io.starling.node.replication;

import io.starling.node.command.CommandFlag;
import io.starling.node.command.Outgrown;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.observe.WakeChain;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.ChangeSet;
import io.starling.node.keyspace.CommandView;
import io.starling.node.observers.KeyObservers;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.transaction.participant.LockWait;
import io.starling.storage.entry.Key;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes commands on a serving primary (docs/design/replication.md#writes). It evaluates each on
 * the local copy, replicates its changes as one write, and holds the reply back until every entry
 * that the command read or wrote is committed.
 */
final class CommandExecution {
  /** Each queued group delays the writes behind it by a round trip. */
  private static final int GROUPS_MAX = 16;

  private static final int OVERSIZED_GROUPS_MAX = 2;

  /** The reply to a command that needs a damaged entry. */
  static final Reply DAMAGED =
      Reply.failure(
          ErrorCode.ERR, "an entry is damaged on disk and no other replica can take over now");

  /** What became of a command. */
  enum Outcome {
    /** It was executed: the receiver gets exactly one reply, now or later. */
    TAKEN,
    /** The local copy is damaged. Nothing was applied. */
    DAMAGED
  }

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final ProgressTracker followers;
  private final PendingWrites pending;
  private final WriteStream stream;
  private final SegmentLocks locks;
  private final GrantedReadLeases readLeases;
  private final SpaceAdmission space;
  private final PrimaryServices services;
  private final KeyObservers observers;
  private final CopyDamage damage;
  private final BooleanSupplier disksHaveRoom;

  CommandExecution(
      ReplicaState replica,
      ReplicaContext context,
      ProgressTracker followers,
      PendingWrites pending,
      WriteStream stream,
      SegmentLocks locks,
      GrantedReadLeases readLeases) {
    this.readLeases = readLeases;
    this.locks = locks;
    this.replica = replica;
    this.context = context;
    this.followers = followers;
    this.pending = pending;
    this.stream = stream;
    this.disksHaveRoom = () -> !followers.tooManyDisksFull();
    this.space = new SpaceAdmission(replica, context, followers, pending.queue());
    this.services = new PrimaryServices(replica, context, pending.queue(), locks, space);
    this.observers = services.observers();
    this.damage = replica.damage();
  }

  SegmentLocks locks() {
    return locks;
  }

  KeyObservers observers() {
    return observers;
  }

  /** The error for a write that cannot be replicated or stored now; null if it may run. */
  @Nullable Reply denial(SegmentRequest request) {
    if (!request.is(CommandFlag.WRITE)) {
      return null;
    }
    ReplicaSettings settings = context.settings();
    if (pending.size() >= settings.pendingWritesMax()
        || pending.bytes() >= settings.pendingBytesMax()) {
      return Reply.failure(
          ErrorCode.BUSY, "too many writes to this segment are waiting for a majority");
    }
    if (request.levels().write() == WriteLevel.ALL && !followers.allMembersInSync()) {
      return Reply.failure(
          ErrorCode.NOREPLICAS, "write level 'all' requires every replica to be in sync");
    }
    return space.refusal(request.is(CommandFlag.DENYOOM), request.levels().write());
  }

  /**
   * Whether a large request's step that has bypassed {@link #isBacklogged} must be sent again. If
   * committed writes fill the limit, BUSY would abort the request at the same step of every
   * attempt. Too many bytes still get BUSY, since they can remain for longer than a step is sent
   * again.
   */
  boolean awaitsSlowReplica(SegmentRequest request) {
    return pending.size() >= context.settings().pendingWritesMax()
        && request.is(CommandFlag.WRITE)
        && locks.isStepOfLarge(request)
        && !stream.isBlocked();
  }

  /**
   * Whether a write should wait for earlier ones to be replicated. It says so well before {@link
   * #denial} would answer BUSY, and sooner for a large write.
   */
  boolean isBacklogged(SegmentRequest request, boolean large) {
    ReplicaSettings settings = context.settings();
    boolean crowded =
        pending.size() >= settings.pendingWritesMax() * 3L / 4
            || pending.bytes() >= settings.pendingBytesMax() * (large ? 1 : 3) / 4
            || pending.queue().groupCount() >= GROUPS_MAX
            || (large && pending.queue().oversizedGroups() >= OVERSIZED_GROUPS_MAX);
    return (crowded && !stream.isBlocked())
        || (stream.awaitsPassingBatch() && !followers.tooManyDisksFull())
        || context.output().isDiskBacklogged()
        || (locks.isStepOfLarge(request) && context.output().isDiskBackloggedForBulk())
        || replica.ownCopy().snapshots().isBacklogged()
        || (request.mayNeedMemory() && context.eviction().mustWait(context.nanos()));
  }

  Outcome execute(SegmentRequest request, ReplyReceiver receiver) {
    if (!locks.isRestored()) {
      return Outcome.DAMAGED;
    }
    boolean mayWrite = request.is(CommandFlag.WRITE);
    CommandView view =
        replica.view(
            pending.queue().changes(),
            context.now().wallMillis(),
            mayWrite ? () -> true : mayReadRemoveExpired(request));
    view.leadAs(services);
    observers.beforeCommand();
    LockWait wait = locks.attach(view, request, receiver);
    Reply reply = damage.tryRead(SegmentRequest::evaluate, request, view);
    if (reply == null) {
      return Outcome.DAMAGED;
    }

    ServedCommands.reportTime(view, receiver);
    if (wait != null && wait.endEvaluation()) {
      locks.queue().add(wait);
      return Outcome.TAKEN;
    }
    if (Outgrown.is(reply)) {
      receiver.receive(reply);
      locks.queue().handBackFollowers();
      return Outcome.TAKEN;
    }
    ServedCommands.count(replica.demand(), request, reply, mayWrite);
    if (!request.isMonitoring()) {
      context.keyspace().countLookups(view);
    }
    context.eviction().used(replica.segment(), view, context.nanos());
    boolean changed = view.hasChanges();
    Reply noRoom = changed ? space.scriptRefusal(request, view) : null;
    if (noRoom != null) {
      receiver.receive(noRoom);
    } else if (changed
        && view.changedBytes() > Limits.WRITE_BYTES_MAX
        && view.changedBytes() > Objects.requireNonNull(request.command()).writeBytesMax()) {
      receiver.receive(
          Reply.failure(
              ErrorCode.ERR, "batch exceeds the limit of " + Limits.WRITE_BYTES_MAX + " bytes"));
    } else if (changed && stream.isBlocked() && !stream.mayPass(view)) {
      receiver.receive(
          mayWrite
              ? stream.blockedFailure()
              : Reply.failure(ErrorCode.TRYAGAIN, "command depends on an uncommitted write"));
    } else {
      boolean wrote = mayWrite && changed;
      Waiter waiter = new Waiter(reply, wrote, receiver);
      awaitTouched(view, waiter);
      if (!changed) {
        Announcements.afterCommit(view, pending, waiter);
      }
      waiter.expect(); // Holds the reply until the observers have seen the command.
      if (wrote) {
        observers.beforeWrite(view);
      } else if (changed) {
        observers.removed(view);
      }
      if (view.hasChanges()) {
        Outcome outcome = write(view, request, waiter);
        if (outcome == Outcome.DAMAGED) {
          waiter.withdraw();
          return outcome;
        }
      }
      boolean step = request.isTransactionStep();
      if (step) {
        locks.written(view.changes());
        readLeases.awaitEnd(waiter); // Their holders see no locks.
      }
      WakeChain woken = observers.afterCommand(view);
      // A woken client may need locks that are released only after a step's reply.
      if (woken != null && wrote && !step) {
        woken.whenDone(waiter::committed);
      } else {
        waiter.committed();
      }
      if (!mayWrite && !step) {
        waiter.reportEvaluatedRead();
      } else if (wrote) {
        stream.evaluated(waiter, request.levels().write());
      }
    }
    return Outcome.TAKEN;
  }

  /**
   * Reads go on although no majority has room on disk. What has expired is then only hidden; its
   * removal waits.
   */
  private BooleanSupplier mayReadRemoveExpired(SegmentRequest read) {
    return locks.mayExpireKeys(read) ? disksHaveRoom : () -> false;
  }

  private void awaitTouched(CommandView view, Waiter waiter) {
    if (!pending.hasUncommitted()) {
      return;
    }
    if (view.sawWhole()) {
      pending.awaitAllUncommitted(waiter);
    }
    for (Key key : view.touched()) {
      pending.awaitCommit(key, waiter);
    }
  }

  /** Writes the command's changes, or nothing if an entry that it would replace is damaged. */
  private Outcome write(CommandView view, SegmentRequest request, Waiter waiter) {
    // The client's write level does not apply to a read that removes expired keys.
    WriteLevel level = request.is(CommandFlag.WRITE) ? request.levels().write() : WriteLevel.QUORUM;
    ChangeSet changes = view.changes();
    replica.demand().written(changes.bytes(), changes.size());
    boolean accepted = stream.write(view, level, waiter);
    return accepted ? Outcome.TAKEN : Outcome.DAMAGED;
  }
}
