package io.starling.node.control.clients;

import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.LoopLoad;
import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;

/**
 * A node that may take clients.
 *
 * @param cores that its event loops can get together
 * @param busy the share of those that they use
 * @param requestsPerSecond of the clients that are connected to it
 */
public record ClientLoad(NodeId node, double cores, double busy, double requestsPerSecond) {

  /** Connections spread over all loops, so their mean counts. */
  public static ClientLoad of(NodeStatus status) {
    LoadReport load = status.report().load();
    int loops = load.loops().size();
    double cpu = load.capacity().cpu();
    return new ClientLoad(
        status.nodeId(),
        Math.min(cpu, loops * LoopLoad.capacityCores(cpu, loops)),
        load.loops().stream().mapToDouble(LoopLoad::busy).average().orElse(1),
        status.report().operationsPerSecond());
  }
}
