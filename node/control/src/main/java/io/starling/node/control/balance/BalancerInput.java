package io.starling.node.control.balance;

import io.starling.forecast.growth.SizeForecast;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.load.NodeLoad;
import io.starling.node.load.SegmentLoad;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.IntFunction;

/**
 * A snapshot of the state that the balancer decides from. The peers, round trips and configurations
 * must not be modified later: what the balancer derives from them is kept until it gets other
 * instances.
 *
 * @param peers live nodes, including this one
 * @param statuses the latest report of each node
 * @param own the latest local measurement
 * @param configurations the latest known of every segment
 * @param equalMembers the in-sync backups of each segment that this node leads
 * @param memoryCounts whether memory is balanced; with eviction all nodes are equally full
 * @param arriving nodes that recently received copy data from this node
 * @param growth the size forecast of each local segment
 */
public record BalancerInput(
    NodeId self,
    List<Peer> peers,
    List<NodeStatus> statuses,
    NodeLoad own,
    SortedMap<Integer, Configuration> configurations,
    SortedMap<Integer, List<NodeId>> equalMembers,
    boolean memoryCounts,
    SortedSet<NodeId> arriving,
    IntFunction<SizeForecast> growth) {
  /** An input without size forecasts. */
  public BalancerInput(
      NodeId self,
      List<Peer> peers,
      List<NodeStatus> statuses,
      NodeLoad own,
      SortedMap<Integer, Configuration> configurations,
      SortedMap<Integer, List<NodeId>> equalMembers,
      boolean memoryCounts,
      SortedSet<NodeId> arriving) {
    this(
        self,
        peers,
        statuses,
        own,
        configurations,
        equalMembers,
        memoryCounts,
        arriving,
        segment -> SizeForecast.constant(0));
  }

  /** Whether a node is there, and neither leaving nor draining. */
  boolean stays(NodeId node) {
    for (Peer peer : peers) {
      if (peer.id().equals(node)) {
        return peer.stays();
      }
    }
    return false;
  }

  /** Whether a node is there and holds copies, but leads nothing because of its health. */
  boolean isBackupOnly(Peer peer) {
    return !peer.stays()
        && report(peer.id()).filter(each -> each.leave().isForHealth()).isPresent();
  }

  /** Whether a node has handed over its primary roles, but still takes copies. */
  boolean yields(NodeId node) {
    return report(node).filter(each -> each.leave() == NodeLifecycle.YIELDS).isPresent();
  }

  /** The latest report of a node, by linear search. */
  Optional<NodeReport> report(NodeId node) {
    for (NodeStatus status : statuses) {
      if (status.nodeId().equals(node)) {
        return Optional.of(status.report());
      }
    }
    return Optional.empty();
  }

  LoadReport load(NodeId node) {
    return report(node).map(NodeReport::load).orElse(LoadReport.UNKNOWN);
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
