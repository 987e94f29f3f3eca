package io.starling.node.control.placement;

import io.starling.gossip.status.NodeStatus;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks whether the copies of a draining node fit into the memory of the remaining nodes. */
public final class PeerFreeCapacity {
  private final TreeMap<NodeId, Double> leftBytes = new TreeMap<>();

  /**
   * @param statuses what the nodes told last; who has not told yet is taken for empty
   */
  public PeerFreeCapacity(Collection<NodeId> stayers, List<NodeStatus> statuses) {
    stayers.forEach(node -> leftBytes.put(node, Double.POSITIVE_INFINITY));
    statuses.forEach(status ->
        leftBytes.computeIfPresent(
            status.nodeId(), (node, unknown) -> KnownSites.memoryLeft(status.report())));
  }

  /** For nodes whose free bytes the caller has worked out. */
  public PeerFreeCapacity(Map<NodeId, Double> freeBytes) {
    leftBytes.putAll(freeBytes);
  }

  /** How many of these copies nobody can take who has none of the segment. */
  public int lacksFor(List<SegmentSnapshot> copies) {
    int homeless = 0;
    for (SegmentSnapshot copy :
        copies.stream()
            .sorted(Comparator.comparingLong(SegmentSnapshot::bytes).reversed())
            .toList()) {
      Optional<NodeId> emptiest =
          leftBytes.entrySet().stream()
              .filter(node -> !copy.configuration().hasMember(node.getKey()))
              .filter(node -> node.getValue() >= copy.bytes())
              .max(Map.Entry.comparingByValue())
              .map(Map.Entry::getKey);
      emptiest.ifPresent(node -> leftBytes.merge(node, (double) -copy.bytes(), Double::sum));
      homeless += emptiest.isEmpty() ? 1 : 0;
    }
    return homeless;
  }
}
