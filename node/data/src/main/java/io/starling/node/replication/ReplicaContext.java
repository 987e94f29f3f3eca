package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.lease.GrantedLeases;
import io.starling.node.load.HotKeys;
import io.starling.node.quota.LoopQuota;
import io.starling.node.quota.SegmentSum;
import io.starling.node.quota.Shortage;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReplicaOutput;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.node.replication.throttle.HandoverTurns;
import io.starling.node.replication.throttle.LoadTurns;
import io.starling.node.replication.throttle.MoveBudget;
import io.starling.node.replication.throttle.SyncPermits;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What all replicas of one loop share: who they are, their settings and outlets, and the time of
 * the present step.
 */
public final class ReplicaContext {
  private static final Comparator<Replica> MOST_URGENT_FIRST =
      Comparator.comparing(Replica::isOpening)
          .thenComparingLong(Replica::recentOperations)
          .reversed();

  /** Of what a synchronisation waits for: each end may hold a message back for that long. */
  private static final int HELD_PART = 5;

  private final NodeId self;
  private final ReplicaSettings settings;
  private final ReplicaOutput output;
  private final RandomGenerator random;
  private final GrantedLeases granted;
  private final PeerLiveness peers;
  private final PeerStalls stalls;
  private final LoopQuota quota;
  private final AcceptedLosses losses = new AcceptedLosses();
  private final HotKeys hotKeys = new HotKeys();
  private final KeyspaceCounters keyspace = new KeyspaceCounters();
  private final ReplicationBacklog backlog = new ReplicationBacklog();
  private final Eviction eviction;
  private final CleanupBudget cleanup = new CleanupBudget();
  private final Scrub scrub;
  private final TickSchedule schedule;
  private final SegmentSum usedBytes = new SegmentSum();
  private final SegmentSum garbageBytes = new SegmentSum();
  private final SegmentSum reserveBytes = new SegmentSum();
  private final SyncPermits permits;
  private final HandoverTurns handovers;
  private final MoveBudget moveBudget;
  private final LoadTurns loadTurns;
  private final long startedAtNanos;
  private Now now;
  private long standBackUntilNanos;
  private SortedSet<Integer> admitted = Collections.emptySortedSet();
  private List<NodeId> preferredSenders = List.of();
  private List<Replica> wantLeases = new ArrayList<>();
  private long nextId;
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
    this.random = random;
    this.quota = quota;
    this.eviction = new Eviction(self, quota, output, random);
    this.scrub = new Scrub(settings.audit(), start.monotonicNanos());
    this.granted = granted;
    this.schedule = new TickSchedule(granted, settings.lease());
    this.now = start;
    this.nextId = random.nextLong();
    this.startedAtNanos = start.monotonicNanos();
    this.standBackUntilNanos = start.monotonicNanos();
    this.peers = new PeerLiveness(settings.lease().grantedNanos());
    this.stalls = new PeerStalls(settings.lease());
    this.permits = new SyncPermits(settings.syncsMax());
    this.loadTurns = new LoadTurns(settings.loads());
    this.moveBudget =
        new MoveBudget(settings.sync().waitNanos() / HELD_PART, start.monotonicNanos());
    this.handovers = new HandoverTurns(settings.handovers(), settings.sealMax().toNanos());
  }

  /** Begins a step: this is the time for all that happens in it. */
  public void step(Now time) {
    now = time;
  }

  /**
   * This loop was late: what looks like the silence of others may be its own; take over nothing
   * yet.
   */
  public void standBack() {
    standBackUntilNanos = now.monotonicNanos() + settings.lease().grantedNanos();
  }

  /** Who wants leases sooner than at the next renewal; asking forgets it. */
  public List<Replica> takeThoseWhoWantLeases() {
    if (wantLeases.isEmpty()) {
      return List.of();
    }
    List<Replica> taken = wantLeases;
    wantLeases = new ArrayList<>();
    return taken;
  }

  /** When this loop last heard from whom. */
  public PeerLiveness peers() {
    return peers;
  }

  /** Who has lately been slow. */
  public PeerStalls stalls() {
    return stalls;
  }

  /** What this loop has lent. */
  public GrantedLeases granted() {
    return granted;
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

  /** Which keys of the loop are used most. */
  public HotKeys hotKeys() {
    return hotKeys;
  }

  public KeyspaceCounters keyspace() {
    return keyspace;
  }

  /** The nodes that an operator has given up. */
  AcceptedLosses losses() {
    return losses;
  }

  /**
   * An operator gives up a node that never returns.
   *
   * @param segment the only one that it is given up for; empty for all
   */
  public void acceptLoss(NodeId node, OptionalInt segment) {
    losses.accept(node, segment);
  }

  /** From now on copies of these segments, and of no others, may come to this node. */
  public void admit(SortedSet<Integer> segments) {
    admitted = Collections.unmodifiableSortedSet(new TreeSet<>(segments));
  }

  /** Whether there is room for a copy of a segment of which this node is no member. */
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

  /** Keeps what this loop's primaries hold within the limit of the node. */
  Eviction eviction() {
    return eviction;
  }

  /**
   * Lets time pass for the active replicas of this loop. If some wait for permits, those that are
   * to be opened come first, the hottest before the others. A bug in one replica does not keep the
   * others from theirs; it is thrown when all had their turn.
   *
   * @param replicas in the order of their segments
   */
  public void tick(Collection<Replica> replicas, IntFunction<@Nullable Replica> bySegment) {
    moveBudget.tick(nanos());
    if (peers.takeNewlyReachable(nanos())) {
      schedule.wakeAll();
    }
    List<Replica> due = schedule.due(bySegment, nanos());
    boolean someWait = permits.beginRound();
    List<Replica> inOrder = new ArrayList<>(due);
    inOrder.removeIf(replica -> schedule.skips(replica.segment()));
    if (someWait) {
      inOrder.sort(MOST_URGENT_FIRST);
    }
    try {
      forEach(inOrder, Replica::tick);
    } finally {
      permits.endRound();
      loadTurns.endRound();
      maintain(replicas, due);
    }
  }

  /** A bug that one of them runs into is thrown when all had their turn. */
  private static <T> void forEach(Iterable<T> all, Consumer<T> duty) {
    RuntimeException bug = null;
    for (T each : all) {
      try {
        duty.accept(each);
      } catch (RuntimeException thrown) {
        bug = bug == null ? thrown : bug;
      }
    }
    if (bug != null) {
      throw bug;
    }
  }

  /**
   * Measures what the copies of this loop take, brings it back within the limit, and rereads a part
   * of them.
   */
  private void maintain(Collection<Replica> replicas, List<Replica> ticked) {
    for (Replica replica : ticked) {
      SegmentCopy copy = replica.copy();
      boolean member = replica.isMember();
      usedBytes.set(replica.segment(), copy != null && member ? copy.usedBytes() : 0);
      garbageBytes.set(
          replica.segment(), copy != null && member ? copy.census().garbageBytes() : 0);
      reserveBytes.set(replica.segment(), copy != null && !member ? copy.usedBytes() : 0);
      schedule.ticked(replica);
    }
    quota.measured(usedBytes.total(), reserveBytes.total());
    quota.garbageMeasured(garbageBytes.total());
    handovers.outOf(replicas.size());
    eviction.tick(replicas, nanos());
    scrub.tick(replicas, nanos());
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

  /** What this loop may ship for copies on their way. */
  public MoveBudget moveBudget() {
    return moveBudget;
  }

  /** How many copies this loop is filled with at a time. */
  LoadTurns loadTurns() {
    return loadTurns;
  }

  /** From now on this loop ships no more than so much for copies on their way; infinite: any. */
  public void limitMoves(double bytesPerSecond) {
    moveBudget.limit(bytesPerSecond, nanos());
  }

  /** Bytes of frames that this loop has shipped for copies on their way, in and out. */
  public long movedBytes() {
    return moveBudget.spentBytes();
  }

  HandoverTurns handovers() {
    return handovers;
  }

  /** The time of the present step. */
  public Now now() {
    return now;
  }

  long nanos() {
    return now.monotonicNanos();
  }

  /** When this loop began. */
  long startedAtNanos() {
    return startedAtNanos;
  }

  boolean isStandingBack() {
    return nanos() - standBackUntilNanos < 0;
  }

  /**
   * A number that names a synchronisation or a question; never given twice by this process, nor, as
   * good as certainly, by another one.
   */
  long nextId() {
    return nextId++;
  }

  /** Does something once, when all that came in together was taken. */
  void atEndOfTurn(Runnable duty) {
    if (atEndOfTurn.isEmpty()) {
      output.endTurnSoon();
    }
    atEndOfTurn.add(duty);
  }

  /** The turn of the loop ends: what was put off until then is done. */
  public void endTurn() {
    List<Runnable> duties = atEndOfTurn;
    atEndOfTurn = new ArrayList<>();
    forEach(duties, Runnable::run);
  }

  /** Nobody serves a segment whose primary waits for its first leases: they are asked for now. */
  void wantLeases(Replica replica) {
    wantLeases.add(replica);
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
