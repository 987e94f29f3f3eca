package io.starling.node.shard;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.gossip.agreement.AgreementMessage;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.lease.GrantedLeases;
import io.starling.node.lease.LearnedLists;
import io.starling.node.lease.LeaseMessage;
import io.starling.node.lease.LeaseMessage.LeaseAnswer;
import io.starling.node.lease.LeaseMessage.LeaseRenewal;
import io.starling.node.lease.LeaseMessage.LeaseRequest;
import io.starling.node.lease.LeaseMessage.ListUnknown;
import io.starling.node.lease.LeaseMessage.SegmentEpoch;
import io.starling.node.lease.LeaseRequests;
import io.starling.node.load.HotKeys;
import io.starling.node.load.RoundTrips;
import io.starling.node.quota.LoopQuota;
import io.starling.node.replication.CopyComparison;
import io.starling.node.replication.KeyspaceCounters;
import io.starling.node.replication.Replica;
import io.starling.node.replication.ReplicaContext;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReadReceiver;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.node.replication.protocol.SegmentPause;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.replication.throttle.HeartbeatDelays;
import io.starling.node.replication.throttle.MoveBucket;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.transaction.driver.TransactionRecovery;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import io.starling.storage.keyspace.TransactionRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The segments of one loop. Every input begins a step with its own {@link Now}.
 *
 * <p>A node with {@code loopCount} loops keeps segment {@code s} on loop {@code s mod loopCount};
 * the other nodes need not have as many.
 */
public final class Shard {
  /** Longest time between two ticks that does not make a loop distrust its own view. */
  private static final int TICKS_LATE_DIVISOR = 3;

  /** New primaries that ask for their leases by themselves, between two heartbeats. */
  private static final int ASKED_AT_ONCE_MAX = 64;

  private final LoopPlace place;
  private final ReplicaContext context;
  private final ShardOutput output;
  private final LeaseRequests leaseRequests;
  private final LearnedLists learnedLists = new LearnedLists();
  private final RoundTrips roundTrips = new RoundTrips();
  private final HeartbeatDelays heartbeats = new HeartbeatDelays();
  private final ReplicaTable replicas = new ReplicaTable();
  private final SnapshotCache snapshots = new SnapshotCache();
  private final long renewalNanos;
  private long renewAtNanos;

  /** The time of the last tick, or the end of the sleep that followed it. */
  private long tickedAtNanos;

  /**
   * Which of a node's loops this is.
   *
   * @param loop 0 to {@code loopCount - 1}
   * @param mayHaveGranted whether an earlier process of this node may have lent leases that still
   *     run
   */
  public record LoopPlace(NodeId self, int loop, int loopCount, boolean mayHaveGranted) {}

  public Shard(
      LoopPlace place,
      ReplicaSettings settings,
      ShardOutput output,
      RandomGenerator random,
      LoopQuota quota,
      Now now) {
    this.place = place;
    this.output = output;
    GrantedLeases granted =
        new GrantedLeases(settings.lease(), place.mayHaveGranted(), now.monotonicNanos());
    this.context = new ReplicaContext(place.self(), settings, output, random, quota, granted, now);
    this.leaseRequests =
        new LeaseRequests(settings.lease(), random.nextLong(), place.loop(), place.loopCount());
    this.renewalNanos = settings.lease().renewal().toNanos();
    this.renewAtNanos = now.monotonicNanos();
    this.tickedAtNanos = now.monotonicNanos();
  }

  /** Adds a segment with what is durably known of it; before {@link #start}. */
  public void add(SegmentRecord record, boolean hasCopy) {
    replicas.add(new Replica(context, record, hasCopy));
  }

  /** Called once, when all known segments were added. */
  public void start(Now now) {
    context.step(now);
    replicas.all().forEach(Replica::start);
  }

  /** Takes a message about a chain of configurations. */
  public void receive(NodeId from, AgreementMessage message, Now now) {
    heard(from, now);
    Replica replica = replicas.get(message.segment());
    if (replica != null) {
      replica.receive(from, message);
    } else if (message instanceof AgreementMessage.Decided decided) {
      learn(decided.configuration(), now);
    }
    askForNewPrimaries(now);
  }

  /** Takes a message of another replica. */
  public void receive(NodeId from, ReplicaMessage message, Now now) {
    heard(from, now);
    Replica replica = replicas.get(message.segment());
    if (replica != null) {
      replica.receive(from, message);
      askForNewPrimaries(now);
    } else {
      output.send(from, new ReplicaMessage.ConfigurationWanted(message.segment(), message.epoch()));
    }
  }

  /** Takes a heartbeat or its answer. */
  public void receive(NodeId from, LeaseMessage message, Now now) {
    heard(from, now);
    switch (message) {
      case LeaseRequest request -> {
        learnedLists.learn(from, request);
        grantLease(from, request.nonce(), request.asked(), /* half= */ false);
      }
      case LeaseRenewal renewal -> renew(from, renewal);
      case LeaseAnswer answer -> lent(from, answer);
      case ListUnknown unknown -> {
        if (leaseRequests.unknownTo(from, unknown.nonce())) {
          renewAtNanos = now.monotonicNanos();
          context.schedule().wakeLoop();
        }
      }
    }
  }

  private void renew(NodeId asker, LeaseRenewal renewal) {
    List<SegmentEpoch> asked = learnedLists.find(asker, renewal);
    if (asked == null) {
      output.send(asker, new ListUnknown(renewal.nonce()));
    } else {
      grantLease(asker, renewal.nonce(), asked, renewal.half());
    }
  }

  private void lent(NodeId grantor, LeaseAnswer answer) {
    long now = context.now().monotonicNanos();
    context.peers().reported(grantor, answer.shortage());
    leaseRequests
        .tookNanos(grantor, answer, now)
        .ifPresent(
            nanos -> {
              roundTrips.took(grantor, nanos);
              heartbeats.answered(grantor, nanos);
              context.stalls().answered(grantor, nanos, now);
            });
    leaseRequests.answered(
        grantor,
        answer,
        (segment, epoch, untilNanos) -> {
          Replica replica = replicas.get(segment);
          if (replica != null) {
            replica.leaseGrantedBy(grantor, epoch, untilNanos);
          }
        });
  }

  /** The connection to a node broke. */
  public void disconnected(NodeId peer, Now now) {
    context.step(now);
    context.peers().lost(peer);
    context.stalls().lost(peer);
    leaseRequests.disconnected(peer);
    roundTrips.forget(peer);
    learnedLists.forget(peer);
    replicas.all().forEach(replica -> replica.disconnected(peer));
  }

  /** Large values are moving between the nodes. */
  public void noteBulkTraffic() {
    context.noteBulkTraffic();
  }

  /** A message of a node has come, for this shard or not. */
  public void heard(NodeId from, Now now) {
    context.step(now);
    context.peers().heard(from, now.monotonicNanos());
  }

  private void grantLease(NodeId asker, long nonce, List<SegmentEpoch> list, boolean half) {
    context.stalls().asked(asker, context.now().monotonicNanos());
    List<Integer> refused = new ArrayList<>();
    boolean concerned = false;
    for (SegmentEpoch asked : list) {
      if (asked.segment() % place.loopCount() == place.loop()) {
        concerned = true;
        Replica replica = replicas.get(asked.segment());
        if (replica == null || !replica.grantLease(asker, asked.epoch(), half)) {
          refused.add(asked.segment());
        }
      }
    }
    if (concerned) {
      output.send(
          asker,
          new LeaseAnswer(nonce, place.loop(), place.loopCount(), refused, context.shortage()));
    }
  }

  /** Takes a configuration that came by gossip. */
  public void learn(Configuration decided, Now now) {
    context.step(now);
    Replica replica = replicas.get(decided.segment());
    if (replica != null) {
      replica.learn(decided);
      askForNewPrimaries(now);
    } else {
      replicas.add(Replica.learned(context, decided));
      output.happened(new ReplicaEvent.Adopted(decided));
    }
  }

  /** Evaluates a request, or says why not and where to go. */
  public Evaluation submit(SegmentRequest request, ReplyReceiver reply, Now now) {
    context.step(now);
    Replica replica = replicas.get(request.segment());
    return replica == null
        ? new Evaluation.NotServed(Evaluation.Reason.NO_COPY, null)
        : replica.submit(request, reply);
  }

  /**
   * Takes a read that this node is to answer from its own copy, on the primary's word; asked about
   * at {@link #endTurn}.
   *
   * @return false if it cannot; the receiver then hears nothing
   */
  public boolean readConfirmed(SegmentRequest request, ReadReceiver receiver, Now now) {
    context.step(now);
    Replica replica = replicas.get(request.segment());
    return replica != null && replica.readConfirmed(request, receiver);
  }

  /** Whether nothing was heard of a node for as long as a lease lasts. */
  public boolean isSilent(NodeId node, Now now) {
    return context.peers().isSilent(node, now.monotonicNanos());
  }

  /**
   * The turn of the loop ends: what was written in it is sent, and what is asked of primaries for
   * reads that were taken in it. To be called soon after {@link ShardOutput#endTurnSoon}.
   */
  public void endTurn(Now now) {
    context.step(now);
    context.endTurn();
  }

  /**
   * An operator gives up a node that never returns.
   *
   * @param segment the only one that it is given up for; empty for all
   */
  public void acceptLoss(NodeId node, OptionalInt segment) {
    context.acceptLoss(node, segment);
  }

  /** A scan has passed over a damaged entry. */
  public void foundDamaged(int segment, Key key) {
    Replica replica = replicas.get(segment);
    if (replica != null) {
      replica.foundDamaged(key);
    }
  }

  /**
   * Compares all copies of a segment, if its open primary is here: see {@link CopyComparison}.
   *
   * @return how many copies the listener hears of; empty if the primary is not here
   */
  public OptionalInt compareCopies(int segment, CopyComparison.Listener listener, Now now) {
    context.step(now);
    Replica replica = replicas.get(segment);
    return replica == null ? OptionalInt.empty() : CopyComparison.begin(replica, listener);
  }

  /** Where segments should be; their serving primaries work towards it. */
  public void aimAt(SortedMap<Integer, TargetConfiguration> aims, Now now) {
    context.step(now);
    aims.forEach(
        (segment, aim) -> {
          Replica replica = replicas.get(segment);
          if (replica != null) {
            replica.aimAt(aim);
          }
        });
  }

  /** From now on this loop ships no more than so much for copies on their way; infinite: any. */
  public void limitMoves(double bytesPerSecond, Now now) {
    context.step(now);
    context.limitMoves(bytesPerSecond);
  }

  /** Pays for copies from a bucket that all loops of the node share. */
  public void shareMoves(MoveBucket bucket) {
    context.moveBudget().share(bucket);
  }

  /** Safe to read from any thread. */
  public HeartbeatDelays heartbeats() {
    return heartbeats;
  }

  /** Copies of these segments, and of no others, may come to this node. */
  public void admit(SortedSet<Integer> segments) {
    context.admit(segments);
  }

  /** See {@link ReplicaContext#preferSenders}. */
  public void preferSenders(List<NodeId> nodes) {
    context.preferSenders(nodes);
  }

  /** Lets time pass; to be called every few milliseconds, a small part of a lease. */
  public void tick(Now now) {
    context.step(now);
    long late = now.monotonicNanos() - tickedAtNanos;
    tickedAtNanos = now.monotonicNanos();
    if (late > context.settings().lease().grantedNanos() / TICKS_LATE_DIVISOR) {
      context.standBack();
      context.peers().stoodStill(late, now.monotonicNanos());
    }
    try {
      context.tick(replicas.all(), replicas::get);
    } finally {
      askForNewPrimaries(now);
      if (now.monotonicNanos() - renewAtNanos >= 0) {
        renewAtNanos = now.monotonicNanos() + renewalNanos;
        askedByPeer(context.schedule().possiblePrimaries(replicas::get))
            .forEach(
                (peer, asked) ->
                    leaseRequests
                        .ask(peer, asked, now.monotonicNanos())
                        .forEach(message -> output.send(peer, message)));
      }
    }
  }

  /**
   * Lets the driver skip ticks if all segments are quiescent. Call it right after a tick.
   *
   * @param wake runs if an input ends the sleep early
   * @return nanoseconds from that tick until the next one is needed; 0 if segments are active
   */
  public long sleep(long limitNanos, Runnable wake) {
    long nanos = context.idleNanos(Math.min(limitNanos, renewAtNanos - tickedAtNanos));
    if (nanos > 0) {
      tickedAtNanos += nanos;
      context.schedule().onWake(wake);
    }
    return nanos;
  }

  /** Whether ticks pass over a segment. */
  public boolean isQuiescent(int segment) {
    return context.schedule().isQuiescent(segment);
  }

  /** The state of all segments. A lease that has lapsed shows from the next heartbeat on. */
  public List<SegmentSnapshot> snapshots() {
    return snapshots.update(replicas.all(), context.schedule().takeChanged(replicas::get));
  }

  /** Nobody serves their segments before they have leases. Many at once wait for a tick. */
  private void askForNewPrimaries(Now now) {
    List<Replica> waiting = context.takeThoseWhoWantLeases();
    if (waiting.size() > ASKED_AT_ONCE_MAX) {
      renewAtNanos = now.monotonicNanos();
    } else if (!waiting.isEmpty()) {
      askedByPeer(waiting)
          .forEach(
              (peer, asked) ->
                  output.send(peer, leaseRequests.askAtOnce(peer, asked, now.monotonicNanos())));
    }
  }

  private static SortedMap<NodeId, List<SegmentEpoch>> askedByPeer(Collection<Replica> replicas) {
    TreeMap<NodeId, List<SegmentEpoch>> askedByPeer = new TreeMap<>();
    for (Replica replica : replicas) {
      SegmentEpoch asked = new SegmentEpoch(replica.segment(), replica.configuration().epoch());
      for (NodeId grantor : replica.grantorsToAsk()) {
        askedByPeer.computeIfAbsent(grantor, unused -> new ArrayList<>()).add(asked);
      }
    }
    return askedByPeer;
  }

  /** The replicas of this loop, by segment. */
  public Collection<Replica> replicas() {
    return replicas.all();
  }

  /** The intents or commit records of the segments that are served here. */
  public List<TransactionRecovery.Stored> transactionRecords(TransactionRecord.Kind kind) {
    List<TransactionRecovery.Stored> found = new ArrayList<>();
    for (Replica replica : context.schedule().active(replicas::get)) {
      SegmentCopy copy = replica.copy();
      if (copy != null && copy.census().hasTransactionRecords() && replica.isServing()) {
        copy.census()
            .records(kind)
            .forEach(
                record -> found.add(new TransactionRecovery.Stored(replica.segment(), record)));
      }
    }
    return found;
  }

  /** Which keys of its segments are used most. */
  public HotKeys hotKeys() {
    return context.hotKeys();
  }

  /** Lets segments switch to a feature level. Every node must have stored it already. */
  public void raiseTargetLevel(int level) {
    context.raiseTargetLevel(level);
  }

  /** Safe to read from any thread. */
  public KeyspaceCounters keyspace() {
    return context.keyspace();
  }

  /** How long the other nodes take to answer a heartbeat. */
  public SortedMap<NodeId, Long> roundTripNanos() {
    return roundTrips.nanos();
  }

  /** The copy of a segment; null if there is none here. */
  public @Nullable SegmentCopy copy(int segment) {
    Replica replica = replicas.get(segment);
    return replica == null ? null : replica.copy();
  }

  /** The replica of a segment; null if nothing is known of the segment. */
  public @Nullable Replica replica(int segment) {
    return replicas.get(segment);
  }

  /** Whether requests that a segment refuses should keep waiting. */
  public SegmentPause pauseOf(int segment) {
    Replica replica = replicas.get(segment);
    if (replica == null) {
      return SegmentPause.NONE;
    }
    if (replica.configuration().isFounding()) {
      return SegmentPause.FOUNDING;
    }
    return replica.isPaused() && reachesMajority(replica.configuration())
        ? SegmentPause.RESUMING
        : SegmentPause.NONE;
  }

  private boolean reachesMajority(Configuration known) {
    long now = context.now().monotonicNanos();
    long reached =
        known.members().stream()
            .filter(node -> node.equals(place.self()) || context.peers().isReachable(node, now))
            .count();
    return reached >= known.majority();
  }

  /** Whether this node is the primary of a segment and has opened it. */
  public boolean isOpen(int segment) {
    Replica replica = replicas.get(segment);
    return replica != null && replica.isOpen();
  }
}
