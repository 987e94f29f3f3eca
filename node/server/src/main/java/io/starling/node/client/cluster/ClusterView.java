package io.starling.node.client.cluster;

import io.starling.node.routing.ReadShare;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as this node knows it just now. Called on the hot path of the Redis Cluster port and
 * from any event loop: answers come from immutable snapshots, without locks.
 */
public interface ClusterView {
  /** This node. */
  NodeId self();

  /** How slots are cut into segments. */
  KnownLayout layouts();

  default SegmentLayout layout() {
    return layouts().get();
  }

  /** All known nodes, this one included, in the order of their ids. */
  List<ClusterNode> nodes();

  /** This node as clients are told of it; empty until it has joined the gossip. */
  default Optional<ClusterNode> ownNode() {
    return nodes().stream().filter(node -> node.id().equals(self())).findAny();
  }

  /** Who holds a segment, as far as this node knows. */
  SegmentPlacement placement(int segment);

  /**
   * Whether the primary of a segment has been that for long enough to know it itself: before, it
   * may send a client back.
   */
  boolean isSettled(int segment);

  /** Which reads of a segment that this node leads another one answers; null if none. */
  @Nullable ReadShare readShare(int segment);
}
