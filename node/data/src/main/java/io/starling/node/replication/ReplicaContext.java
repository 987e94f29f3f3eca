package io.starling.node.replication;

import io.starling.antientropy.delta.DeltaEncoder;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.cleanup.CleanupBudget;
import io.starling.node.eviction.Eviction;
import io.starling.node.lease.GrantedLeases;
import io.starling.node.lease.HolderRecord;
import io.starling.node.lease.ReadLeaseRule;
import io.starling.node.load.HotKeys;
import io.starling.node.quota.Headroom;
import io.starling.node.quota.LoopQuota;
import io.starling.node.quota.Shortage;
import io.starling.node.replication.protocol.AilingNodes;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReplicaOutput;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.node.replication.throttle.AcknowledgementTimes;
import io.starling.node.replication.throttle.HandoverTurns;
import io.starling.node.replication.throttle.LoadTurns;
import io.starling.node.replication.throttle.MoveBudget;
import io.starling.node.replication.throttle.SyncPermits;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What all replicas of one loop share: the node's id, settings, output and budgets, and the time of
 * the current step. It knows no replica; {@link ReplicaTicker} does the work that spans them.
 */
public final class ReplicaContext {
  /** Each end of a move may delay a message by the synchronisation's timeout divided by this. */
  private static final int MOVE_DELAY_DIVISOR = 5;

  private final NodeId self;
  private final ReplicaSettings settings;
  private final ReplicaOutput output;
  private final RandomGenerator random;
  private final GrantedLeases granted;
  private final PeerLiveness peers;
  private final PeerStalls stalls;
  private final LoopQuota quota;
  private final AcceptedLosses losses = new AcceptedLosses();
  private final ShortcutKey shortcutKey = new ShortcutKey();
  private final HotKeys hotKeys = new HotKeys();
  private final KeyspaceCounters keyspace = new KeyspaceCounters();
  private final ReplicationBacklog backlog = new ReplicationBacklog();
  private final DeltaEncoder deltas;
  private final Eviction eviction;
  private final CleanupBudget cleanup = new CleanupBudget();
  private final TickSchedule schedule;
  private final SyncPermits permits;
  private final HandoverTurns handovers;
  private final MoveBudget moveBudget;
  private final LoadTurns loadTurns;
  private final long startedAtNanos;
  private final Map<NodeId, HolderRecord> holderRecords = new TreeMap<>();
  private ReadLeaseRule readLeaseRule = ReadLeaseRule.DEFAULT;
  private Now now;
  private long nanos;
  private @Nullable NodeId heardInStep;
  private long noTakeoverUntilNanos;
  private SortedSet<Integer> admitted = Collections.emptySortedSet();
  private List<NodeId> preferredSenders = List.of();
  private List<Integer> leaseRequests = new ArrayList<>();
  private long nextId;
  private boolean repairing;
  private boolean inquiring;
  private Duration diskAge = Duration.ZERO;
  private final AcknowledgementTimes acknowledgements = new AcknowledgementTimes();
  private AilingNodes ailing = AilingNodes.NONE;
  private int targetLevel = FeatureLevel.STRINGS;
  private List<Runnable> atEndOfTurn = new ArrayList<>();

  public ReplicaContext(
      NodeId self,
      ReplicaSettings settings,
      ReplicaOutput output,
      RandomGenerator random,
      LoopQuota quota,
      GrantedLeases granted,
      Now start) {
    this.self = self;
    this.settings = settings;
    this.output = output;
    this.deltas = new DeltaEncoder(settings.forcesDeltas());
    this.random = random;
    this.quota = quota;
    this.eviction = new Eviction(self, quota, random);
    this.granted = granted;
    this.schedule = new TickSchedule(granted, settings.lease());
    this.now = start;
    this.nanos = start.monotonicNanos();
    this.nextId = random.nextLong();
    this.startedAtNanos = start.monotonicNanos();
    this.noTakeoverUntilNanos = start.monotonicNanos();
    this.peers = new PeerLiveness(settings.lease().grantedNanos());
    this.stalls = new PeerStalls(settings.lease());
    this.permits = new SyncPermits(settings.syncsMax());
    this.loadTurns = new LoadTurns(settings.loads());
    this.moveBudget =
        new MoveBudget(settings.sync().waitNanos() / MOVE_DELAY_DIVISOR, start.monotonicNanos());
    this.handovers = new HandoverTurns(settings.handovers(), settings.sealMax().toNanos());
  }

  /** Begins a step: this is the time for all that happens in it. */
  @SuppressWarnings("ReferenceEquality") // The steps of a batch share one.
  public void step(Now time) {
    if (time != now) {
      now = time;
      heardInStep = null;
      nanos = time.monotonicNanos();
    }
  }

  /** Begins a step with a message of a peer. */
  @SuppressWarnings("ReferenceEquality") // The messages of a batch share both.
  public void heard(NodeId peer, Now time) {
    if (time != now || peer != heardInStep) {
      step(time);
      peers.heard(peer, nanos);
      heardInStep = peer;
    }
  }

  /** Whether {@link #takeLeaseRequests} has any. */
  public boolean wantsLeases() {
    return !leaseRequests.isEmpty();
  }

  /** The connection to a peer broke. */
  public void lost(NodeId peer) {
    heardInStep = null;
    peers.lost(peer);
    stalls.lost(peer);
  }

  /**
   * This loop has stalled, so its peers only seem silent: no takeover starts for one lease time.
   */
  public void deferTakeovers() {
    noTakeoverUntilNanos = now.monotonicNanos() + settings.lease().grantedNanos();
  }

  /** Returns and clears the segments that need leases before the next heartbeat. */
  public List<Integer> takeLeaseRequests() {
    if (leaseRequests.isEmpty()) {
      return List.of();
    }
    List<Integer> taken = leaseRequests;
    leaseRequests = new ArrayList<>();
    return taken;
  }

  /** When this loop last heard from each peer. */
  public PeerLiveness peers() {
    return peers;
  }

  DeltaEncoder deltas() {
    return deltas;
  }

  /** Which peers have been slow recently. */
  public PeerStalls stalls() {
    return stalls;
  }

  /** The leases that this loop has granted. */
  public GrantedLeases granted() {
    return granted;
  }

  public ReadLeaseRule readLeaseRule() {
    return readLeaseRule;
  }

  public void setReadLeaseRule(ReadLeaseRule rule) {
    readLeaseRule = rule;
  }

  HolderRecord holderRecord(NodeId node) {
    return holderRecords.computeIfAbsent(node, _ -> new HolderRecord(settings.lease()));
  }

  public NodeId self() {
    return self;
  }

  public ReplicaSettings settings() {
    return settings;
  }

  ReplicaOutput output() {
    return output;
  }

  RandomGenerator random() {
    return random;
  }

  ShortcutKey shortcutKey() {
    return shortcutKey;
  }

  /** Which keys of the loop are used most. */
  public HotKeys hotKeys() {
    return hotKeys;
  }

  public KeyspaceCounters keyspace() {
    return keyspace;
  }

  /** The nodes whose loss an operator has accepted. */
  AcceptedLosses losses() {
    return losses;
  }

  /**
   * An operator accepts that a node will never return.
   *
   * @param segment the only segment to which this applies; empty for all
   */
  public void acceptLoss(NodeId node, OptionalInt segment) {
    losses.accept(node, segment);
  }

  /** Sets whether this node may have been a member of segments that it has no record of. */
  public void setRepairing(boolean isRepairing) {
    repairing = isRepairing;
  }

  boolean isRepairing() {
    return repairing;
  }

  /** Sets whether peers are still being asked if the disk is outdated. Nothing is proposed then. */
  public void setInquiring(boolean isInquiring) {
    inquiring = isInquiring;
  }

  boolean isInquiring() {
    return inquiring;
  }

  /** Sets for how long the data directory had not been written when this process started. */
  public void setDiskAge(Duration age) {
    diskAge = age;
  }

  Duration diskAge() {
    return diskAge;
  }

  public void setAiling(AilingNodes nodes) {
    ailing = nodes;
  }

  /** Whether a node, this or another, is much slower than the rest or partly cut off. */
  public boolean isAiling(NodeId node) {
    return ailing.nodes().contains(node);
  }

  /** Whether a node ails or is far, so that no write should wait for it. */
  public boolean answersLate(NodeId node) {
    return isAiling(node) || ailing.far().contains(node);
  }

  public AcknowledgementTimes acknowledgements() {
    return acknowledgements;
  }

  /** The round trip to a node when nothing queues; 0 if it is not known. */
  long distanceNanos(NodeId node) {
    return TimeUnit.MILLISECONDS.toNanos(ailing.distances().getOrDefault(node, 0));
  }

  /** Whether this node should let its leases lapse, because these members can do without it. */
  boolean abdicatesTo(List<NodeId> members, Configuration configuration) {
    return ailing.abdicates()
        && members.stream().filter(node -> !isAiling(node) && !peers.isSilent(node, nanos)).count()
            >= configuration.majority();
  }

  /** Sets the segments of which this node accepts new copies. */
  public void admit(SortedSet<Integer> segments) {
    admitted = Collections.unmodifiableSortedSet(new TreeSet<>(segments));
  }

  /** Whether space is reserved for a new copy of this segment. */
  boolean admits(int segment) {
    return admitted.contains(segment);
  }

  /** Sets the nodes that should send copies in this node's place where they can, the best first. */
  public void preferSenders(List<NodeId> nodes) {
    preferredSenders = List.copyOf(nodes);
  }

  List<NodeId> preferredSenders() {
    return preferredSenders;
  }

  LoopQuota quota() {
    return quota;
  }

  /** Why other primaries should send this node no more data; null if it has room. */
  public @Nullable Shortage shortage() {
    if (quota.isDiskShort()) {
      return Shortage.STORE;
    }
    return eviction.hasRoomAsBackup() ? null : Shortage.MEMORY;
  }

  /** What automatic transfers may add to this node. */
  public Headroom headroom() {
    return Headroom.of(quota.limitBytes(), quota.nodeUsedBytes(), eviction.isEvicting(nanos()));
  }

  /** This loop's part in keeping the node within its memory limit. */
  Eviction eviction() {
    return eviction;
  }

  /**
   * Applies an action to every element even if it throws, and then rethrows the first exception.
   */
  static <T> void forEachDespiteErrors(Iterable<T> all, Consumer<T> action) {
    RuntimeException bug = null;
    for (T each : all) {
      try {
        action.accept(each);
      } catch (RuntimeException thrown) {
        bug = bug == null ? thrown : bug;
      }
    }
    if (bug != null) {
      throw bug;
    }
  }

  public TickSchedule schedule() {
    return schedule;
  }

  /** How long this loop needs no tick, up to a limit. */
  public long idleNanos(long limitNanos) {
    return eviction.evicts() ? 0 : schedule.idleNanos(nanos(), limitNanos);
  }

  /** Large values are moving between the nodes: other messages may wait behind them. */
  public void noteBulkTraffic() {
    backlog.noteBulkTraffic(nanos());
  }

  ReplicationBacklog backlog() {
    return backlog;
  }

  CleanupBudget cleanup() {
    return cleanup;
  }

  SyncPermits permits() {
    return permits;
  }

  /** This loop's bandwidth for moves. */
  public MoveBudget moveBudget() {
    return moveBudget;
  }

  /** Limits how many copies this loop loads at a time. */
  LoadTurns loadTurns() {
    return loadTurns;
  }

  /** Sets this loop's bandwidth for moves; infinity removes the limit. */
  public void limitMoves(double bytesPerSecond) {
    moveBudget.limit(bytesPerSecond, nanos());
  }

  /** The bytes that this loop has sent and received for moves. */
  public long movedBytes() {
    return moveBudget.spentBytes();
  }

  HandoverTurns handovers() {
    return handovers;
  }

  /** The time of the current step. */
  public Now now() {
    return now;
  }

  long nanos() {
    return nanos;
  }

  /** When this loop began. */
  long startedAtNanos() {
    return startedAtNanos;
  }

  boolean areTakeoversDeferred() {
    return nanos() - noTakeoverUntilNanos < 0;
  }

  /** An id for a synchronisation or a query. It starts at random, so processes do not share ids. */
  long nextId() {
    return nextId++;
  }

  /** Runs a task once, after all inputs of this turn of the loop. */
  void atEndOfTurn(Runnable task) {
    if (atEndOfTurn.isEmpty()) {
      output.endTurnSoon();
    }
    atEndOfTurn.add(task);
  }

  /** Runs the tasks that wait for the end of the turn. */
  public void endTurn() {
    List<Runnable> tasks = atEndOfTurn;
    atEndOfTurn = new ArrayList<>();
    forEachDespiteErrors(tasks, Runnable::run);
  }

  /**
   * Asks for leases at the end of this step: a segment is unavailable until its primary has them.
   */
  void requestLeases(int segment) {
    leaseRequests.add(segment);
  }

  /** The feature level to which primaries take their segments. */
  int targetLevel() {
    return targetLevel;
  }

  public void raiseTargetLevel(int level) {
    if (level > targetLevel) {
      targetLevel = level;
      schedule.wakeAll();
    }
  }
}
