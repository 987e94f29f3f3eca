package io.starling.node.client.cluster;

import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * Who holds a segment. Made for each command, from a configuration that was checked before.
 *
 * @param epoch of the configuration, 1 or more
 * @param members including the primary; at least one; not copied, so never to be changed
 */
public record SegmentPlacement(long epoch, NodeId primary, List<NodeId> members) {}
