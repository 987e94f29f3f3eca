package io.starling.node.replication.protocol;

import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;

/**
 * The nodes that nobody should wait for. Only a hint: safety rests on leases and majorities.
 *
 * @param nodes those that are much slower than the rest or partly cut off, perhaps this one too
 * @param abdicates whether this node has had its time to hand over, and lets its leases lapse
 * @param far those that are well, but much farther from a majority than others
 * @param distances the round trip to each member when nothing queues, in milliseconds
 */
public record AilingNodes(
    Set<NodeId> nodes, boolean abdicates, Set<NodeId> far, SortedMap<NodeId, Integer> distances) {
  public static final AilingNodes NONE =
      new AilingNodes(
          Collections.emptySortedSet(),
          false,
          Collections.emptySortedSet(),
          Collections.emptySortedMap());
}
