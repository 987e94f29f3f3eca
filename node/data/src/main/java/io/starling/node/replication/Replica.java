package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.sync.SyncMessage;
import io.starling.gossip.agreement.AgreementMessage;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.agreement.ConfigurationChain;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.ChangeSet;
import io.starling.node.keyspace.CommandView;
import io.starling.node.keyspace.ViewSource;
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
import io.starling.node.replication.protocol.ReplicaMessage.ConfigurationWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Departing;
import io.starling.node.replication.protocol.ReplicaMessage.DepartureNoted;
import io.starling.node.replication.protocol.ReplicaMessage.Gather;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.replication.throttle.Heat;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One node's part in one segment, member or not: its chain of configurations, its copy if it has
 * one, and the role that it plays in the present epoch.
 *
 * <p>A decided configuration that is higher than the known one is adopted before anything else in a
 * message is looked at; the old role ends there and then.
 */
public final class Replica {
  private final int segment;
  private final ReplicaContext context;
  private final ConfigurationChain chain;
  private final LocalCopy local;
  private final CopyOrder order = new CopyOrder(this);
  private final CopyRepair repair;
  private final Heat heat;
  private final DemandMeter demand;
  private final DurableRecord record;
  private final Succession succession;
  private long adoptedAtNanos;
  private Role role;
  private final Runnable openCopyIfMember;
  private final Runnable tickRole = this::tickRole;

  /**
   * @param record what is on disk since the node last ran, or was founded
   * @param hasCopy whether there is a copy on disk
   */
  public Replica(ReplicaContext context, SegmentRecord record, boolean hasCopy) {
    this.context = context;
    this.segment = record.chain().known().segment();
    this.record = new DurableRecord(context.output(), record);
    this.local = new LocalCopy(this, context);
    this.openCopyIfMember = local::openIfMember;
    this.repair = new CopyRepair(this, context);
    this.succession = new Succession(this, context, record);
    this.heat = new Heat(context.nanos());
    this.demand = new DemandMeter(segment, context.hotKeys());
    this.adoptedAtNanos = context.nanos();
    this.chain =
        new ConfigurationChain(
            context.self(),
            record.chain(),
            context.settings().chain(),
            new ChainEdge(this, context, this.record),
            context.random());
    if (hasCopy || isMember()) {
      repair.watch(local::open);
    }
    order.resume();
    local.setEqualLearner(copy() != null && isStaged() && !record.marks().suspect());
    this.role = new Follower(this, context, /* departs= */ false);
    context.schedule().add(segment);
  }

  /** The replica of a segment that this node hears of for the first time. */
  public static Replica learned(ReplicaContext context, Configuration decided) {
    Replica replica = new Replica(context, SegmentRecord.learned(decided, context.self()), false);
    replica.record.writeFirst(replica::epochBecameDurable);
    return replica;
  }

  /**
   * Called once, when all replicas of the node exist: takes up what an earlier process left. Of
   * copies that are not a member's only those are kept that were staged.
   */
  public void start() {
    UndoneFlush.rollBack(this);
    chain.resume(context.nanos());
    if (!isMember() && copy() == null) {
      record.markAbsent(isStaged());
    } else if (!isMember() && !isStaged()) {
      repair.watch(local::dropLearnerCopy);
    }
    if (!isMember()) {
      role = new Follower(this, context, /* departs= */ true);
    }
  }

  private boolean isStaged() {
    return marks().isStagedFor(configuration().epoch() + 1);
  }

  /** Takes a message about the chain of configurations. */
  public void receive(NodeId from, AgreementMessage message) {
    wake();
    chain.receive(from, message, context.nanos());
    if (message instanceof AgreementMessage.Propose propose) {
      role.proposed(from, propose);
    }
  }

  /** Takes a message of another replica. */
  public void receive(NodeId from, ReplicaMessage message) {
    context.schedule().received(message);
    if (message instanceof Gather gather) {
      chain.learn(gather.configuration());
    } else if (message instanceof Departing departing) {
      chain.learn(departing.configuration());
    }
    long known = configuration().epoch();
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
      if (message instanceof Append) {
        heat.used(context.nanos());
      }
      repair.watch(() -> role.receive(from, message));
    }
  }

  /** Adopts a decided configuration that came by another way, such as gossip. */
  public void learn(Configuration decided) {
    chain.learn(decided);
  }

  /**
   * Lends the segment to a node that asks for it in an epoch, if it may: see {@link
   * LeaseGrantPolicy}.
   */
  public boolean grantLease(NodeId asker, long epoch, boolean half) {
    return LeaseGrantPolicy.grantLease(this, context, asker, epoch, half);
  }

  /** A member has lent this node the segment; its answer may come after a hand-over. */
  public void leaseGrantedBy(NodeId member, long epoch, long trustedUntilNanos) {
    long known = configuration().epoch();
    if (epoch == known || (epoch + 1 == known && isPrimary() && chain.isHandedOver())) {
      role.leaseGrantedBy(member, trustedUntilNanos);
    }
  }

  /** The others to be asked for their lease now; empty if this node should not lead. */
  public List<NodeId> grantorsToAsk() {
    return role.grantorsToAsk();
  }

  /** Evaluates a request, or says why not and where to go. */
  public Evaluation submit(SegmentRequest request, ReplyReceiver reply) {
    context.schedule().used(segment);
    heat.used(context.nanos());
    boolean fromAnyCopy =
        request.levels().read() == ReadLevel.ONE && !marks().lost() && !order.isIncomplete();
    SegmentCopy own = copy();
    if (fromAnyCopy && !isServing() && own != null && isMember() && !request.mayWrite()) {
      CommandView view = view(List.of(), context.now().wallMillis(), () -> false);
      Optional<Reply> answer = repair.soundly(() -> request.evaluate(view));
      if (answer.isPresent()) {
        demand.served(request.arguments(), answer.get(), false);
        context.keyspace().countLookups(view);
        reply.receive(answer.get());
        return new Evaluation.Taken();
      }
    }
    if (role instanceof Leader leader) {
      return leader.submit(request, reply);
    }
    boolean opening = role instanceof EpochRecovery;
    return new NotServed(
        opening ? Reason.OPENING : Reason.NOT_PRIMARY, opening ? null : configuration().primary());
  }

  /** A view of the own copy under queued changes; see {@link CommandView}. */
  CommandView view(List<ChangeSet> queued, long wallMillis, BooleanSupplier mayRemove) {
    ViewSource source =
        new ViewSource(
            ownCopy(),
            queued,
            configuration().featureLevel(),
            context.output().commandServices(),
            context.random());
    return new CommandView(source, wallMillis, mayRemove);
  }

  /** Takes a read to answer from the own copy, on the primary's word; false if it cannot. */
  public boolean readConfirmed(SegmentRequest request, ReadReceiver receiver) {
    wake();
    heat.used(context.nanos());
    return role instanceof Follower follower && follower.read(request, receiver);
  }

  /** What becomes of damage in the own copy. */
  CopyRepair repair() {
    return repair;
  }

  /** A scan has passed over an entry of the own copy that is damaged. */
  public void foundDamaged(Key key) {
    repair.found(key);
  }

  /**
   * Where this segment should be; a primary that serves in the epoch for which it was said works
   * towards it, others do nothing.
   */
  public void aimAt(TargetConfiguration aim) {
    if (aim.epoch() == configuration().epoch()) {
      role.aimAt(aim);
      if (!role.isSteady()) {
        wake();
      } else if (hasWork()) {
        context.schedule().used(segment);
      }
    }
  }

  /** The connection to a node broke. Nothing depends on knowing it; it saves waiting. */
  public void disconnected(NodeId peer) {
    wake();
    role.disconnected(peer);
  }

  private void tickRole() {
    role.tick();
  }

  /** Lets time pass. */
  public void tick() {
    chain.tick(context.nanos());
    repair.watch(openCopyIfMember);
    repair.watch(tickRole);
    repair.tick();
  }

  /** Ends quiescence: see {@link TickSchedule}. */
  void wake() {
    context.schedule().wake(segment);
  }

  /** False only if ticks would do nothing until an input, a timer or the end of a lease. */
  public boolean hasWork() {
    boolean settled =
        isMember()
            ? copy() != null
                && marks().base() == configuration().epoch()
                && !marks().suspect()
                && !order.isIncomplete()
                && !ownCopy().isPurging()
            : copy() == null;
    return !settled || isWedged() || repair.isNeeded() || role.hasWork();
  }

  /** The highest decided configuration that is known here. */
  public Configuration configuration() {
    return chain.known();
  }

  /** What is known of the own copy. */
  public CopyMarks marks() {
    return record.marks();
  }

  /** The own copy; null if this node holds none. */
  public @Nullable SegmentCopy copy() {
    return local.get();
  }

  CopyOrder order() {
    return order;
  }

  LocalCopy local() {
    return local;
  }

  Role role() {
    return role;
  }

  /** The primary's role, if this node has it. */
  Optional<Leader> leader() {
    return role instanceof Leader leader ? Optional.of(leader) : Optional.empty();
  }

  /** Whether this node is the primary and its epoch is open. */
  public boolean isOpen() {
    return role instanceof Leader leader && leader.isOpen();
  }

  /** Whether this node is the primary and clients wait for it to open. */
  boolean isOpening() {
    return !(role instanceof Follower) && !isOpen();
  }

  /** How much the segment is used, as far as this node knows. */
  long recentOperations() {
    return heat.operations(context.nanos());
  }

  boolean isUnused() {
    return heat.isUnused(context.nanos());
  }

  /** Whether this node would evaluate a command now. */
  public boolean isServing() {
    return role instanceof Leader leader && leader.refusalToServe() == null;
  }

  /** Whether a handover, a vote or a missing lease keeps the segment from serving. */
  public boolean isPaused() {
    return isWedged() || (role instanceof Leader && !isServing());
  }

  /** Whether every other member was made equal to this primary and stays so. */
  public boolean isFullyInSync() {
    return role instanceof Leader leader && leader.isFullyInSync();
  }

  /** The other members that could lead at once, as an open primary knows. */
  public List<NodeId> equalMembers() {
    return leader().map(Leader::equalMembers).orElse(List.of());
  }

  /** Whether something about the next epoch was promised. */
  public boolean isWedged() {
    return chain.isWedged();
  }

  public int segment() {
    return segment;
  }

  /** What is asked of this segment here. */
  public DemandMeter demand() {
    return demand;
  }

  /** Whether this node is the primary in the known configuration. */
  public boolean isPrimary() {
    return configuration().primary().equals(context.self());
  }

  /** Whether this node is a member in the known configuration. */
  public boolean isMember() {
    return chain.isMember();
  }

  /** Whether the cluster may yet need this node: its copy, or its word of who follows. */
  public boolean isNeeded() {
    boolean departs = role instanceof Follower follower && follower.isDeparting();
    return isMember() || copy() != null || departs;
  }

  /**
   * Whether this node is bound to the known epoch, or a later one, whatever happens. Until then
   * nothing is said in it that others rely on: after a crash this node would not know it any more,
   * and take writes of the one before.
   */
  boolean isEpochDurable() {
    return record.isBound(configuration());
  }

  /** A record with the known epoch is on disk, perhaps. */
  void epochBecameDurable() {
    if (isEpochDurable()) {
      role.epochBecameDurable();
    }
  }

  /** When the known epoch began here. */
  long adoptedAtNanos() {
    return adoptedAtNanos;
  }

  /** As what this node began the epoch. */
  Succession succession() {
    return succession;
  }

  ConfigurationChain chain() {
    return chain;
  }

  /** The copy of a member. */
  SegmentCopy ownCopy() {
    SegmentCopy present = copy();
    if (present == null) {
      throw new IllegalStateException("no copy of segment " + segment + " at " + configuration());
    }
    return present;
  }

  /** What is on disk of this segment; {@link LocalCopy#markEqual} sees to the copy as well. */
  DurableRecord record() {
    return record;
  }

  /** Whether the copy equals the primary of this epoch but for what the primary still sends. */
  boolean isEqualLearner() {
    return local.isEqualLearner();
  }

  /** A step of a synchronisation in the present epoch. */
  ReplicaMessage carry(SyncMessage step) {
    return new ReplicaMessage.Sync(segment, configuration().epoch(), step);
  }

  /** The gathering is done and the own copy is the merge: the primary goes on to open its epoch. */
  void lead(HeldLease lease, List<NodeId> equal) {
    order.forgetPosition();
    role = Leader.afterMerge(this, context, lease, equal);
    repair.watch(role::tick);
  }

  /** The primary or a merge could not go on as it was: gathers anew. */
  void gatherAgain() {
    role.end("the merge of replicas was aborted");
    role = succession.beginAgain();
  }

  /** How far the segment has come on its way elsewhere, as its primary; null if it stays. */
  public @Nullable MoveProgress moveProgress() {
    return role.progress();
  }

  /** Who receives everything without being a member; none unless this node is the primary. */
  public List<NodeId> learners() {
    return role.learners();
  }

  /** A later epoch was decided: the role ends, and another one begins. */
  void adopted(Configuration previous, Configuration now) {
    wake();
    boolean wasEqual = copy() != null && (isOpen() || local.wasMadeEqualIn(previous.epoch()));
    role.end("epoch " + previous.epoch() + " has ended");
    adoptedAtNanos = context.nanos();
    context.output().happened(new ReplicaEvent.Adopted(now));
    local.setEqualLearner(false);
    repair.watch(openCopyIfMember);
    if (!isMember() && !previous.hasMember(context.self())) {
      repair.watch(local::dropLearnerCopy);
    }
    repair.watch(local::endLoad);
    role = succession.begin(previous, wasEqual);
    repair.watch(role::tick);
  }
}
