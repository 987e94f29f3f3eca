package io.starling.node.process;

import io.netty.channel.IoEventLoopGroup;
import io.starling.gossip.membership.ScaleCubeMembership;
import io.starling.gossip.transport.NettyPeerTransport;
import io.starling.node.cluster.ClusterFacts;
import io.starling.node.cluster.KnownConfigurations;
import io.starling.node.disk.DataDisk;
import io.starling.node.loop.NodeLoops;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.room.NodeRoom;
import io.starling.node.settings.NodeSettings;

/** The components that store and serve data, on which the {@link ControlPlane} is built. */
record NodeParts(
    NodeSettings settings,
    ClusterFacts facts,
    DataDisk disk,
    NodeRoom room,
    NodeMetrics metrics,
    IoEventLoopGroup eventLoops,
    NettyPeerTransport transport,
    KnownConfigurations configurations,
    NodeLoops loops,
    ScaleCubeMembership membership,
    RemovalRegistry removed) {}
