package io.starling.node.shard;

import static java.util.Objects.requireNonNull;

import io.starling.node.lease.LearnedLists;
import io.starling.node.lease.LeaseMessage;
import io.starling.node.lease.LeaseMessage.LeaseAnswer;
import io.starling.node.lease.LeaseMessage.LeaseRenewal;
import io.starling.node.lease.LeaseMessage.LeaseRequest;
import io.starling.node.lease.LeaseMessage.ListUnknown;
import io.starling.node.lease.LeaseMessage.SegmentEpoch;
import io.starling.node.lease.LeaseRequests;
import io.starling.node.lease.LeaseSettings;
import io.starling.node.lease.ReadLeaseMessage;
import io.starling.node.load.RoundTrips;
import io.starling.node.replication.ReadLeaseExchange;
import io.starling.node.replication.Replica;
import io.starling.node.replication.ReplicaContext;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.throttle.HeartbeatDelays;
import io.starling.node.replication.throttle.WaitingClients;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Requests and grants the leases of all segments of a loop, with one message for each peer and
 * renewal (docs/design/replication.md#leases).
 */
final class Heartbeats {
  /** With more new primaries than this, the next tick sends a full heartbeat instead. */
  private static final int URGENT_REQUESTS_MAX = 64;

  private final int loop;
  private final int loopCount;
  private final ReplicaContext context;
  private final ShardOutput output;
  private final ReplicaTable replicas;
  private final LeaseRequests requests;
  private final LearnedLists learnedLists = new LearnedLists();
  private final RoundTrips roundTrips = new RoundTrips();
  private final HeartbeatDelays delays = new HeartbeatDelays();
  private final WaitingClients waitingClients;
  private final ReadLeaseExchange readLeases;
  private final long renewalNanos;
  private long renewAtNanos;

  Heartbeats(
      int loop,
      int loopCount,
      ReplicaContext context,
      ShardOutput output,
      ReplicaTable replicas,
      RandomGenerator random) {
    LeaseSettings settings = context.settings().lease();
    this.loop = loop;
    this.loopCount = loopCount;
    this.context = context;
    this.output = output;
    this.replicas = replicas;
    this.requests = new LeaseRequests(settings, random.nextLong(), loop, loopCount);
    this.readLeases = new ReadLeaseExchange(context, replicas::get);
    this.renewalNanos = settings.renewal().toNanos();
    this.waitingClients = new WaitingClients(context.self(), renewalNanos);
    this.renewAtNanos = context.now().monotonicNanos();
  }

  void receive(NodeId from, LeaseMessage message, long nowNanos) {
    switch (message) {
      case LeaseRequest request -> {
        learnedLists.learn(from, request);
        grant(from, request.nonce(), request.asked(), /* half= */ false);
      }
      case LeaseRenewal renewal -> renew(from, renewal);
      case LeaseAnswer answer -> answered(from, answer, nowNanos);
      case ReadLeaseMessage reads -> readLeases.receive(from, reads);
      case ListUnknown unknown -> {
        if (requests.unknownTo(from, unknown.nonce())) {
          renewAtNanos = nowNanos;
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
      grant(asker, renewal.nonce(), asked, renewal.half());
    }
  }

  /** Answers for the segments of this loop; the request reaches the other loops too. */
  private void grant(NodeId asker, long nonce, List<SegmentEpoch> list, boolean half) {
    context.stalls().asked(asker, context.now().monotonicNanos());
    List<Integer> refused = new ArrayList<>();
    boolean anyHere = false;
    for (SegmentEpoch asked : list) {
      if (asked.segment() % loopCount == loop) {
        anyHere = true;
        Replica replica = replicas.get(asked.segment());
        if (replica == null || !replica.grantLease(asker, asked.epoch(), half)) {
          refused.add(asked.segment());
        } else {
          readLeases.consider(replica);
        }
      }
    }
    if (anyHere) {
      output.send(
          asker,
          new LeaseAnswer(
              nonce,
              loop,
              loopCount,
              refused,
              context.shortage(),
              context.headroom(),
              waitingClients.areHere(context.now().monotonicNanos())));
      readLeases.ask(asker);
    }
  }

  private void answered(NodeId grantor, LeaseAnswer answer, long nowNanos) {
    context.peers().reported(grantor, answer.shortage());
    context.peers().setHeadroom(grantor, answer.headroom());
    if (answer.clientsWait()) {
      waitingClients.note(grantor, nowNanos);
    }
    requests
        .tookNanos(grantor, answer, nowNanos)
        .ifPresent(nanos -> {
          roundTrips.took(grantor, nanos);
          delays.answered(grantor, nanos);
          context.stalls().answered(grantor, nanos, nowNanos);
        });
    requests.answered(
        grantor,
        answer,
        (segment, epoch, untilNanos) -> {
          Replica replica = replicas.get(segment);
          if (replica != null) {
            replica.leaseGrantedBy(grantor, epoch, untilNanos);
          }
        });
  }

  void disconnected(NodeId peer) {
    requests.disconnected(peer);
    roundTrips.forget(peer);
    learnedLists.forget(peer);
    waitingClients.forget(peer);
  }

  /** Sends the requests that are due. */
  void tick(Now now) {
    requestForNewPrimaries(now);
    long nowNanos = now.monotonicNanos();
    if (nowNanos - renewAtNanos >= 0) {
      renewAtNanos = nowNanos + untilNextRenewal(now);
      byGrantor(context.schedule().possiblePrimaries(replicas::get))
          .forEach((peer, asked) ->
              requests.ask(peer, asked, nowNanos).forEach(message -> output.send(peer, message)));
    }
  }

  /**
   * Idle loops renew at the same wall-clock times, so that each handles its own heartbeat and those
   * of its peers in one burst. The interval is never longer for it.
   */
  private long untilNextRenewal(Now now) {
    long aligned = renewalNanos - Math.floorMod(now.wallMillis() * 1_000_000, renewalNanos);
    return context.schedule().areAllQuiescent() && aligned >= renewalNanos / 8
        ? aligned
        : renewalNanos;
  }

  /** A new primary cannot serve without leases, so it does not wait for the next renewal. */
  void requestForNewPrimaries(Now now) {
    List<Integer> segments = context.takeLeaseRequests();
    if (segments.size() > URGENT_REQUESTS_MAX) {
      renewAtNanos = now.monotonicNanos();
    } else if (!segments.isEmpty()) {
      byGrantor(segments.stream().map(segment -> requireNonNull(replicas.get(segment))).toList())
          .forEach((peer, asked) ->
              output.send(peer, requests.askAtOnce(peer, asked, now.monotonicNanos())));
    }
  }

  private static SortedMap<NodeId, List<SegmentEpoch>> byGrantor(List<Replica> primaries) {
    TreeMap<NodeId, List<SegmentEpoch>> byGrantor = new TreeMap<>();
    for (Replica replica : primaries) {
      SegmentEpoch asked = new SegmentEpoch(replica.segment(), replica.configuration().epoch());
      for (NodeId grantor : replica.grantorsToAsk()) {
        byGrantor.computeIfAbsent(grantor, _ -> new ArrayList<>()).add(asked);
      }
    }
    return byGrantor;
  }

  long renewAtNanos() {
    return renewAtNanos;
  }

  WaitingClients waitingClients() {
    return waitingClients;
  }

  HeartbeatDelays delays() {
    return delays;
  }

  long distanceNanos() {
    return roundTrips.distanceNanos();
  }

  SortedMap<NodeId, Long> roundTripNanos() {
    return roundTrips.nanos();
  }
}
