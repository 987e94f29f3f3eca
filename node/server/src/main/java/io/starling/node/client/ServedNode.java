package io.starling.node.client;

import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.CrossSegment;
import io.starling.node.client.limits.MemoryBudget;
import io.starling.node.client.server.ConfigurationParameters;
import io.starling.node.client.server.ServerFacts;
import io.starling.node.level.NodeLevel;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.settings.ClusterPortSettings;
import java.util.List;

/**
 * What the rest of the node does for its clients.
 *
 * @param router takes commands to their segments
 * @param loop that of the calling thread
 * @param across runs those that span segments
 * @param cluster what there is to know of the other nodes
 * @param facts about this node
 * @param parameters of CONFIG
 * @param metrics where what clients do is counted
 * @param extensions further commands and checks; checks run in this order
 */
public record ServedNode(
    NodeLevel level,
    SegmentRouter router,
    LocalLoop loop,
    CrossSegment across,
    ClusterView cluster,
    ServerFacts facts,
    ConfigurationParameters parameters,
    NodeMetrics metrics,
    MemoryBudget memory,
    ClusterPortSettings clusterPort,
    List<ConnectionExtension> extensions) {
  KeyAccess keyAccess() {
    return new KeyAccess(router, across, cluster, memory, facts::isOutOfMemory, extensions);
  }
}
