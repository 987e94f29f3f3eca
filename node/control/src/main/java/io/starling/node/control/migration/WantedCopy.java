package io.starling.node.control.migration;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * A copy that a primary has to make, whether it has started or is still queued.
 *
 * @param refused whether its last attempt failed, for another reason than having to queue
 * @param urgent whether requests wait until it has moved
 */
public record WantedCopy(
    Configuration from, MigrationRequest request, NodeId target, boolean refused, boolean urgent) {
  /** The members that give up their copies. */
  public List<NodeId> departing() {
    return from.members().stream()
        .filter(node -> !request.placement().members().contains(node))
        .toList();
  }
}
