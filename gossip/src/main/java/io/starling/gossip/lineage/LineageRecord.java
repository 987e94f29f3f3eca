package io.starling.gossip.lineage;

import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.Map;

/**
 * What a node stores of lineages.
 *
 * @param witnessed the latest known lineage of each peer, the least recently changed first
 * @param repairing whether it may have taken part in segments or epochs that it has no record of
 */
public record LineageRecord(Lineage own, Map<NodeId, Lineage> witnessed, boolean repairing) {
  public static final LineageRecord NONE =
      new LineageRecord(Lineage.NONE, Collections.emptySortedMap(), false);

  public Lineage of(NodeId peer) {
    return witnessed.getOrDefault(peer, Lineage.NONE);
  }
}
