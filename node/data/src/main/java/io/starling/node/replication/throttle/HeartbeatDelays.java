package io.starling.node.replication.throttle;

import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The longest recent heartbeat round trip to each peer, for pacing copies. Thread-safe. */
public final class HeartbeatDelays {
  private final TreeMap<NodeId, Long> longestNanos = new TreeMap<>();

  /**
   * Both are 0 if no peer has answered.
   *
   * @param majorityNanos within which half of the peers answered. With this node they are a
   *     majority, which is all that a lease needs.
   */
  public record Summary(long slowestNanos, long majorityNanos) {}

  public synchronized void answered(NodeId peer, long nanos) {
    longestNanos.merge(peer, nanos, Math::max);
  }

  /** Summarises the answers since the previous call. */
  public synchronized Summary take() {
    List<Long> sorted = new ArrayList<>(longestNanos.values());
    sorted.sort(null);
    longestNanos.clear();
    return sorted.isEmpty()
        ? new Summary(0, 0)
        : new Summary(sorted.getLast(), sorted.get((sorted.size() - 1) / 2));
  }
}
