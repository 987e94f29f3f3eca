package io.starling.node.controlloop;

import io.netty.channel.IoEventLoopGroup;
import io.starling.gossip.membership.Member;
import io.starling.gossip.membership.ScaleCubeMembership;
import io.starling.gossip.transport.NettyPeerTransport;
import io.starling.node.cluster.ClusterMetadata;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.disk.DataDisk;
import io.starling.node.loop.NodeClock;
import io.starling.node.loop.NodeLoops;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.ping.Pings;
import io.starling.node.platform.ScratchWork;
import io.starling.node.quota.NodeQuota;
import io.starling.node.settings.NodeSettings;
import io.starling.storage.id.NodeId;
import java.util.List;

/** The components that store and serve data, on which the {@link ControlLoop} acts. */
public record NodeParts(
    NodeSettings settings,
    ClusterMetadata metadata,
    DataDisk disk,
    NodeQuota quota,
    NodeMetrics metrics,
    IoEventLoopGroup eventLoops,
    NettyPeerTransport transport,
    KnownConfigurations configurations,
    NodeLoops loops,
    ScaleCubeMembership membership,
    ScratchWork scratch,
    NodeClock clock,
    Pings pings) {
  /** The live members of the cluster, including this node. */
  public List<NodeId> liveNodes() {
    return membership.members().stream().map(Member::nodeId).toList();
  }
}
