package io.starling.node.lease;

import io.starling.storage.id.NodeId;
import java.util.TreeMap;

/**
 * Decides when a primary relies on only half of a member's lease, which shortens the failover after
 * a crash (docs/design/replication.md#half-leases). It does so while that member's recent answers
 * would have kept a half lease from lapsing. Either choice is safe.
 */
final class HalfLeases {
  /** Lease lengths for which answers must have been on time. */
  private static final int ON_TIME_LEASES = 4;

  private record Answers(long lastAskedAtNanos, long onTimeSinceNanos) {}

  private final long halfNanos;
  private final long onTimeNanos;
  private final TreeMap<NodeId, Answers> byPeer = new TreeMap<>();

  HalfLeases(LeaseSettings settings) {
    this.halfNanos = settings.trustedNanos() / 2;
    this.onTimeNanos = ON_TIME_LEASES * settings.grantedNanos();
  }

  void answered(NodeId peer, long askedAtNanos, long nowNanos) {
    Answers before = byPeer.get(peer);
    long since = before != null && isOnTime(before, nowNanos) ? before.onTimeSinceNanos : nowNanos;
    byPeer.put(peer, new Answers(askedAtNanos, since));
  }

  boolean suffices(NodeId peer, long nowNanos) {
    Answers answers = byPeer.get(peer);
    return answers != null
        && isOnTime(answers, nowNanos)
        && nowNanos - answers.onTimeSinceNanos >= onTimeNanos;
  }

  void forget(NodeId peer) {
    byPeer.remove(peer);
  }

  private boolean isOnTime(Answers answers, long nowNanos) {
    return nowNanos - answers.lastAskedAtNanos < halfNanos;
  }
}
