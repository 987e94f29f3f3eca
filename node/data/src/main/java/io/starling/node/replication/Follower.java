package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.delta.DeltaDecoder;
import io.starling.forecast.shed.Rendezvous;
import io.starling.gossip.agreement.AgreementMessage.Propose;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.lease.HeldLease;
import io.starling.node.replication.protocol.ReadReceiver;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.AppendDelta;
import io.starling.node.replication.protocol.ReplicaMessage.AppendRefused;
import io.starling.node.replication.protocol.ReplicaMessage.AppendWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.replication.protocol.ReplicaMessage.Barrier;
import io.starling.node.replication.protocol.ReplicaMessage.BarrierReached;
import io.starling.node.replication.protocol.ReplicaMessage.CopySummary;
import io.starling.node.replication.protocol.ReplicaMessage.Departing;
import io.starling.node.replication.protocol.ReplicaMessage.DepartureNoted;
import io.starling.node.replication.protocol.ReplicaMessage.EntryReply;
import io.starling.node.replication.protocol.ReplicaMessage.EntryWanted;
import io.starling.node.replication.protocol.ReplicaMessage.EvictionWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Gather;
import io.starling.node.replication.protocol.ReplicaMessage.KeysUsed;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport;
import io.starling.node.replication.protocol.ReplicaMessage.MemoryFull;
import io.starling.node.replication.protocol.ReplicaMessage.NowOpen;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceReply;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Release;
import io.starling.node.replication.protocol.ReplicaMessage.Stage;
import io.starling.node.replication.protocol.ReplicaMessage.Sync;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsReply;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsWanted;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A member that is not the primary, a learner, or a node that only knows the configuration.
 *
 * <p>It holds what the primary sends, says what it holds, and is made equal. When the lease that it
 * gave has run out and the primary does not renew it, it proposes itself, after a wait that differs
 * from member to member (docs/design/replication.md#failover).
 */
final class Follower implements Role {
  /** Writes that wait for the epoch to be on disk; further ones are sent again. */
  private static final int EARLY_MAX = 256;

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final Configuration configuration;
  private final NodeId primary;
  private final boolean member;
  private final FollowerAppends appends;
  private final FollowerSync sync;
  private final LearnerCopy learner;
  private final long takeOverDelayNanos;
  private long newPrimaryUntilNanos;

  /**
   * A primary that has kept its leases writes at once in a new epoch. If no member took that, its
   * clients would wait until it sends again: many times as long as a sync takes.
   */
  private final List<Append> early = new ArrayList<>();

  /** It stays so, once it is. */
  private boolean epochDurable;

  private boolean takingOver;
  private long tookOverAtNanos;
  private long tellAtNanos;
  private boolean owesSummary;
  private @Nullable ConfirmedReads reads;
  private @Nullable HeldReadLease readLease;
  private @Nullable SuccessorLeases successorLeases;
  private final @Nullable Departure departure;

  /**
   * @param departs whether the node was a member, and is none
   */
  Follower(ReplicaState replica, ReplicaContext context, boolean departs) {
    this.replica = replica;
    this.context = context;
    this.configuration = replica.configuration();
    this.primary = configuration.primary();
    this.member = replica.isMember();
    this.appends = new FollowerAppends(replica, context, this::isSound);
    this.sync = new FollowerSync(replica, context, appends);
    this.learner = new LearnerCopy(replica, context);
    this.departure = departs ? new Departure(context, configuration) : null;
    this.tellAtNanos = context.nanos();
    this.newPrimaryUntilNanos = context.nanos() + context.settings().lease().grantedNanos();
    long step = context.settings().rankStep().toNanos();
    this.takeOverDelayNanos = rank() * step + context.random().nextLong(step + 1);
  }

  /**
   * How many members come before this one; another order for each segment, so that load spreads.
   */
  private int rank() {
    List<NodeId> others = configuration.othersThan(configuration.primary());
    return Math.max(
        0, Rendezvous.ranked(configuration.segment(), others, NodeId::low).indexOf(context.self()));
  }

  @Override
  public void receive(NodeId from, ReplicaMessage message) {
    boolean fromPrimary = from.equals(primary);
    if (fromPrimary && !member && !(message instanceof NowOpen)) {
      learner.wanted();
    }
    switch (message) {
      case Append append when fromPrimary -> append(append);
      case AppendDelta delta when fromPrimary -> append(delta);
      case Gather gather when fromPrimary -> summarise();
      case Sync step -> sync.receive(from, step.step());
      case Barrier barrier when fromPrimary -> barrier(barrier);
      case PresenceWanted wanted when fromPrimary -> tellPresence(wanted);
      case Stage stage when fromPrimary && !replica.isMember() -> learner.stage(stage);
      case Release release when fromPrimary && !replica.isMember() -> learner.release(release);
      case NowOpen open when fromPrimary ->
          context.output().happened(new ReplicaEvent.SuccessorOpened(open.segment(), open.epoch()));
      case NowOpen strayed -> {}
      case DepartureNoted noted -> {
        if (departure != null) {
          departure.noted(from);
        }
      }
      case Departing answered -> {}
      case VersionsReply told when fromPrimary -> told(told);
      case VersionsReply strayed -> {}
      case EntryWanted wanted -> tellEntry(from, wanted.key());
      case EntryReply strayed -> {}
      case VersionsWanted wanted -> FollowerReadValidator.refuseAll(replica, context, from, wanted);
      case Append strayed -> {}
      case AppendDelta strayed -> {}
      case AppendWanted strayed -> {}
      case Gather strayed -> {}
      case Barrier strayed -> {}
      case Stage strayed -> {}
      case PresenceWanted strayed -> {}
      case PresenceReply strayed -> {}
      case Release strayed -> {}
      case LearnerReport strayed -> {}
      case Appended strayed -> {}
      case AppendRefused strayed -> {}
      case MemoryFull strayed -> {}
      case CopySummary strayed -> {}
      case EvictionWanted strayed -> {}
      case KeysUsed strayed -> {}
      case BarrierReached strayed -> {}
      case ReplicaMessage.ConfigurationWanted answered -> {}
    }
  }

  /**
   * Takes a read that is to be answered from the own copy, on the primary's word.
   *
   * @return false if it cannot be; the receiver then hears nothing
   */
  boolean read(SegmentRequest request, ReadReceiver receiver) {
    boolean mayAnswer =
        isSound()
            && !replica.order().isIncomplete()
            && replica.copy() != null
            && !replica.isWedged()
            && !replica.damage().exists()
            && !configuration.primary().equals(context.self());
    if (!mayAnswer) {
      return false;
    }
    ConfirmedReads taking = reads;
    if (taking == null) {
      taking = new ConfirmedReads(replica, context);
      reads = taking;
    }
    return taking.take(request, receiver);
  }

  FollowerAppends appends() {
    return appends;
  }

  /** Null until a read has come that a lease would let this node answer. */
  @Nullable HeldReadLease readLease() {
    return readLease;
  }

  /** For such a read; null if this node can hold no lease. */
  @Nullable HeldReadLease openReadLease() {
    if (readLease == null
        && member
        && configuration.featureLevel() >= FeatureLevel.RESILIENT
        && context.readLeaseRule().isOn()) {
      readLease = new HeldReadLease(replica, context);
    }
    return readLease;
  }

  private void told(VersionsReply answer) {
    ConfirmedReads waiting = reads;
    if (waiting != null) {
      waiting.told(answer);
    }
  }

  private void append(AppendDelta message) {
    SegmentCopy copy = replica.copy();
    Version version = new Version(message.epoch(), message.sequence());
    Write write = copy == null ? null : DeltaDecoder.decode(message.delta(), version, copy);
    if (write != null) {
      append(new Append(message.segment(), message.epoch(), write));
    } else {
      context
          .output()
          .send(primary, new AppendWanted(message.segment(), message.epoch(), message.sequence()));
    }
  }

  private void append(Append append) {
    if (replica.isWedged()) {
      return;
    }
    epochDurable = epochDurable || replica.isEpochDurable();
    if (!epochDurable) {
      if (early.size() < EARLY_MAX) {
        early.add(append);
      }
      return;
    }
    if (!member && replica.copy() == null) {
      if (!sync.appendInBulk(append)) {
        learner.report();
      }
      return;
    }
    replica.demand().appended(append.write());
    appends.receive(append);
  }

  /** The asker sees for itself whether it is the entry that it has lost. */
  private void tellEntry(NodeId asker, Key key) {
    SegmentCopy copy = replica.copy();
    Optional<Entry> held =
        copy == null
            ? Optional.empty()
            : replica
                .damage()
                .tryRead(() -> Optional.ofNullable(copy.get(key)))
                .flatMap(entry -> entry);
    EntryReply answer =
        new EntryReply(replica.segment(), configuration.epoch(), key, held.orElse(null));
    context.output().send(asker, answer);
  }

  private void tellPresence(PresenceWanted wanted) {
    if (isSound() && replica.copy() != null && !replica.isWedged()) {
      PresenceReply told = new PresenceReply(wanted.segment(), wanted.epoch(), wanted.number());
      context.output().send(primary, told);
    }
  }

  /** Whether the copy is known to lack nothing that this node has acknowledged. */
  private boolean isSound() {
    return !replica.marks().suspect() && (replica.isMember() || replica.isEqualLearner());
  }

  /**
   * The primary opens this epoch, or wants a sign of life: from here on nothing of an older epoch
   * is taken, not even after a crash, so it waits until the epoch is on disk. What no member says
   * counts in nothing. Also said unasked to a primary that takes for equal what has become suspect.
   */
  private void summarise() {
    if (replica.isWedged()) {
      return;
    }
    owesSummary = !replica.isEpochDurable();
    if (owesSummary) {
      return;
    }
    context.output().send(configuration.primary(), replica.local().summary());
  }

  @Override
  public void refusedLease() {
    if (!replica.isEpochDurable()) {
      // The primary is alive; it is this node's disk that is late.
      newPrimaryUntilNanos = context.nanos() + context.settings().lease().grantedNanos();
    }
    summarise();
  }

  @Override
  public void proposed(NodeId from, Propose propose) {
    if (successorLeases == null && from.equals(configuration.primary())) {
      successorLeases = SuccessorLeases.of(propose, configuration, context);
      if (successorLeases != null) {
        context.requestLeases(replica.segment());
      }
    }
  }

  @Override
  public List<NodeId> grantorsToAsk() {
    return successorLeases == null ? List.of() : successorLeases.grantorsToAsk(context.nanos());
  }

  @Override
  public void leaseGrantedBy(NodeId member, long trustedUntilNanos) {
    if (successorLeases != null) {
      successorLeases.leaseGrantedBy(member, trustedUntilNanos);
    }
  }

  @Override
  public @Nullable HeldLease leaseFor(Configuration next) {
    return successorLeases == null ? null : successorLeases.leaseFor(next);
  }

  /** What was held back until then can be said, and taken. */
  @Override
  public void epochBecameDurable() {
    if (owesSummary) {
      summarise();
    }
    List<Append> waited = List.copyOf(early);
    early.clear();
    for (Append append : waited) {
      replica.damage().tryRun(() -> append(append));
    }
  }

  /** A suspect copy does not know what it has lost: it says nothing until it is made equal. */
  private void barrier(Barrier barrier) {
    if (!isSound()) {
      return;
    }
    BarrierReached reached =
        new BarrierReached(barrier.segment(), barrier.epoch(), barrier.sequence());
    context.output().whenLogDurable(() -> context.output().send(primary, reached));
  }

  @Override
  public void copyChanged() {
    readLease = null;
    appends.clear();
    sync.end();
  }

  /** Asks to be made equal, again and again: nobody else knows what is missing here. */
  private void askForSync() {
    boolean hasGaps =
        replica.order().isIncomplete() && isSound() && !replica.isPrimary() && !sync.isReceiving();
    boolean asks = (replica.marks().suspect() || hasGaps) && replica.copy() != null;
    if (asks && !replica.damage().exists() && context.nanos() - tellAtNanos >= 0) {
      tellAtNanos = context.nanos() + context.settings().resendAfter().toNanos();
      summarise();
    }
  }

  @Override
  public void tick() {
    appends.tick();
    sync.tick();
    ConfirmedReads waiting = reads;
    if (waiting != null) {
      waiting.tick();
    }
    askForSync();
    if (departure != null) {
      departure.tick();
    }
    if (!replica.isMember()) {
      learner.tick();
    } else if (!replica.isWedged() && isTimeToTakeOver()) {
      takeOver();
    }
  }

  @Override
  public boolean hasWork() {
    if (appends.hasWork()
        || sync.hasWork()
        || (reads != null && reads.hasWork())
        || isDeparting()) {
      return true;
    }
    return replica.isMember()
        && (replica.isPrimary()
            || context.peers().isDisconnected(configuration.primary())
            || !context.granted().isLent(replica.segment(), context.nanos()));
  }

  /** Whether those who follow are not known yet to know that this node is no member any more. */
  boolean isDeparting() {
    return departure != null && !departure.isOver();
  }

  private boolean isTimeToTakeOver() {
    long now = context.nanos();
    // A sole member has no peer that its own stall could make seem silent.
    boolean deferred = context.areTakeoversDeferred() && configuration.members().size() > 1;
    if (deferred
        || context.isInquiring()
        || replica.copy() == null
        || replica.mayHaveReadLeases()) {
      return false;
    }
    if (configuration.primary().equals(context.self())) {
      return isFit() || now - context.startedAtNanos() > timeoutNanos();
    }
    if (!isFit() && context.peers().isReachable(configuration.primary(), now)) {
      // It makes this copy equal, however long that takes, or takes over anew by itself.
      return false;
    }
    long silentFor =
        Math.min(
            now - LeaseGrantPolicy.boundUntilNanos(configuration, context),
            now - newPrimaryUntilNanos);
    // To a node that has just started, those who serve have yet to find the way.
    silentFor = Math.min(silentFor, now - context.startedAtNanos() - timeoutNanos());
    boolean goesLast = !isFit() || context.isAiling(context.self());
    // A far member takes its turn after all near ones.
    long farNanos =
        context.answersLate(context.self())
            ? configuration.members().size() * context.settings().rankStep().toNanos()
            : 0;
    long delay = takeOverDelayNanos + (goesLast ? timeoutNanos() : farNanos);
    return silentFor > delay
        && silentFor > delay + context.stalls().graceNanos(configuration.primary(), now);
  }

  private boolean isFit() {
    return !replica.marks().suspect();
  }

  /**
   * A suspect copy leaves the role to others, but not for ever: if all are suspect somebody must
   * gather them.
   */
  private long timeoutNanos() {
    return 4 * context.settings().lease().grantedNanos();
  }

  private void takeOver() {
    long now = context.nanos();
    if (takingOver && now - tookOverAtNanos < timeoutNanos()) {
      return;
    }
    takingOver = true;
    tookOverAtNanos = now;
    context
        .output()
        .happened(
            new ReplicaEvent.TakingOver(
                configuration.segment(), configuration.epoch(), configuration.primary()));
    replica.chain().propose(replica.failover().propose(configuration, context.self()), now);
  }

  @Override
  public void end(String reason) {
    appends.clear();
    sync.end();
    ConfirmedReads waiting = reads;
    if (waiting != null) {
      waiting.end();
    }
  }
}
