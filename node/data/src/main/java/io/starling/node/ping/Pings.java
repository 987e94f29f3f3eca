package io.starling.node.ping;

import io.starling.node.ping.PingMessage.Ping;
import io.starling.node.ping.PingMessage.Pong;
import io.starling.node.replication.protocol.Now;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Pings every member twice a second, and answers their pings (docs/design/sick-machines.md). Times
 * come from the machine's own clocks. Safe in any thread.
 */
public final class Pings {
  public static final Duration INTERVAL = Duration.ofMillis(500);

  private static final int SAMPLES = 6;
  private static final long SILENCE_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long OPINION_NANOS = Duration.ofSeconds(3).toNanos();

  /** Beyond this, an answer is meant for an earlier process. */
  private static final long ROUND_TRIP_NANOS_MAX = Duration.ofSeconds(30).toNanos();

  private final NodeId self;
  private final ClusterTime time;
  private final BiConsumer<NodeId, PingMessage> output;
  private final TreeMap<NodeId, Peer> peers = new TreeMap<>();
  private final RecentValues lateness = new RecentValues(SAMPLES);
  private Vitals vitals = Vitals.IDLE;
  private @Nullable Long tickedAtNanos;

  private static final class Peer {
    final RecentValues roundTrips = new RecentValues(SAMPLES);
    final Distance distance = new Distance();
    long answeredAtNanos;
    @Nullable Long answeredPingSentNanos;
    long pingedUsAtNanos;
    @Nullable Ping latest;

    Peer(long nowNanos) {
      answeredAtNanos = nowNanos;
    }

    boolean isSilent(long nowNanos) {
      return nowNanos - answeredAtNanos > SILENCE_NANOS;
    }

    int usualMillis(long nowNanos) {
      return isSilent(nowNanos) ? PingMessage.UNKNOWN : roundTrips.median();
    }
  }

  /**
   * @param output sends a message without blocking; it may be lost
   */
  public Pings(NodeId self, ClusterTime time, BiConsumer<NodeId, PingMessage> output) {
    this.self = self;
    this.time = time;
    this.output = output;
  }

  public synchronized void setVitals(Vitals latest) {
    vitals = latest;
  }

  /** Call it after each {@link #INTERVAL}. */
  public synchronized void tick(Collection<NodeId> members, Now now) {
    long nanos = now.monotonicNanos();
    if (tickedAtNanos != null) {
      lateness.add(TimeUnit.NANOSECONDS.toMillis(nanos - tickedAtNanos - INTERVAL.toNanos()));
    }
    tickedAtNanos = nanos;
    peers.keySet().retainAll(new TreeSet<>(members));
    members.stream()
        .filter(member -> !member.equals(self))
        .forEach(member -> peers.computeIfAbsent(member, _ -> new Peer(nanos)));
    List<Integer> usual =
        peers.values().stream()
            .map(peer -> peer.usualMillis(nanos))
            .filter(millis -> millis >= 0)
            .sorted()
            .toList();
    peers.forEach((node, peer) -> {
      int yours = peer.usualMillis(nanos);
      output.accept(node, new Ping(nanos, vitals, yours, medianWithout(usual, yours)));
    });
    time.tick(peers.size() + 1, now);
  }

  private static int medianWithout(List<Integer> sorted, int value) {
    if (value < 0 || sorted.size() < 2) {
      return PingMessage.UNKNOWN;
    }
    int middle = (sorted.size() - 1) / 2;
    return sorted.get(value <= sorted.get(middle) ? middle + 1 : middle);
  }

  /** A new connection is asked for the time at once, before it can give this node a role. */
  public synchronized void connected(NodeId peer, Now now) {
    output.accept(
        peer, new Ping(now.monotonicNanos(), vitals, PingMessage.UNKNOWN, PingMessage.UNKNOWN));
  }

  public synchronized void receive(NodeId from, PingMessage message, Now now) {
    Peer peer = peers.get(from);
    switch (message) {
      case Ping ping -> {
        output.accept(from, time.answer(from, ping.sentNanos(), now));
        if (peer != null) {
          peer.latest = ping;
          peer.pingedUsAtNanos = now.monotonicNanos();
        }
      }
      case Pong pong -> {
        long nanos = now.monotonicNanos() - pong.sentNanos();
        if (nanos < 0 || nanos > ROUND_TRIP_NANOS_MAX) {
          return;
        }
        time.observed(from, pong, nanos, now);
        if (peer != null) {
          peer.answeredAtNanos = now.monotonicNanos();
          peer.answeredPingSentNanos = pong.sentNanos();
          peer.roundTrips.add(TimeUnit.NANOSECONDS.toMillis(nanos));
          peer.distance.add(TimeUnit.NANOSECONDS.toMillis(nanos));
        }
      }
    }
  }

  /** Whether a member has answered within some time. */
  public synchronized boolean hasAnswered(NodeId member, Duration within, long nowNanos) {
    Peer peer = peers.get(member);
    return peer == null || nowNanos - peer.answeredAtNanos <= within.toNanos();
  }

  /** The time since the last ping was sent that a member answered: it has run since then. */
  public synchronized Duration sinceAnsweredPing(NodeId member, long nowNanos) {
    Peer peer = peers.get(member);
    Long sentNanos = peer == null ? null : peer.answeredPingSentNanos;
    return Duration.ofNanos(sentNanos == null ? Long.MAX_VALUE : nowNanos - sentNanos);
  }

  public synchronized PeerExperience experience(Now now) {
    List<Ping> pings = new ArrayList<>();
    List<NodeId> silent = new ArrayList<>();
    TreeMap<NodeId, Integer> distances = new TreeMap<>();
    peers.forEach((node, peer) -> {
      if (peer.latest != null && now.monotonicNanos() - peer.pingedUsAtNanos < OPINION_NANOS) {
        pings.add(withoutDistance(peer.latest, peer.distance.millis()));
      }
      if (peer.distance.millis() != PingMessage.UNKNOWN) {
        distances.put(node, peer.distance.millis());
      }
      if (peer.isSilent(now.monotonicNanos())) {
        silent.add(node);
      }
    });
    return new PeerExperience(pings, silent, lateness.median(), time.report(now), distances);
  }

  /** A steady delay is no sign of sickness. */
  private static Ping withoutDistance(Ping ping, int distanceMillis) {
    return distanceMillis <= 0 || ping.yourMillis() == PingMessage.UNKNOWN
        ? ping
        : new Ping(
            ping.sentNanos(),
            ping.vitals(),
            Math.max(0, ping.yourMillis() - distanceMillis),
            ping.othersMillis());
  }

  public synchronized ClockReport clock(Now now) {
    return time.report(now);
  }
}
