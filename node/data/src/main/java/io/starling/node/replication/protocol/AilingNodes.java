package io.starling.node.replication.protocol;

import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.Set;

/**
 * The nodes that nobody should wait for. Only a hint: safety rests on leases and majorities.
 *
 * @param nodes those that are much slower than the rest or partly cut off, perhaps this one too
 * @param abdicates whether this node has had its time to hand over, and lets its leases lapse
 */
public record AilingNodes(Set<NodeId> nodes, boolean abdicates) {
  public static final AilingNodes NONE = new AilingNodes(Collections.emptySortedSet(), false);
}
