package io.starling.node.control.balance;

import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How far the other nodes are. Only those are measured that hold copies of what this node leads; of
 * others it is assumed that they are as far as most that are measured in their zone, or as the
 * farthest of all: a node that nobody has measured must not pass for the nearest.
 */
final class RoundTrips {
  private final SortedMap<NodeId, Long> measuredNanos;
  private final SortedMap<String, List<Long>> byZone = new TreeMap<>();
  private final long farthestNanos;

  /**
   * @param measuredNanos to some of the peers
   */
  RoundTrips(SortedMap<NodeId, Long> measuredNanos, Collection<Peer> peers) {
    this.measuredNanos = measuredNanos;
    this.farthestNanos = measuredNanos.values().stream().mapToLong(Long::longValue).max().orElse(0);
    for (Peer peer : peers) {
      Long nanos = measuredNanos.get(peer.id());
      if (nanos != null) {
        byZone.computeIfAbsent(peer.zone(), _ -> new ArrayList<>()).add(nanos);
      }
    }
    byZone.values().forEach(zone -> zone.sort(null));
  }

  /** To a peer and back, in milliseconds; 0 if no node is measured. */
  double millis(Peer peer) {
    Long measured = measuredNanos.get(peer.id());
    return (measured == null ? assumedNanos(peer) : measured) / 1e6;
  }

  private long assumedNanos(Peer peer) {
    List<Long> near = byZone.getOrDefault(peer.zone(), List.of());
    return near.isEmpty() ? farthestNanos : near.get(near.size() / 2);
  }
}
