package io.starling.node.replication;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.cleanup.SegmentCleanup;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.Shortcut;
import io.starling.node.command.reply.Reply;
import io.starling.node.lease.HeldLease;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.Evaluation.NotServed;
import io.starling.node.replication.protocol.Evaluation.Reason;
import io.starling.node.replication.protocol.Evaluation.Taken;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.EntryReply;
import io.starling.node.replication.protocol.ShortcutOutcome;
import io.starling.node.replication.protocol.ShortcutOutcome.Deferral;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The primary of an epoch, once its copy has every committed write.
 *
 * <pre>
 * CLOSED -> OPEN:     a majority, itself included, is durably in sync; or the epoch was handed
 *                     over ({@link Succession})
 * OPEN   -> SEALED:   a handover is about to be proposed; no new command is evaluated
 * SEALED -> OPEN:     the handover was not proposed in time
 * SEALED -> proposed: permanent; only a decided configuration ends it
 * </pre>
 *
 * It evaluates only while OPEN and under a majority of leases. A reply waits for every entry that
 * its command read or wrote to be committed.
 */
final class Leader implements Role, FollowerMessages.Listener {
  private final Replica replica;
  private final ReplicaState state;
  private final ReplicaContext context;
  private final Configuration configuration;
  private final ProgressTracker followers;
  private final PendingWrites pending;
  private final SegmentLocks locks;
  private final WriteStream stream;
  private final LeaderSync sync;
  private final LaggingReplicas lagging;
  private final Handover handover;
  private final LevelSwitch levelSwitch;
  private final SegmentCleanup cleanup;
  private final CommandExecution execution;
  private final ShortcutExecution shortcuts;
  private final FollowerMessages messages;
  private final HeldLease lease;
  private final LeaseRenewalPolicy renewal;
  private final GrantedReadLeases readLeases;
  private final boolean handedOver;
  private final boolean hasSpaces;
  private boolean resigning;
  private @Nullable NodeId resignsTo;
  private boolean ownMarkDurable;
  private boolean open;
  private boolean served;
  private @Nullable WriteGate gate;

  private Leader(Replica replica, ReplicaContext context, HeldLease lease, boolean handedOver) {
    this.replica = replica;
    this.state = replica.state();
    this.context = context;
    this.configuration = state.configuration();
    this.followers = new ProgressTracker(configuration, context.self());
    this.pending =
        new PendingWrites(configuration.majority(), followers.memberSlots(), context.backlog());
    this.locks = new SegmentLocks(state, context, pending, replica);
    this.stream = new WriteStream(state, context, followers, pending, locks);
    this.sync = new LeaderSync(state, context, followers, pending, stream::marker, replica::isOpen);
    this.lagging = new LaggingReplicas(configuration, context, followers, pending, sync);
    FollowerReadValidator confirmations =
        new FollowerReadValidator(state, context, pending, locks, () -> refusalToServe() == null);
    this.readLeases = new GrantedReadLeases(state, context, followers, pending, stream, lease);
    this.handover =
        new Handover(
            state,
            context,
            followers,
            pending,
            sync,
            confirmations,
            new SealDelay(context, locks, readLeases));
    this.levelSwitch =
        new LevelSwitch(state, context, followers, pending, stream, replica::isServing);
    this.cleanup =
        new SegmentCleanup(
            stream,
            new PurgeBarriers(state, context, followers, pending, stream, handover),
            context.cleanup(),
            context.settings().cleanup(),
            context.nanos());
    this.execution =
        new CommandExecution(state, context, followers, pending, stream, locks, readLeases);
    stream.reportRemovalsTo(execution.observers());
    this.shortcuts =
        new ShortcutExecution(
            state,
            context,
            followers,
            pending,
            stream,
            execution.observers(),
            locks.recentChanges());
    this.lease = lease;
    this.handedOver = handedOver;
    this.hasSpaces = configuration.featureLevel() >= FeatureLevel.DATA_TYPES;
    this.gate = WriteGate.of(configuration, handedOver, followers, context);
    this.renewal =
        new LeaseRenewalPolicy(state, context, lease, followers, lagging, stream.delivery());
    this.messages =
        new FollowerMessages(
            context, followers, stream, sync, lagging, handover, confirmations, renewal, this);
    state.order().reached(stream.marker());
    state
        .local()
        .markEqual(
            configuration.epoch(),
            () -> {
              ownMarkDurable = true;
              openIfReady();
            });
  }

  /** The primary of an epoch that {@link EpochRecovery} has prepared. */
  static Leader afterMerge(
      Replica replica, ReplicaContext context, HeldLease lease, List<NodeId> inSync) {
    if (!lease.isHeld(context.nanos())) {
      context.requestLeases(replica.segment());
    }
    Leader leader = new Leader(replica, context, lease, /* handedOver= */ false);
    leader.sync.equalAtMerge(inSync);
    return leader;
  }

  /** The primary of an epoch that the previous primary handed over, perhaps to itself. */
  static Leader successor(Replica replica, ReplicaContext context, HeldLease lease) {
    Leader successor = new Leader(replica, context, lease, /* handedOver= */ true);
    successor.sync.letClientsGoFirst();
    successor.cleanup.handedOver();
    return successor;
  }

  @Override
  public HeldLease leaseFor(Configuration next) {
    return lease;
  }

  boolean isOpen() {
    return open;
  }

  boolean isFullyInSync() {
    return open && followers.allInSync();
  }

  List<NodeId> equalMembers() {
    return open ? followers.equalMembers() : List.of();
  }

  @Override
  public void leaseGrantedBy(NodeId member, long trustedUntilNanos) {
    lease.grantedBy(member, trustedUntilNanos);
    announceIfServing();
  }

  @Override
  public void epochBecameDurable() {
    openIfReady();
  }

  @Override
  public List<NodeId> grantorsToAsk() {
    return renewal.grantorsToAsk();
  }

  /** Reads must wait for locks, and the notice of a change goes out before its commit. */
  boolean mayGrantReadLeases() {
    return refusalToServe() == null && locks.isIdle() && !execution.observers().isTrackedNow();
  }

  GrantedReadLeases readLeases() {
    return readLeases;
  }

  boolean holdsLease() {
    return lease.isHeld(context.nanos());
  }

  /** Why no command can be evaluated now; null if one can. */
  @Nullable Reason refusalToServe() {
    if (!open) {
      return Reason.OPENING;
    }
    if (state.isWedged() || handover.isSealed() || levelSwitch.isSealed() || resigning) {
      return Reason.CHANGING;
    }
    return holdsLease() ? null : Reason.NO_LEASE;
  }

  Evaluation submit(SegmentRequest request, ReplyReceiver receiver) {
    Reason refusal = refusalToServe();
    if (refusal != null) {
      locks.queue().handBack();
    } else if (locks.holdsBack(request, receiver)) {
      return new Taken();
    }
    if (refusal != null || (gate != null && gate.holdsBack(request))) {
      return new NotServed(refusal == null ? Reason.OPENING : refusal, null);
    }
    if ((request.subscribesToChanges() && !readLeases.recall())
        || execution.awaitsSlowReplica(request)) {
      return new NotServed(Reason.CHANGING, null);
    }
    Ramp ramp = handover.ramp();
    if (ramp != null && ramp.sendsOn(request)) {
      return new NotServed(Reason.RAMPING, ramp.newcomer());
    }
    if (request.is(CommandFlag.DENYOOM) && context.eviction().mustWait(context.nanos())) {
      return new NotServed(Reason.EVICTING, null);
    }
    Reply denied =
        levelSwitch.permits(request) ? execution.denial(request) : CommandErrors.NOT_FINALIZED;
    if (denied != null) {
      state.demand().turnedAway(request.arguments());
      receiver.receive(denied);
      return new Taken();
    }
    return switch (execution.execute(request, receiver)) {
      case TAKEN -> new Taken();

      case DAMAGED -> refuseDamaged(receiver);
    };
  }

  /** Declines in every state that {@link #submit} treats specially. */
  ShortcutOutcome shortcut(RequestRun run, int index, Shortcut shortcut, Deferral deferral) {
    boolean plain =
        refusalToServe() == null
            && gate == null
            && handover.ramp() == null
            && hasSpaces
            && locks.isIdle();
    return plain ? shortcuts.execute(run, index, shortcut, deferral) : ShortcutOutcome.DECLINED;
  }

  /** Nothing was applied: the entry may be restored, or another primary may serve the request. */
  private Evaluation refuseDamaged(ReplyReceiver receiver) {
    replica.repair().tick();
    if (resigning || state.damage().isAwaitingEntries()) {
      return new NotServed(Reason.CHANGING, null);
    }
    receiver.receive(CommandExecution.DAMAGED);
    return new Taken();
  }

  /**
   * Proposes another member as the primary, because this copy is damaged beyond repair. Does
   * nothing unless a majority is reachable without this node.
   */
  void resign() {
    if (!open || resigning || state.isWedged()) {
      return;
    }
    Optional<NodeId> next =
        followers.successor(node -> context.peers().isReachable(node, context.nanos()));
    if (next.isPresent()) {
      resigning = true;
      state
          .record()
          .markSuspect(() -> {
            resignsTo = next.get();
            proposeResignation();
          });
    }
  }

  private void proposeResignation() {
    if (resignsTo != null && state.configuration().equals(configuration) && readLeases.recall()) {
      Configuration next = configuration.withPrimary(resignsTo);
      resignsTo = null;
      state.chain().propose(next, context.nanos());
    }
  }

  CommandExecution execution() {
    return execution;
  }

  WriteStream stream() {
    return stream;
  }

  /** Whether expiry, eviction and purges may write now. They can always wait. */
  private boolean mayWriteRemovals() {
    return refusalToServe() == null && !followers.tooManyDisksFull();
  }

  /** Whether this primary may evict: it serves, is undamaged, and has few pending writes. */
  boolean mayEvict() {
    return mayWriteRemovals()
        && !state.damage().exists()
        && pending.size() < context.settings().pendingWritesMax() / 2;
  }

  @Override
  public void receive(NodeId from, ReplicaMessage message) {
    if (message instanceof ReplicaMessage.Appended appended) {
      readLeases.judge(from, appended.sequence());
    }
    messages.receive(from, message);
    readLeases.expire();
  }

  @Override
  public void syncAdvanced() {
    openIfReady();
  }

  @Override
  public void entryReceived(NodeId from, EntryReply reply) {
    replica.repair().receive(from, reply);
  }

  private void openIfReady() {
    boolean ready =
        handedOver
            ? replica.succession().isNoted()
            : ownMarkDurable && followers.membersInSync() >= configuration.majority();
    if (!open && ready) {
      open = true;
      renewal.opened();
    }
    announceIfServing();
  }

  /** Waiting requests are resent on this announcement, so it waits for the leases too. */
  private void announceIfServing() {
    if (!served && refusalToServe() == null) {
      served = true;
      context
          .output()
          .happened(new ReplicaEvent.Opened(configuration.segment(), configuration.epoch()));
      replica.succession().tellThatItServes();
    }
  }

  /**
   * A member has wedged itself although this primary serves: it got no lease request for too long.
   * Only a new epoch releases it, and only the holder of the leases can get one decided.
   */
  void contested() {
    if (open && !state.isWedged()) {
      handover.renew();
    }
  }

  @Override
  public void setTarget(TargetConfiguration target) {
    if (open && !state.isWedged()) {
      handover.setTarget(target);
    }
  }

  @Override
  public @Nullable MoveProgress progress() {
    return open ? handover.progress() : null;
  }

  @Override
  public List<NodeId> learners() {
    return followers.learners();
  }

  int compareCopies(CopyComparison.Listener listener) {
    return sync.compare(listener);
  }

  @Override
  public void disconnected(NodeId peer) {
    sync.disconnected(peer);
  }

  @Override
  public void tick() {
    execution.observers().tick();
    locks.tick();
    if (gate != null && gate.hasExpired()) {
      gate = null;
    }
    if (state.isWedged()) {
      return;
    }
    readLeases.expire();
    proposeResignation();
    if (!pending.isEmpty()) {
      stream.delivery().resend();
      stream.delivery().expireThrottles();
      lagging.giveUpOnSilent(stream.delivery());
      lagging.giveUpOnFull(stream.delivery());
    }
    sync.tick();
    stream.tick();
    openIfReady();
    if (open) {
      handover.tick();
      levelSwitch.tick();
      if (mayWriteRemovals()) {
        cleanup.tick(context.nanos(), context.now().wallMillis());
      } else if (stream.isTracked() && refusalToServe() == null) {
        // The removals will be refused, and that invalidates the clients' caches.
        cleanup.expire(context.nanos(), context.now().wallMillis());
      }
    }
  }

  @Override
  public boolean hasWork() {
    return stream.hasWork() || sync.hasWork() || handover.hasWork() || hasOtherWork();
  }

  @Override
  public boolean isSteady() {
    boolean moves = handover.hasWork() && !handover.awaitsNewcomer();
    return !moves && !stream.isLingering() && followers.allMembersInSync() && !hasOtherWork();
  }

  private boolean hasOtherWork() {
    boolean requests = locks.hasWork() || execution.observers().hasWork();
    return requests
        || readLeases.areAwaited()
        || levelSwitch.hasWork()
        || refusalToServe() != null
        || cleanup.hasWork(context.nanos());
  }

  long nextTimerNanos() {
    return cleanup.nextTimerNanos(sync.compareAtNanos());
  }

  @Override
  public void end(String reason) {
    sync.end();
    handover.end();
    locks.end();
    readLeases.end(reason);
    pending.abandon(reason);
    execution.observers().end();
    if (served) {
      context
          .output()
          .happened(
              new ReplicaEvent.SteppedDown(configuration.segment(), configuration.epoch(), reason));
    }
  }
}
