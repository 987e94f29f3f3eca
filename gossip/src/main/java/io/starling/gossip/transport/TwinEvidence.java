package io.starling.gossip.transport;

import io.starling.gossip.lineage.LineageGate.Twin;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Whether two processes with one node id run at the same time. That a frame was read shows nothing:
 * a peer that was paused reads the frames of a dead process late, and its clock may have stood
 * still. Safe in any thread.
 */
final class TwinEvidence {
  /** Covers peers of release 0.4.0, which report when they read a frame. */
  private static final Duration MARGIN = Duration.ofSeconds(1);

  private static final Duration SILENCE_MAX = Duration.ofHours(1);

  private final LongSupplier uptimeNanos;
  private final Function<NodeId, Duration> sinceAnsweredPing;

  /** The uptime at which each peer first reported a twin of this process. */
  private final TreeMap<NodeId, Long> reportedAtNanos = new TreeMap<>();

  /**
   * @param sinceAnsweredPing the time since this node sent the last ping that a node answered
   */
  TwinEvidence(LongSupplier uptimeNanos, Function<NodeId, Duration> sinceAnsweredPing) {
    this.uptimeNanos = uptimeNanos;
    this.sinceAnsweredPing = sinceAnsweredPing;
  }

  long uptimeNanos() {
    return uptimeNanos.getAsLong();
  }

  /**
   * What an acceptor reports of a node's connected process.
   *
   * @param silence since its last frame was read
   */
  Duration sinceKnownToRun(NodeId node, Duration silence) {
    long nanos = Math.max(silence.toNanos(), sinceAnsweredPing.apply(node).toNanos());
    return Duration.ofNanos(Math.min(nanos, SILENCE_MAX.toNanos()));
  }

  /**
   * A twin runs if a peer knows it to have run after that peer first reported it.
   *
   * @param silence as the peer reports it; null if it knows no twin
   * @param askedAtNanos the uptime before the peer spoke
   */
  synchronized Twin judge(NodeId peer, @Nullable Duration silence, long askedAtNanos) {
    if (silence == null) {
      reportedAtNanos.remove(peer);
      return Twin.NONE;
    }
    Long first = reportedAtNanos.putIfAbsent(peer, uptimeNanos());
    boolean runs = first != null && askedAtNanos - silence.plus(MARGIN).toNanos() > first;
    return runs ? Twin.RUNNING : Twin.UNCERTAIN;
  }
}
