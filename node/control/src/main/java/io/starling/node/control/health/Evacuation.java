package io.starling.node.control.health;

import io.starling.forecast.risk.EvacuationRule;
import io.starling.forecast.risk.EvacuationRule.Standing;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Which node is emptied because it is likely to fail, by what all nodes say of themselves.
 *
 * @param self the node that asks
 * @param replicas members that a segment should have
 */
public record Evacuation(NodeId self, int replicas) {
  /**
   * The one that all come to who have heard the same, if there is one. One that is about to stop,
   * or that an operator has emptied, is as good as away. If its copies have nowhere else to go,
   * nobody leaves on a guess.
   *
   * @param own what this node would say now: what it has said may be older
   * @param statuses of those that are there, this one perhaps among them
   * @param away members that are missed
   */
  public Optional<NodeId> evacuee(
      HealthReport own, List<NodeStatus> statuses, Collection<NodeId> away) {
    if (isEachNeeded(statuses)) {
      return Optional.empty();
    }
    TreeMap<NodeId, Standing> standings = new TreeMap<>();
    for (NodeStatus status : statuses) {
      HealthReport health = status.nodeId().equals(self) ? own : status.report().health();
      NodeLifecycle leave = status.report().leave();
      boolean ails = leave == NodeLifecycle.AILS;
      standings.put(
          status.nodeId(),
          new Standing(leave.isForHealth() || leave == NodeLifecycle.STAYS, health.risk(), ails));
    }
    away.forEach(node -> standings.put(node, new Standing(false, 0, false)));
    return EvacuationRule.USUAL.evacuee(standings);
  }

  private boolean isEachNeeded(List<NodeStatus> statuses) {
    List<NodeLifecycle> said = statuses.stream().map(status -> status.report().leave()).toList();
    return (said.contains(NodeLifecycle.DRAINS) || said.contains(NodeLifecycle.EVACUATES))
        && said.stream().filter(leave -> leave == NodeLifecycle.STAYS).count() < replicas;
  }

  /** Whether this node has said that it is being emptied for that. */
  boolean hasBegun(List<NodeStatus> statuses) {
    return statuses.stream()
        .anyMatch(
            status ->
                status.nodeId().equals(self) && status.report().leave() == NodeLifecycle.AILS);
  }
}
