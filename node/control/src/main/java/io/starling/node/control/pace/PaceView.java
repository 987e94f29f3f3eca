package io.starling.node.control.pace;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.MoveStatus;
import io.starling.gossip.status.NodeReport;
import io.starling.node.control.migration.WantedCopy;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.SortedMap;

/**
 * The moves and the cluster, as far as they decide deadlines.
 *
 * @param copies that this node has to make as primary
 * @param progress of those that have started
 * @param reports of the live nodes
 * @param maintenanceSeconds until each node's next window; negative within it
 * @param fillSeconds what the scaling advice allows for filling a node; infinite if it could spare
 *     one
 */
public record PaceView(
    List<WantedCopy> copies,
    List<MoveStatus> progress,
    SortedMap<NodeId, NodeReport> reports,
    SortedMap<Integer, Configuration> configurations,
    SortedMap<NodeId, Double> maintenanceSeconds,
    double fillSeconds) {}
