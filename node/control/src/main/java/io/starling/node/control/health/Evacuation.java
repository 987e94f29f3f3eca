package io.starling.node.control.health;

import io.starling.forecast.risk.EvacuationRule;
import io.starling.forecast.risk.EvacuationRule.Standing;
import io.starling.forecast.risk.Severities;
import io.starling.gossip.status.Ailment;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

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
    Function<NodeStatus, HealthReport> healthOf =
        status -> status.nodeId().equals(self) ? own : status.report().health();
    // Another evacuation may never end, since it keeps the copies that a zone needs.
    boolean diskGoesFirst =
        statuses.stream()
            .map(healthOf)
            .anyMatch(
                health -> health.risk() >= EvacuationRule.USUAL.begin() && hasFailingDisk(health));
    TreeMap<NodeId, Standing> standings = new TreeMap<>();
    for (NodeStatus status : statuses) {
      HealthReport health = healthOf.apply(status);
      NodeLifecycle leave = status.report().leave();
      boolean ails = leave == NodeLifecycle.AILS;
      boolean stays = leave.isForHealth() || leave == NodeLifecycle.STAYS;
      standings.put(
          status.nodeId(),
          diskGoesFirst && !hasFailingDisk(health)
              ? new Standing(
                  stays,
                  Math.min(health.risk(), EvacuationRule.USUAL.end()),
                  /* evacuated= */ false)
              : new Standing(stays, health.risk(), ails));
    }
    away.forEach(node -> standings.put(node, new Standing(false, 0, false)));
    return EvacuationRule.USUAL.evacuee(standings);
  }

  /** Whether a node reports a disk that clearly fails. */
  public static boolean hasFailingDisk(HealthReport health) {
    return !health.signs().isEmpty()
        && Severities.of(health.signs()).showFailingDisk(health.ailment() == Ailment.DISK);
  }

  private boolean isEachNeeded(List<NodeStatus> statuses) {
    List<NodeLifecycle> said = statuses.stream().map(status -> status.report().leave()).toList();
    return (said.contains(NodeLifecycle.DRAINS) || said.contains(NodeLifecycle.EVACUATES))
        && said.stream().filter(leave -> leave == NodeLifecycle.STAYS).count() < replicas;
  }

  /** Whether this node has said that it is being emptied for that. */
  boolean hasBegun(List<NodeStatus> statuses) {
    return statuses.stream()
        .anyMatch(status ->
            status.nodeId().equals(self) && status.report().leave() == NodeLifecycle.AILS);
  }
}
