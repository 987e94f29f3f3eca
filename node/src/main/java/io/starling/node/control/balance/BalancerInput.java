package io.starling.node.control.balance;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.load.NodeLoad;
import io.starling.node.load.SegmentLoad;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * All that a decision is made from, as it is at one moment.
 *
 * @param peers that are there, this one among them
 * @param statuses what they told last
 * @param own what this node measured last
 * @param configurations the latest known of every segment
 * @param equalMembers by segment that this node leads, the other members that could lead at once
 * @param memoryCounts whether a node can have too much in its memory: not if it makes room by
 *     itself, for then all are full, and nobody would seem busier than the others
 * @param arriving the nodes at which something of a copy from here has arrived lately
 */
public record BalancerInput(
    NodeId self,
    List<Peer> peers,
    List<NodeStatus> statuses,
    NodeLoad own,
    SortedMap<Integer, Configuration> configurations,
    SortedMap<Integer, List<NodeId>> equalMembers,
    boolean memoryCounts,
    SortedSet<NodeId> arriving) {

  /** Whether a node is there, and neither leaving nor draining. */
  boolean stays(NodeId node) {
    return peers.stream().anyMatch(peer -> peer.id().equals(node) && peer.stays());
  }

  /** What a segment of this node takes; 0 if it is none. */
  long bytes(int segment) {
    return own.segments().stream()
        .filter(load -> load.segment() == segment)
        .mapToLong(SegmentLoad::bytes)
        .findFirst()
        .orElse(0);
  }
}
