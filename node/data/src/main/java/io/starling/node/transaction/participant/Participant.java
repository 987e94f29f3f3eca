package io.starling.node.transaction.participant;

import io.starling.node.command.Misrouted;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.CommandView;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Barrier;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Decide;
import io.starling.node.transaction.proto.TransactionProto.ExportKeys;
import io.starling.node.transaction.proto.TransactionProto.Fetch;
import io.starling.node.transaction.proto.TransactionProto.Forget;
import io.starling.node.transaction.proto.TransactionProto.Id;
import io.starling.node.transaction.proto.TransactionProto.Ids;
import io.starling.node.transaction.proto.TransactionProto.KeyBatch;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.node.transaction.proto.TransactionProto.Prepare;
import io.starling.node.transaction.proto.TransactionProto.Release;
import io.starling.node.transaction.proto.TransactionProto.Stage;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.storage.entry.Key;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.keyspace.TransactionId;
import io.starling.storage.keyspace.TransactionRecord;
import io.starling.storage.segment.DamagedEntryException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the steps of transactions at one primary. A step is a request like any other: it needs
 * the lease, its changes are one write, and its reply waits until what it read or wrote is
 * committed.
 */
public final class Participant {
  /** Overdue locks that nobody waits for are kept this much longer. */
  private static final long UNCONTENDED_NANOS = Duration.ofSeconds(5).toNanos();

  private static final byte[] EMPTY = {};

  private final LockTable locks;
  private final LockQueue queue;
  private final RecentChanges recentChanges;
  private final ExpiryMark expiryMark = new ExpiryMark();
  private final KeySearch search;
  private final LongSupplier nanos;
  private final Function<TransactionRecord, Optional<Key>> lostPart;
  private int lostGeneration;

  /**
   * @param lostPart finds a part of a record that was stored and has vanished, as when its key is
   *     damaged
   */
  public Participant(
      LockTable locks,
      LockQueue queue,
      LongSupplier nanos,
      Function<TransactionRecord, Optional<Key>> lostPart) {
    this.locks = locks;
    this.queue = queue;
    this.recentChanges = new RecentChanges(nanos.getAsLong());
    this.nanos = nanos;
    this.search = new KeySearch(nanos);
    this.lostPart = lostPart;
  }

  /** Sets the generation that the segment has lost with its data; 0 once it is restored. */
  public void setLostGeneration(int generation) {
    lostGeneration = generation;
  }

  public KeySearch search() {
    return search;
  }

  public RecentChanges recentChanges() {
    return recentChanges;
  }

  public Reply evaluate(CommandView view, byte[] message, LockWait wait) {
    Step step = Steps.parse(Step.parser(), message);
    TransactionId id = Steps.decode(step.getId());
    Grant any = locks.find(id);
    Grant named =
        any != null && any.token() == step.getGrant() && any.intent() == null ? any : null;
    if (step.getGrant() != 0 && named == null) {
      return StepStatus.LOST.reply();
    }
    return switch (step.getKindCase()) {
      case LOCK ->
          named == null && !revoke(any)
              ? StepStatus.LOST.reply()
              : lock(view, id, named, step.getLock(), wait);
      case BARRIER -> barrier(id, step.getBarrier(), wait);
      case RELEASE -> release(view, id, any, step.getRelease());
      case FETCH -> fetch(view, required(named), step.getFetch());
      case STAGE -> stage(view, required(named), step.getStage());
      case FIND_KEYS -> search.find(view, step.getFindKeys());
      case EXPORT_KEYS -> exportKeys(view, required(named), step.getExportKeys());
      case IMPORT_KEYS -> importKeys(view, required(named), step.getImportKeys());
      case PIN -> pin(exclusive(named, wait));
      case PREPARE -> prepare(view, exclusive(named, wait), step.getPrepare());
      case DECIDE -> decide(view, exclusive(named, wait), step.getDecide());
      case RESOLVE -> resolve(view, any, step.getResolve().getCommit());
      case INQUIRE ->
          inquire(view, any, TransactionRecord.commit(id, step.getInquire().getParticipant()))
              .reply();
      case SETTLE -> settle(view, step.getSettle());
      case FORGET -> forget(view, step.getForget());
      case KIND_NOT_SET -> throw RefusedException.syntaxError();
    };
  }

  private static <T> T required(@Nullable T named) {
    if (named == null) {
      throw RefusedException.syntaxError();
    }
    return named;
  }

  /** Waits while a snapshot that has passed the grant holds the segment. */
  private Grant exclusive(@Nullable Grant named, LockWait wait) {
    Grant grant = required(named);
    BooleanSupplier passed = () -> locks.hasWholeOwner(other -> !other.isLarge());
    if (grant.isLarge() && passed.getAsBoolean()) {
      throw wait.stopWhile(passed);
    }
    return grant;
  }

  /** Drops a grant, if there is one; false if it is prepared and so must stay. */
  private boolean revoke(@Nullable Grant grant) {
    if (grant != null && grant.intent() != null) {
      return false;
    }
    if (grant != null) {
      locks.release(grant);
    }
    return true;
  }

  private Reply lock(
      CommandView view, TransactionId id, @Nullable Grant held, Lock lock, LockWait wait) {
    if (lock.getLarge() && view.featureLevel() < FeatureLevel.ELASTIC) {
      throw new RefusedException(
          ErrorCode.TRYAGAIN,
          "this segment takes no large request until it reaches feature level 3");
    }
    if (!lock.getNextLayout().isEmpty()) {
      return lockLayout(view, id, lock, wait);
    }
    if (lostGeneration > lock.getLayoutVersion() || LockRequest.isMisrouted(view, lock)) {
      return Misrouted.STALE;
    }
    // A snapshot would export foreign keys, and a swap could hide them from their sweep.
    if (lostGeneration > 0 && lock.getWholeSegment()) {
      throw new RefusedException(ErrorCode.TRYAGAIN, "the segment awaits the repair of its layout");
    }
    List<Key> keys = new ArrayList<>();
    lock.getKeysList().forEach(name -> keys.add(Intents.storedKey(view, name)));
    view.primary()
        .watches()
        .keysOf(lock.getWatch())
        .forEach(key -> keys.add(view.storedKey(key.database(), key.key())));
    if (lock.getWholeSegment()) {
      keys.add(LockTable.WHOLE);
    }
    LockRequest request = new LockRequest(locks, queue, lock, held, wait);
    Reply refusal = request.refusal(keys);
    if (refusal != null) {
      return refusal;
    }
    Grant grant = held == null ? locks.open(id, wait.ticket(), request.kind()) : held;
    renew(grant, lock.getHoldMillis());
    List<Key> added = new ArrayList<>();
    for (Key stored : keys) {
      if (locks.lock(grant, stored)) {
        added.add(stored);
      }
    }
    Locked.Builder reply = Locked.newBuilder().setGrant(grant.token());
    if (!grant.isFence()) {
      grant.expiry().advance(view, lock, added, expiryMark);
      read(view, grant, lock, keys, reply);
      grant.expiry().describe(reply);
    }
    return new Reply.Bulk(reply.build().toByteArray());
  }

  /** Segment 0 takes part in every change, so only one can follow a version. */
  private Reply lockLayout(CommandView view, TransactionId id, Lock lock, LockWait wait) {
    if (view.layout().version() > lock.getLayoutVersion()) {
      return Misrouted.STALE;
    }
    Reply refusal =
        new LockRequest(locks, queue, lock, null, wait)
            .refusal(List.of(lock.getWholeSegment() ? LockTable.WHOLE : StoredKeys.LAYOUT_LOCK));
    if (refusal != null) {
      return refusal;
    }
    if (view.layout().version() < lock.getStoredVersionMin()) {
      throw new RefusedException(
          "segment " + view.segment() + " has lost its layout, and awaits its repair");
    }
    if (lock.getWholeSegment() && view.storedEntries().hasStagedValues()) {
      throw new RefusedException("a value is being loaded in pieces");
    }
    Grant grant = locks.open(id, wait.ticket(), Grant.Kind.LARGE);
    renew(grant, lock.getHoldMillis());
    locks.lock(grant, StoredKeys.LAYOUT_LOCK);
    grant.changes(new LayoutLock(view, lock.getNextLayout(), lock.getRelievesSource()));
    view.dependOnAllWrites();
    return new Reply.Bulk(
        Locked.newBuilder()
            .setGrant(grant.token())
            .setOutOfMemory(!lock.getRelievesSource() && view.primary().memoryRefusal() != null)
            .build()
            .toByteArray());
  }

  private Reply exportKeys(CommandView view, Grant grant, ExportKeys export) {
    renew(grant, export.getHoldMillis());
    LayoutLock layout = required(grant.layout());
    Stream<Key> heads =
        export.getBatch() == 0 ? search.take(view, layout.next(), export.getKeys()) : null;
    if (heads != null) {
      layout.beginExport(view, heads, export.getStepBytes());
    }
    return layout.exportBatch(view, export, pages -> addStaged(view, grant, pages));
  }

  private Reply importKeys(CommandView view, Grant grant, KeyBatch batch) {
    renew(grant, batch.getHoldMillis());
    return required(grant.layout())
        .importBatch(view, batch, pages -> addStaged(view, grant, pages));
  }

  private void renew(Grant grant, int holdMillis) {
    grant.holdUntil(nanos.getAsLong() + Duration.ofMillis(holdMillis).toNanos());
  }

  private Reply fetch(CommandView view, Grant grant, Fetch fetch) {
    renew(grant, fetch.getHoldMillis());
    Locked.Builder reply = Locked.newBuilder();
    new LockedReads(view, grant, reply).read(fetch);
    return new Reply.Bulk(reply.build().toByteArray());
  }

  private Reply stage(CommandView view, Grant grant, Stage stage) {
    renew(grant, stage.getHoldMillis());
    addStaged(view, grant, stage);
    return Reply.OK;
  }

  private void addStaged(CommandView view, Grant grant, Stage stage) {
    locks.lock(grant, Staging.keyOf(grant.id(), stage.getFile()));
    grant.staged(stage.getFile());
    new Staging(view, grant.id()).add(stage);
    LayoutLock layout = grant.layout();
    if (layout != null && stage.getFile() == Staging.LOG) {
      layout.staged(view, stage).forEach(stored -> locks.lock(grant, stored));
    }
  }

  private void read(
      CommandView view, Grant grant, Lock lock, List<Key> keys, Locked.Builder reply) {
    if (lock.getWholeSegment()) {
      view.dependOnAllWrites();
    }
    if (!lock.getWatch().isEmpty()) {
      grant.watches(lock.getWatch());
    }
    if (!lock.getWatch().isEmpty()
        || (grant.expiry().hasExpiredKeys() && !grant.watch().isEmpty())) {
      reply.setWatchBroken(!isWatchIntact(view, grant));
    }
    new LockedReads(view, grant, reply).read(lock, keys);
    if (view.expiredKeys() > 0) {
      expiryMark.removedAt(grant.expiry().nowMillis(view), view);
    }
    reply.setOutOfMemory(view.primary().memoryRefusal() != null);
    reply.setBackupsFull(view.primary().areBackupsFull());
  }

  private static boolean isWatchIntact(CommandView view, Grant grant) {
    return view.primary()
        .watches()
        .isIntact(
            grant.watch(),
            key -> {
              Key stored = view.storedKey(key.database(), key.key());
              return grant.expiry().exists(view, stored, view.storedEntries().header(stored));
            });
  }

  /** Neither later arrivals nor large requests are awaited, so this ends soon. */
  private Reply barrier(TransactionId id, Barrier barrier, LockWait wait) {
    long untilNanos = nanos.getAsLong() + Duration.ofMillis(barrier.getHoldMillis()).toNanos();
    locks.barriers().raise(id, wait.ticket(), untilNanos);
    BooleanSupplier occupied =
        () ->
            locks.hasHolder(LockTable.WHOLE, it -> !it.isLarge() && it.ticket() < wait.ticket())
                || queue.hasClaimBefore(wait);
    if (occupied.getAsBoolean()) {
      throw wait.stopWhile(occupied);
    }
    return Reply.OK;
  }

  private Reply release(
      CommandView view, TransactionId id, @Nullable Grant grant, Release release) {
    locks.barriers().remove(id);
    if (grant == null || !revoke(grant)) {
      return StepStatus.LOST.reply();
    }
    new Staging(view, id).discard(grant.lastStagedFile());
    return release.hasLast() ? LockedReads.evaluate(view, release.getLast()) : Reply.OK;
  }

  private static Reply pin(Grant grant) {
    grant.pin();
    return Reply.OK;
  }

  private Reply prepare(CommandView view, Grant grant, Prepare prepare) {
    storeIntent(view, grant, prepare.getAnchor(), prepare.getChanges());
    if (!grant.isBystander()) {
      recentChanges.note(prepare.getChanges(), nanos.getAsLong());
    }
    return Reply.OK;
  }

  private static void storeIntent(CommandView view, Grant grant, int anchor, Changes changes) {
    TransactionRecord intent = TransactionRecord.intent(grant.id(), anchor);
    Changes stored =
        changes.hasLog()
            ? changes.toBuilder()
                .setLog(Changes.Log.newBuilder().setLockHashes(grant.encodeLocks()))
                .build()
            : changes;
    Intents.store(view.storedEntries(), intent, stored);
    Intents.report(view.primary().feed(), changes);
    grant.prepared(intent, changes);
  }

  /** Without a log, the locks can go at once: whoever reads the changes waits for their commit. */
  private Reply decide(CommandView view, Grant grant, Decide decide) {
    if (decide.getChanges().hasLog()) {
      storeIntent(view, grant, decide.getParticipantsList().getLast(), decide.getChanges());
    } else {
      locks.release(grant);
      Intents.apply(view, grant.id(), decide.getChanges());
      locks.installLayout(view, grant);
    }
    if (decide.getParticipantsCount() > 0 && !grant.isBystander()) {
      recentChanges.note(decide.getChanges(), nanos.getAsLong());
    }
    for (int participant : decide.getParticipantsList()) {
      view.storedEntries()
          .putSystem(TransactionRecord.commit(grant.id(), participant).key(), EMPTY);
    }
    return Reply.OK;
  }

  /**
   * The write may still fail, so the locks stay until {@link #releaseResolved}. A log that is half
   * applied is finished even if the anchor has lost its commit record.
   */
  private Reply resolve(CommandView view, @Nullable Grant grant, boolean commit) {
    TransactionRecord intent = grant == null ? null : grant.intent();
    if (grant == null || intent == null) {
      return Reply.OK;
    }
    requireNotLost(intent);
    Staging staging = new Staging(view, grant.id());
    if (!commit && !(grant.hasLog() && staging.hasBegun())) {
      staging.discard(grant.lastStagedFile());
    } else if (!Intents.apply(view, grant.id(), changesOf(view, grant, intent))) {
      if (grant.layout() != null && grant.layout().hasStagedLog()) {
        locks.installLayout(view, grant);
      }
      return StepStatus.PENDING.reply();
    } else {
      locks.installLayout(view, grant);
      if (!grant.hasLog()) {
        view.primary().markReported();
      }
    }
    Intents.remove(view.storedEntries(), intent);
    return Reply.OK;
  }

  /** An intent with a log holds only its locks, which may be too many to read at each step. */
  private static Changes changesOf(CommandView view, Grant grant, TransactionRecord intent) {
    return grant.hasLog() && view.storedEntries().header(intent.keyOfPart(0)) != null
        ? Changes.newBuilder().setLog(Changes.Log.getDefaultInstance()).build()
        : Intents.read(view.storedEntries(), intent);
  }

  /** ABORTED is final: a commit needs the grant, and no token is issued twice. */
  private StepStatus inquire(CommandView view, @Nullable Grant grant, TransactionRecord commit) {
    if (view.storedEntries().header(commit.key()) != null) {
      return StepStatus.COMMITTED;
    }
    requireNotLost(commit);
    boolean undecided = grant != null && !grant.isOverdue(nanos.getAsLong());
    return undecided || !revoke(grant) ? StepStatus.PENDING : StepStatus.ABORTED;
  }

  /**
   * An intent keeps its grant until its removal is committed. The mark then forces that to disk.
   */
  private Reply settle(CommandView view, Ids asked) {
    List<Id> resolved =
        asked.getIdsList().stream().filter(id -> locks.find(Steps.decode(id)) == null).toList();
    if (!resolved.isEmpty()) {
      view.storedEntries().putSystem(StoredKeys.SYNC_MARK, EMPTY);
    }
    return new Reply.Bulk(Ids.newBuilder().addAllIds(resolved).build().toByteArray());
  }

  /** The absence of a record decides an outcome, which no later repair could take back. */
  private void requireNotLost(TransactionRecord record) {
    Optional<Key> lost = lostPart.apply(record);
    if (lost.isPresent()) {
      throw new DamagedEntryException(lost.get());
    }
  }

  private static Reply forget(CommandView view, Forget forget) {
    for (Id id : forget.getIdsList()) {
      view.storedEntries()
          .remove(TransactionRecord.commit(Steps.decode(id), forget.getParticipant()).key());
    }
    return Reply.OK;
  }

  /** Locks the keys of stored intents that have no grant, as after a change of primary. */
  public void restoreLocks(CommandView view, Collection<TransactionRecord> intents) {
    for (TransactionRecord intent : intents) {
      if (locks.find(intent.id()) == null) {
        requireNotLost(intent);
        Changes changes = Intents.read(view.storedEntries(), intent);
        List<Key> keys = Intents.keysOf(view, intent.id(), changes);
        Grant.Kind kind =
            changes.getLarge() || changes.hasLog() ? Grant.Kind.LARGE : Grant.Kind.ORDINARY;
        Grant grant = locks.open(intent.id(), /* ticket= */ -1, kind);
        grant.prepared(intent, changes);
        grant.restoreLocks(changes.getLog().getLockHashes());
        if (!changes.getLayout().isEmpty()) {
          grant.changes(new LayoutLock(view, changes.getLayout()));
        }
        keys.forEach(stored -> locks.lock(grant, stored));
      }
    }
  }

  /** Ends the grant of an intent that is gone for good. */
  public void releaseResolved(TransactionRecord intent) {
    Grant grant = locks.find(intent.id());
    if (grant != null && intent.equals(grant.intent())) {
      locks.release(grant);
    }
  }

  /** Ends the grants of silent drivers, and those whose intent was never written or is gone. */
  public void expire(Predicate<TransactionRecord> isGone) {
    locks.barriers().expire(nanos.getAsLong());
    long now = nanos.getAsLong() - (queue.isEmpty() ? UNCONTENDED_NANOS : 0);
    for (Grant grant : locks.grants()) {
      TransactionRecord intent = grant.intent();
      if (intent == null ? grant.isOverdue(now) : isGone.test(intent)) {
        locks.release(grant);
      }
    }
  }
}
