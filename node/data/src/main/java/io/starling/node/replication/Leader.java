package io.starling.node.replication;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.LevelOneCommands;
import io.starling.node.lease.HeldLease;
import io.starling.node.quota.Shortage;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.Evaluation.NotServed;
import io.starling.node.replication.protocol.Evaluation.Reason;
import io.starling.node.replication.protocol.Evaluation.Taken;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.AppendRefused;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.replication.protocol.ReplicaMessage.Barrier;
import io.starling.node.replication.protocol.ReplicaMessage.BarrierReached;
import io.starling.node.replication.protocol.ReplicaMessage.ConfigurationWanted;
import io.starling.node.replication.protocol.ReplicaMessage.CopySummary;
import io.starling.node.replication.protocol.ReplicaMessage.Departing;
import io.starling.node.replication.protocol.ReplicaMessage.DepartureNoted;
import io.starling.node.replication.protocol.ReplicaMessage.EntryReply;
import io.starling.node.replication.protocol.ReplicaMessage.EntryWanted;
import io.starling.node.replication.protocol.ReplicaMessage.EvictionWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Gather;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport.State;
import io.starling.node.replication.protocol.ReplicaMessage.MemoryFull;
import io.starling.node.replication.protocol.ReplicaMessage.NowOpen;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceReply;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Release;
import io.starling.node.replication.protocol.ReplicaMessage.Stage;
import io.starling.node.replication.protocol.ReplicaMessage.Sync;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsReply;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsWanted;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The primary of an epoch whose copy is the merge of a majority.
 *
 * <pre>
 * CLOSED -> OPEN:     a majority, itself counted, equals its copy, durably; or the epoch was handed
 *                     over ({@link Succession})
 * OPEN   -> SEALED:   a hand-over is about to be proposed; no new command is evaluated
 * SEALED -> OPEN:     the hand-over did not come to a proposal in time
 * SEALED -> proposed: for good; only a decided configuration ends it
 * </pre>
 *
 * It evaluates only while OPEN and under a majority of leases. A reply waits for every entry that
 * its command read or wrote to be committed.
 */
final class Leader implements Role {
  /** A primary that could not make a majority equal to itself for so many lease times gives way. */
  private static final int CLOSED_LEASES_MAX = 100;

  private final Replica replica;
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
  private final ExpiryAndTombstoneGc expiryAndGc;
  private final CommandExecution execution;
  private final FollowerReadValidator confirmations;
  private final HeldLease lease;
  private final boolean succeeds;
  private final long closedSinceNanos;
  private long openedAtNanos;
  private boolean givingWay;
  private boolean selfReady;
  private boolean open;
  private boolean served;
  private @Nullable WriteGate gate;

  private Leader(Replica replica, ReplicaContext context, HeldLease lease, boolean succeeds) {
    this.replica = replica;
    this.context = context;
    this.configuration = replica.configuration();
    this.followers = new ProgressTracker(configuration, context.self());
    this.pending =
        new PendingWrites(configuration.majority(), followers.memberSlots(), context.backlog());
    this.locks = new SegmentLocks(replica, context, pending);
    this.stream = new WriteStream(replica, context, followers, pending, locks);
    this.sync = new LeaderSync(replica, context, followers, pending, stream::marker);
    this.lagging = new LaggingReplicas(configuration, context, followers, pending, sync);
    this.confirmations =
        new FollowerReadValidator(replica, context, pending, locks, () -> refusalToServe() == null);
    this.handover = new Handover(replica, context, followers, pending, sync, confirmations);
    this.levelSwitch = new LevelSwitch(replica, context, followers, pending, stream);
    this.expiryAndGc =
        new ExpiryAndTombstoneGc(replica, context, followers, pending, stream, handover);
    this.execution = new CommandExecution(replica, context, followers, pending, stream, locks);
    this.lease = lease;
    this.succeeds = succeeds;
    this.gate = WriteGate.of(configuration, succeeds, followers, context);

    this.closedSinceNanos = context.nanos();
    replica.order().reached(stream.marker());
    replica
        .local()
        .markEqual(
            configuration.epoch(),
            () -> {
              selfReady = true;
              openIfReady();
            });
  }

  /** The primary of an epoch whose copy is the merge of a majority. */
  static Leader afterMerge(
      Replica replica, ReplicaContext context, HeldLease lease, List<NodeId> equal) {
    if (!lease.isHeld(context.nanos())) {
      context.wantLeases(replica);
    }
    Leader leader = new Leader(replica, context, lease, /* succeeds= */ false);
    leader.sync.equalAtMerge(equal);
    return leader;
  }

  /** The primary of an epoch that the one before it has handed over, perhaps to itself. */
  static Leader successor(Replica replica, ReplicaContext context, HeldLease lease) {
    Leader successor = new Leader(replica, context, lease, /* succeeds= */ true);
    successor.sync.letClientsGoFirst();
    successor.expiryAndGc.handedOver();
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
    tellIfServing();
  }

  @Override
  public void epochBecameDurable() {
    openIfReady();
  }

  /**
   * The members whose lease this primary wants. None once it has been without a majority, or a
   * write of it has been without one, for over two lease times: others can then take over.
   */
  @Override
  public List<NodeId> grantorsToAsk() {
    if (!holdsLease()) {
      replica.wake();
    } else if (context.schedule().isQuiescent(configuration.segment())) {
      return followers.otherMembers();
    }
    boolean wants = !replica.isWedged() && !isStuck();
    return wants ? followers.otherMembers() : List.of();
  }

  private boolean isStuck() {
    long length = context.settings().lease().grantedNanos();
    if (!open) {
      return context.nanos() - closedSinceNanos > CLOSED_LEASES_MAX * length;
    }
    long since = context.nanos() - 5 * length / 2 - stream.delivery().congestionNanos();
    return (since - openedAtNanos > 0 && !lease.isHeld(since))
        || (lagging.isWriteOverdue(stream.delivery()) && !followers.tooManyFull());
  }

  boolean holdsLease() {
    return lease.isHeld(context.nanos());
  }

  /** Why no command can be evaluated now; null if one can. */
  @Nullable Reason refusalToServe() {
    if (!open) {
      return Reason.OPENING;
    }
    if (replica.isWedged() || handover.isSealed() || levelSwitch.isSealed() || givingWay) {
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
    Ramp ramp = handover.ramp();
    if (ramp != null && ramp.sendsOn(request)) {
      return new NotServed(Reason.RAMPING, ramp.newcomer());
    }
    if (request.is(CommandFlag.DENYOOM) && context.eviction().mustWait(context.nanos())) {
      return new NotServed(Reason.EVICTING, null);
    }
    Reply denied =
        levelSwitch.permits(request) ? execution.denial(request) : LevelOneCommands.REFUSAL;
    if (denied != null) {
      replica.demand().turnedAway(request.arguments());
      receiver.receive(denied);
      return new Taken();
    }
    return switch (execution.carryOut(request, receiver)) {
      case TAKEN -> new Taken();

      case DAMAGED -> refuseDamaged(receiver);
    };
  }

  /** Nothing has happened yet: the entry may come back, or another primary serve the request. */
  private Evaluation refuseDamaged(ReplyReceiver receiver) {
    replica.repair().tick();
    if (givingWay || replica.repair().isAwaitingOthers()) {
      return new NotServed(Reason.CHANGING, null);
    }
    receiver.receive(CommandExecution.DAMAGED);
    return new Taken();
  }

  /**
   * The own copy is damaged, and nobody gives back what it lacks: another member shall be the
   * primary, once a majority can be reached without this node. Until then what is damaged is
   * refused.
   */
  void giveWay() {
    if (!open || givingWay || replica.isWedged()) {
      return;
    }
    Optional<NodeId> next =
        followers.successor(node -> context.peers().isReachable(node, context.nanos()));
    if (next.isPresent()) {
      givingWay = true;
      replica
          .record()
          .markSuspect(
              () -> {
                if (replica.configuration().equals(configuration)) {
                  replica.chain().propose(configuration.withPrimary(next.get()), context.nanos());
                }
              });
    }
  }

  CommandExecution execution() {
    return execution;
  }

  /** The stream of this primary's writes. */
  WriteStream stream() {
    return stream;
  }

  /** Whether it may make writes that no client asked for, and that can as well wait. */
  private boolean mayWriteByItself() {
    return refusalToServe() == null && !followers.tooManyDisksFull();
  }

  /** Whether this primary can give up entries: it serves, and not too much is under way. */
  boolean mayEvict() {
    return mayWriteByItself()
        && !replica.repair().isNeeded()
        && pending.size() < context.settings().pendingWritesMax() / 2;
  }

  @Override
  public void receive(NodeId from, ReplicaMessage message) {
    FollowerProgress follower = followers.find(from);
    if (message instanceof LearnerReport report) {
      handover.reported(from, report);
    } else if (message instanceof VersionsWanted wanted) {
      confirmations.wanted(from, wanted, follower != null && follower.isInSync());
    }
    if (follower == null) {
      return;
    }
    follower.hear();
    switch (message) {
      case Appended appended -> {
        stream.appended(follower, appended);
        lagging.distrustIf(!appended.counts(), follower);
        handover.goOn();
      }
      case AppendRefused refused -> follower.refused(refused.sequence(), refused.shortage());
      case MemoryFull full -> context.peers().reported(from, Shortage.MEMORY);
      case Sync step -> {
        sync.receive(follower, step.step());
        openIfReady();
      }
      case EvictionWanted it -> context.eviction().requested(follower, it.bytes(), context.nanos());
      case BarrierReached reached -> follower.barrierReached(reached.sequence());
      case CopySummary summary -> {
        sync.answered(follower, summary);
        if (!summary.suspect()) {
          askAgainForLeases();
        }
        lagging.distrustIf(summary.suspect(), follower);
      }
      case LearnerReport report -> {
        boolean lacks = report.state() == State.EMPTY || report.state() == State.LOADING;
        lagging.distrustIf(follower.isLearner() && lacks, follower);
      }
      case PresenceReply told -> {
        follower.lossProbe().answered(told, context.nanos());
        handover.present(from, told);
        handover.goOn();
      }
      case EntryReply told -> replica.repair().told(from, told);
      case EntryWanted strayed -> {}
      case PresenceWanted strayed -> {}
      case VersionsWanted confirmed -> {}
      case VersionsReply strayed -> {}
      case Stage strayed -> {}
      case NowOpen strayed -> {}
      case Departing answered -> {}
      case DepartureNoted strayed -> {}
      case Release strayed -> {}
      case Append strayed -> {}
      case Gather strayed -> {}
      case Barrier strayed -> {}
      case ConfigurationWanted answered -> {}
    }
    stream.advance();
  }

  /**
   * A member that has just said something may have known nothing of the epoch when it was asked.
   * One whose copy is suspect lends nothing, and says so each time.
   */
  private void askAgainForLeases() {
    if (!holdsLease()) {
      context.wantLeases(replica);
    }
  }

  private void openIfReady() {
    boolean ready =
        succeeds
            ? replica.succession().isNoted()
            : selfReady && followers.membersInSync() >= configuration.majority();
    if (!open && ready) {
      open = true;
      openedAtNanos = context.nanos();
    }
    tellIfServing();
  }

  /** Those who wait for this primary come when they hear of it, so not before it has its leases. */
  private void tellIfServing() {
    if (!served && refusalToServe() == null) {
      served = true;
      context
          .output()
          .happened(new ReplicaEvent.Opened(configuration.segment(), configuration.epoch()));
      replica.succession().tellThatItServes();
    }
  }

  /**
   * A member has wedged itself although this primary serves: it took no lease from here for too
   * long. Only a decision gets it back, and only the holder of the leases can bring one about.
   */
  void contested() {
    if (open && !replica.isWedged()) {
      handover.renew();
    }
  }

  @Override
  public void aimAt(TargetConfiguration aim) {
    if (open && !replica.isWedged()) {
      handover.aimAt(aim);
    }
  }

  /** How far the segment has come on its way elsewhere; null if it stays. */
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
    if (replica.isWedged()) {
      return;
    }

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
      if (mayWriteByItself()) {
        expiryAndGc.tick();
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
    return requests || levelSwitch.hasWork() || refusalToServe() != null || expiryAndGc.hasWork();
  }

  long nextTimerNanos() {
    return expiryAndGc.nextTimerNanos(sync.compareAtNanos());
  }

  @Override
  public void end(String reason) {
    sync.end();
    handover.end();
    locks.queue().handBack();
    pending.abandon(reason);
    execution.observers().waits().end();
    if (served) {
      context
          .output()
          .happened(
              new ReplicaEvent.SteppedDown(configuration.segment(), configuration.epoch(), reason));
    }
  }
}
