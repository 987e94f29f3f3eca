package io.starling.node.recovery;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.Replica;
import io.starling.node.replication.TotalLoss;
import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * One surviving node's view of the cluster.
 *
 * @param settled whether the node has run long enough to have found its peers
 * @param alive the nodes that it sees, including itself
 * @param removed the nodes that it durably refuses
 * @param segmentCount of the cluster
 * @param segments those it has heard of, read after {@code removed}
 */
public record Survey(
    NodeId node,
    boolean settled,
    List<NodeId> alive,
    List<NodeId> removed,
    int segmentCount,
    List<Segment> segments) {
  public Survey {
    alive = List.copyOf(alive);
    removed = List.copyOf(removed);
    segments = List.copyOf(segments);
  }

  /**
   * One segment on that node.
   *
   * @param serving whether the node serves it as its primary
   * @param lost whether the node is its primary and all its copies are lost
   * @param keys in the node's copy, whether it is a member or not
   */
  public record Segment(Configuration configuration, boolean serving, boolean lost, long keys) {
    /** Reads a replica, in its loop. */
    public static Segment of(Replica replica) {
      SegmentCopy copy = replica.copy();
      return new Segment(
          replica.configuration(),
          replica.isServing(),
          TotalLoss.isPending(replica),
          copy == null ? 0 : copy.keyCount());
    }
  }
}
