package io.starling.gossip.lineage;

import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.Set;

/**
 * Lineages that one node tells another.
 *
 * @param unconfirmed the nodes whose lineages the sender knows only from disks
 * @param settled whether the sender's cluster has run for too long to give way to a restored one
 */
public record LineageTable(
    Map<NodeId, Lineage> lineages, Set<NodeId> unconfirmed, boolean settled) {
  public static LineageTable confirmed(Map<NodeId, Lineage> lineages) {
    return new LineageTable(lineages, Collections.emptySortedSet(), false);
  }
}
