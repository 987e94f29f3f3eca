package io.starling.node.server;

import io.netty.channel.IoEventLoopGroup;
import io.starling.gossip.membership.ScaleCubeMembership;
import io.starling.gossip.transport.NettyPeerTransport;
import io.starling.node.cluster.ClusterMetadata;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.disk.DataDisk;
import io.starling.node.loop.NodeLoops;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.quota.NodeQuota;
import io.starling.node.settings.NodeSettings;

/** The components that store and serve data, on which the {@link ControlPlane} is built. */
record NodeParts(
    NodeSettings settings,
    ClusterMetadata facts,
    DataDisk disk,
    NodeQuota room,
    NodeMetrics metrics,
    IoEventLoopGroup eventLoops,
    NettyPeerTransport transport,
    KnownConfigurations configurations,
    NodeLoops loops,
    ScaleCubeMembership membership,
    RemovalRegistry removed) {}
