package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.gossip.agreement.AgreementMessage;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.agreement.ConfigurationChain;
import io.starling.node.command.Shortcut;
import io.starling.node.lease.HeldLease;
import io.starling.node.load.DemandMeter;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.Evaluation.NotServed;
import io.starling.node.replication.protocol.Evaluation.Reason;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.replication.protocol.ReadReceiver;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.AppendDelta;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.replication.protocol.ReplicaMessage.ConfigurationWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Departing;
import io.starling.node.replication.protocol.ReplicaMessage.DepartureNoted;
import io.starling.node.replication.protocol.ReplicaMessage.Gather;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.replication.protocol.ShortcutOutcome;
import io.starling.node.replication.protocol.ShortcutOutcome.Deferral;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.replication.throttle.Heat;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One node's part in one segment, whether or not it is a member. It passes every input to its
 * current {@link Role}, and replaces the role when the epoch changes. What outlasts a role is in
 * the {@link ReplicaState}.
 *
 * <p>If a message carries a decided configuration of a later epoch, that is adopted first, so the
 * old role never sees the message.
 */
public final class Replica implements SegmentLocks.RequestServer {
  private final int segment;
  private final ReplicaContext context;
  private final TickSchedule schedule;
  private final Heat heat;
  private final ConfigurationChain chain;
  private final DurableRecord record;
  private final ReplicaState state;
  private final LocalCopy local;
  private final CopyDamage damage;
  private final CopyRepair repair;
  private final Succession succession;

  /** That of the chain, which every write would otherwise fetch from two more objects. */
  private long epoch;

  private long adoptedAtNanos;
  private Role role;
  private final Runnable openCopyIfMember;
  private final BiConsumer<NodeId, ReplicaMessage> toRole = this::receiveInRole;
  private final Runnable tickRole = this::tickRole;

  /**
   * @param stored what an earlier process, or the founding of the cluster, left on disk
   * @param hasCopy whether there is a copy on disk
   */
  public Replica(ReplicaContext context, SegmentRecord stored, boolean hasCopy) {
    this.context = context;
    this.segment = stored.chain().known().segment();
    this.record = new DurableRecord(context.output(), stored);
    this.chain =
        new ConfigurationChain(
            context.self(),
            stored.chain(),
            context.settings().chain(),
            new ChainEdge(this, context, record),
            context.random());
    this.state = new ReplicaState(context, chain, record, this::copyChanged);
    this.schedule = context.schedule();
    this.heat = state.heat();
    this.local = state.local();
    this.damage = state.damage();
    this.openCopyIfMember = local::openIfMember;
    this.repair = new CopyRepair(this);
    this.succession = new Succession(this, context, stored);
    this.epoch = chain.known().epoch();
    this.adoptedAtNanos = context.nanos();
    if (hasCopy || isMember()) {
      damage.tryRun(local::open);
    }
    state.order().resume();
    local.setEqualLearner(copy() != null && isStaged() && !stored.marks().suspect());
    this.role = new Follower(state, context, /* departs= */ false);
    schedule.add(segment);
  }

  /** The replica of a segment that this node hears of for the first time. */
  public static Replica learned(ReplicaContext context, Configuration decided) {
    SegmentRecord first =
        context.isRepairing()
            ? SegmentRecord.forgotten(decided)
            : SegmentRecord.learned(decided, context.self());
    Replica replica = new Replica(context, first, false);
    replica.record.writeFirst(replica::recordSynced);
    return replica;
  }

  /**
   * Resumes from what an earlier process left. A node that is not a member keeps its copy only if
   * that was staged. Call it once, when all replicas of the node exist.
   */
  public void start() {
    UndoneFlush.rollBack(state);
    chain.resume(context.nanos());
    if (!isMember() && copy() == null) {
      record.markAbsent(isStaged());
    } else if (!isMember() && !isStaged()) {
      damage.tryRun(local::dropLearnerCopy);
    }
    if (!isMember()) {
      role = new Follower(state, context, /* departs= */ true);
    }
  }

  private boolean isStaged() {
    return marks().isStagedFor(configuration().epoch() + 1);
  }

  /** Handles a Paxos message about the next configuration. */
  public void receive(NodeId from, AgreementMessage message) {
    state.wake();
    chain.receive(from, message, context.nanos());
    if (message instanceof AgreementMessage.Propose propose) {
      role.proposed(from, propose);
    }
  }

  /** Handles a message of another replica. */
  public void receive(NodeId from, ReplicaMessage message) {
    boolean write = message instanceof Append || message instanceof AppendDelta;
    if (write || message instanceof Appended) {
      schedule.used(segment);
    } else {
      schedule.wake(segment);
    }
    if (message instanceof Gather gather) {
      chain.learn(gather.configuration());
    } else if (message instanceof Departing departing) {
      chain.learn(departing.configuration());
    }
    long known = epoch;
    long theirs = message.epoch();
    if (message instanceof ConfigurationWanted || theirs < known) {
      if (theirs <= known) {
        context.output().send(from, new AgreementMessage.Decided(configuration()));
      }
    } else if (theirs > known) {
      context.output().send(from, new ConfigurationWanted(segment, theirs));
    } else if (message instanceof Departing) {
      if (record.isDurable(known)) {
        context.output().send(from, new DepartureNoted(segment, known));
      }
    } else {
      if (write) {
        heat.used(context.nanos());
      }
      damage.tryReceive(toRole, from, message);
    }
  }

  /** Adopts a decided configuration that came another way, such as by gossip. */
  public void learn(Configuration decided) {
    chain.learn(decided);
  }

  /**
   * The disk went back in time: disowns the copy and the votes, and says when that is on disk.
   *
   * @param restored whether all disks did, so that this copy may be the latest
   */
  public void rollBack(boolean restored, Runnable then) {
    role.end("the data directory was rolled back");
    state.disown(restored, then);
    role = new Follower(state, context, /* departs= */ false);
  }

  /** Grants the lease of an epoch to a node, if {@link LeaseGrantPolicy} allows it. */
  public boolean grantLease(NodeId asker, long epoch, boolean half) {
    return LeaseGrantPolicy.grantLease(state, context, role, asker, epoch, half);
  }

  /** A member has granted this node the lease. Its answer may arrive after a handover. */
  public void leaseGrantedBy(NodeId member, long epoch, long trustedUntilNanos) {
    long known = configuration().epoch();
    if (epoch == known || (epoch + 1 == known && isPrimary() && chain.isHandedOver())) {
      role.leaseGrantedBy(member, trustedUntilNanos);
    }
  }

  /** The members to ask for a lease now; empty if this node should not lead. */
  public List<NodeId> grantorsToAsk() {
    return role.grantorsToAsk();
  }

  /** Evaluates a request, or returns why not and which node to try. */
  @Override
  public Evaluation submit(SegmentRequest request, ReplyReceiver reply) {
    schedule.used(segment);
    heat.used(context.nanos());
    if (request.levels().read() == ReadLevel.ONE
        && !isServing()
        && OwnCopyReads.answer(state, context, request, reply)) {
      return new Evaluation.Taken();
    }
    if (role instanceof Leader leader) {
      return leader.submit(request, reply);
    }
    boolean opening = role instanceof EpochRecovery;
    return new NotServed(
        opening ? Reason.OPENING : Reason.NOT_PRIMARY, opening ? null : configuration().primary());
  }

  /** Offers a request of a run to a shortcut; null if its command has none. */
  public ShortcutOutcome shortcut(
      RequestRun run, int index, @Nullable Shortcut shortcut, Deferral deferral) {
    ShortcutOutcome outcome = ShortcutOutcome.DECLINED;
    if (role instanceof Leader leader && shortcut != null) {
      outcome = leader.shortcut(run, index, shortcut, deferral);
    } else if (role instanceof Follower && local.hasOnlySmallReplies()) {
      outcome = ShortcutOutcome.ELSEWHERE;
    }
    if (outcome != ShortcutOutcome.DECLINED) {
      schedule.used(segment);
      heat.used(context.nanos());
    }
    return outcome;
  }

  @Override
  public boolean isBacklogged(SegmentRequest request) {
    return ReplicaLoad.isBacklogged(this, request, /* large= */ false);
  }

  /** Takes a read to answer from this copy once the primary confirms it; false if it cannot. */
  public boolean readConfirmed(SegmentRequest request, ReadReceiver receiver) {
    state.wake();
    heat.used(context.nanos());
    return role instanceof Follower follower && follower.read(request, receiver);
  }

  /** Whether this backup has just acknowledged a write, and counts in the majority with it. */
  public boolean hasAcknowledged(Version write) {
    return role instanceof Follower follower && follower.appends().hasCounted(write);
  }

  /** A scan has skipped a damaged entry of this copy. */
  public void foundDamaged(Key key) {
    damage.found(key);
  }

  /**
   * Compares all copies with this one: see {@link CopyComparison}.
   *
   * @return how many findings the listener gets; empty if this node is not the open primary
   */
  public OptionalInt compareCopies(CopyComparison.Listener listener) {
    return role instanceof Leader leader && leader.isOpen()
        ? OptionalInt.of(leader.compareCopies(listener))
        : OptionalInt.empty();
  }

  /** Sets where the segment should move. Only the open primary of the target's epoch acts on it. */
  public void setTarget(TargetConfiguration target) {
    if (target.epoch() == configuration().epoch()) {
      role.setTarget(target);
      if (!role.isSteady()) {
        state.wake();
      } else if (hasWork()) {
        schedule.used(segment);
      }
    }
  }

  /** The connection to a node broke. This only saves waiting: safety does not depend on it. */
  public void disconnected(NodeId peer) {
    state.wake();
    role.disconnected(peer);
  }

  /** Does the work that is due. */
  public void tick() {
    chain.tick(context.nanos());
    damage.tryRun(openCopyIfMember);
    damage.tryRun(tickRole);
    repair.tick();
  }

  private void tickRole() {
    role.tick();
  }

  private void receiveInRole(NodeId from, ReplicaMessage message) {
    role.receive(from, message);
  }

  /** False only if ticks would do nothing until an input, a timer or the end of a lease. */
  public boolean hasWork() {
    SegmentCopy copy = local.get();
    boolean settled =
        isMember()
            ? copy != null
                && marks().base() == configuration().epoch()
                && !marks().suspect()
                && !state.order().isIncomplete()
                && !copy.isPurging()
            : copy == null;
    return !settled || isWedged() || damage.exists() || role.hasWork();
  }

  /** Whether fewer ticks will do: see {@link TickSchedule}. */
  boolean isSteady() {
    SegmentCopy copy = local.get();
    return copy != null && !copy.isPurging() && !isWedged() && !damage.exists() && role.isSteady();
  }

  public int segment() {
    return segment;
  }

  /** The latest decided configuration that is known here. */
  public Configuration configuration() {
    return chain.known();
  }

  /** Whether this node is the primary in the known configuration. */
  public boolean isPrimary() {
    return state.isPrimary();
  }

  /** Whether this node is a member in the known configuration. */
  public boolean isMember() {
    return chain.isMember();
  }

  /** Whether this node has promised or accepted a proposal for the next epoch. */
  public boolean isWedged() {
    return chain.isWedged();
  }

  /** Whether this member would still skip epochs in a failover ({@link FailoverEpochs}). */
  public boolean awaitsFirstPrimary() {
    return isMember() && !state.failover().mayLead(configuration());
  }

  public boolean isRecallingVotes() {
    return chain.isRecalling();
  }

  /** What is recorded about this node's copy. */
  public CopyMarks marks() {
    return record.marks();
  }

  /** This node's copy; null if it has none. */
  public @Nullable SegmentCopy copy() {
    return local.get();
  }

  /** The load of this segment on this node. */
  public DemandMeter demand() {
    return state.demand();
  }

  /** Whether this node is the primary and its epoch is open. */
  public boolean isOpen() {
    return role instanceof Leader leader && leader.isOpen();
  }

  /** Whether this node is the primary and clients wait for it to open. */
  boolean isOpening() {
    return !(role instanceof Follower) && !isOpen();
  }

  /** Whether this node would evaluate a command now. */
  @Override
  public boolean isServing() {
    return role instanceof Leader leader && leader.refusalToServe() == null;
  }

  /** Whether a handover, a vote or a missing lease keeps the segment from serving. */
  public boolean isPaused() {
    return isWedged() || (role instanceof Leader && !isServing());
  }

  /** Whether this node is the open primary, and every other replica is in sync with it. */
  public boolean isFullyInSync() {
    return role instanceof Leader leader && leader.isFullyInSync();
  }

  /** The other members that are in sync; empty unless this node is the open primary. */
  public List<NodeId> equalMembers() {
    return leader().map(Leader::equalMembers).orElse(List.of());
  }

  /** Whether the cluster may still need this node's copy, or its knowledge of the next members. */
  public boolean isNeeded() {
    boolean departs = role instanceof Follower follower && follower.isDeparting();
    return isMember() || copy() != null || departs;
  }

  /** The progress of the segment's move; null if there is none, or this node is not the primary. */
  public @Nullable MoveProgress moveProgress() {
    return role.progress();
  }

  /** The nodes that get all writes without being members; empty unless this node is the primary. */
  public List<NodeId> learners() {
    return role.learners();
  }

  ReplicaState state() {
    return state;
  }

  CopyRepair repair() {
    return repair;
  }

  Succession succession() {
    return succession;
  }

  Role role() {
    return role;
  }

  Optional<Leader> leader() {
    return role instanceof Leader leader ? Optional.of(leader) : Optional.empty();
  }

  /** When this node adopted the known epoch. */
  long adoptedAtNanos() {
    return adoptedAtNanos;
  }

  /** A record has reached the disk. It may be one from before the known epoch. */
  void recordSynced() {
    if (state.isEpochDurable()) {
      role.epochBecameDurable();
    }
  }

  private void copyChanged() {
    role.copyChanged();
  }

  /** Epoch recovery has merged the copies into this one: the primary goes on to open its epoch. */
  void lead(HeldLease lease, List<NodeId> inSync) {
    state.order().forgetPosition();
    role = Leader.afterMerge(this, context, lease, inSync);
    damage.tryRun(role::tick);
  }

  /** Abandons a merge, or an epoch that is not open yet, and starts over. */
  void restartRecovery() {
    role.end("the merge of replicas was aborted");
    role = succession.beginAgain();
  }

  /** A later epoch was decided: the role ends, and another one begins. */
  void adopted(Configuration previous, Configuration now) {
    epoch = now.epoch();
    state.wake();
    boolean wasEqual = copy() != null && (isOpen() || local.wasMadeEqualIn(previous.epoch()));
    role.end("epoch " + previous.epoch() + " has ended");
    adoptedAtNanos = context.nanos();
    context.output().happened(new ReplicaEvent.Adopted(now));
    local.setEqualLearner(false);
    damage.tryRun(openCopyIfMember);
    if (!isMember() && !previous.hasMember(context.self())) {
      damage.tryRun(local::dropLearnerCopy);
    }
    damage.tryRun(local::endLoad);
    role = succession.begin(previous, wasEqual);
    damage.tryRun(role::tick);
  }
}
