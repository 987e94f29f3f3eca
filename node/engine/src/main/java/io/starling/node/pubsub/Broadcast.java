package io.starling.node.pubsub;

import io.starling.node.command.Effect.Publication;
import io.starling.node.pubsub.PubSubMessage.Ack;
import io.starling.node.pubsub.PubSubMessage.Batch;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/**
 * Sends this node's publications to every peer, resends what was lost, and sums the receivers.
 * Publishers wait only for responsive peers.
 *
 * <pre>
 *   responsive -> silent      disconnected, or a publication is unacknowledged at the deadline
 *   silent     -> responsive  it acknowledges, and is less than half the deadline behind
 * </pre>
 */
final class Broadcast {
  static final long DEADLINE_NANOS = 500_000_000;
  private static final long HEARTBEAT_NANOS = 1_000_000_000;
  private static final long RETENTION_NANOS = 15_000_000_000L;
  private static final long LOG_BYTES_MAX = 32L << 20;

  /** Unacknowledged bytes for one peer: replication shares the transport's queue. */
  private static final long WINDOW_BYTES = 2L << 20;

  private static final long BATCH_BYTES = 64 << 10;

  private static final class Peer {
    private long sent;
    private long acknowledged;
    private long seenNanos;
    private long heartbeatDueNanos;
    private boolean silent;
    private boolean wantsResend;
  }

  private final long incarnation;
  private final BiConsumer<NodeId, PubSubMessage> network;
  private final long startedNanos;
  private final PublicationLog log = new PublicationLog();
  private final Map<NodeId, Peer> peers = new LinkedHashMap<>();
  private long timeouts;

  Broadcast(long incarnation, BiConsumer<NodeId, PubSubMessage> network, long nowNanos) {
    this.incarnation = incarnation;
    this.network = network;
    this.startedNanos = nowNanos;
  }

  /** Keeps a node among the peers for the retention time. */
  void see(NodeId node, long nowNanos) {
    Peer peer = peers.get(node);
    if (peer == null) {
      peer = new Peer();
      peer.sent = log.end();
      peer.heartbeatDueNanos = nowNanos;
      peers.put(node, peer);
    }
    peer.seenNanos = nowNanos;
  }

  List<NodeId> responsivePeers() {
    return peers.entrySet().stream()
        .filter(each -> !each.getValue().silent)
        .map(Map.Entry::getKey)
        .toList();
  }

  void markSilent(NodeId node) {
    Peer peer = peers.get(node);
    if (peer != null) {
      peer.silent = true;
    }
  }

  boolean isBacklogged() {
    return log.bytesFrom(log.answered()) > LOG_BYTES_MAX / 2;
  }

  /** Whether every peer has everything, so that ticks only send heartbeats. */
  boolean isIdle() {
    return peers.values().stream()
        .allMatch(peer -> !peer.silent && !peer.wantsResend && peer.acknowledged == log.end());
  }

  long published() {
    return log.end();
  }

  long timeouts() {
    return timeouts;
  }

  void publish(Publication publication, int localReceivers, LongConsumer publisher, long nowNanos) {
    log.append(publication, publisher, nowNanos);
    log.addReceivers(log.end() - 1, localReceivers);
    while (log.bytesFrom(0) > LOG_BYTES_MAX) {
      log.dropOldest();
    }
  }

  /** Sends what the windows allow, answers publishers, and trims the log. */
  void flush(long nowNanos) {
    long counted = log.end();
    long unneeded = log.end();
    for (Map.Entry<NodeId, Peer> each : peers.entrySet()) {
      Peer peer = each.getValue();
      while (peer.sent < log.end() && hasWindow(peer)) {
        send(each.getKey(), peer, BATCH_BYTES);
      }
      counted = peer.silent ? counted : Math.min(counted, peer.acknowledged);
      unneeded = Math.min(unneeded, peer.acknowledged);
    }
    log.answerBelow(counted);
    // A process that has just started may not know all its peers yet.
    boolean knowsPeers = nowNanos - startedNanos > RETENTION_NANOS;
    while ((knowsPeers && log.oldest() < unneeded) || log.ageNanos(0, nowNanos) > RETENTION_NANOS) {
      log.dropOldest();
    }
  }

  /** A peer that has fallen out of the log gets only heartbeats until it answers one. */
  private boolean hasWindow(Peer peer) {
    return peer.acknowledged >= log.oldest()
        && log.bytesFrom(peer.acknowledged) - log.bytesFrom(peer.sent) < WINDOW_BYTES;
  }

  void heartbeat(NodeId node) {
    send(node, Objects.requireNonNull(peers.get(node)), 0);
  }

  private void send(NodeId node, Peer peer, long bytes) {
    long first = Math.max(peer.sent, log.oldest());
    long bytesAfter = Math.max(0, log.bytesFrom(first) - bytes);
    List<Publication> publications = new ArrayList<>();
    for (peer.sent = first; log.bytesFrom(peer.sent) > bytesAfter; peer.sent++) {
      publications.add(log.get(peer.sent));
    }
    network.accept(node, new Batch(incarnation, log.oldest(), first, log.end(), publications));
  }

  void onAck(NodeId from, Ack ack, long nowNanos) {
    Peer peer = peers.get(from);
    if (peer == null || ack.incarnation() != incarnation || ack.next() > log.end()) {
      return;
    }
    long number = ack.next() - ack.receivers().size();
    for (int receivers : ack.receivers()) {
      log.addReceivers(number++, receivers);
    }
    // This can go back: the peer may have restarted.
    peer.acknowledged = ack.next();
    peer.sent = Math.max(peer.sent, ack.next());
    peer.wantsResend = ack.resend();
    if (log.ageNanos(ack.next(), nowNanos) < DEADLINE_NANOS / 2) {
      peer.silent = false;
    }
  }

  /** Resending starts only here, so that a run of dropped batches causes it once. */
  void tick(long nowNanos) {
    peers.values().removeIf(peer -> nowNanos - peer.seenNanos > RETENTION_NANOS);
    peers.forEach((node, peer) -> {
      if (peer.wantsResend) {
        peer.wantsResend = false;
        peer.sent = peer.acknowledged;
      }
      if (!peer.silent
          && log.ageNanos(Math.max(peer.acknowledged, log.answered()), nowNanos)
              >= DEADLINE_NANOS) {
        peer.silent = true;
        timeouts++;
      }
      if (peer.silent || peer.acknowledged < log.end() || nowNanos - peer.heartbeatDueNanos >= 0) {
        peer.heartbeatDueNanos = nowNanos + HEARTBEAT_NANOS;
        heartbeat(node);
      }
    });
  }
}
