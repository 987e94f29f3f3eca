package io.starling.node.scaling;

import io.starling.forecast.scaling.ScalingInput;
import io.starling.forecast.scaling.ScalingPlan;
import io.starling.forecast.scaling.ScalingRule;
import io.starling.forecast.shed.Resource;

/**
 * Keeps as many nodes as are needed if the largest ones are removed. The planner counts in nodes of
 * mean size, so it would release a large new node and then ask for it again.
 */
final class ScaleInFloor {
  private static final double ROUNDING = 1e-5;

  private final ScalingRule rule;
  private int floor;
  private long neededMillis;

  ScaleInFloor(ScalingRule rule) {
    this.rule = rule;
  }

  /** At most the nodes that have reported. It falls only after the scale-in delay. */
  int update(ClusterDemand demand, ScalingInput input, ScalingPlan plan, long nowMillis) {
    int nodes = demand.reports().size();
    int count = Math.min(nodes, plan.needed() - input.unavailable());
    for (Resource resource : Resource.values()) {
      double perNode = input.nodeCapacity().get(resource) * rule.utilisation();
      if (perNode > 0) {
        double meanNodes =
            resource == plan.resource() ? plan.peakNodes() : input.load().get(resource) / perNode;
        double required = (meanNodes - ROUNDING) * demand.meanCapacity().get(resource);
        while (count < nodes
            && demand.capacityOfSmallest(count, resource, rule.nodesMin()) < required) {
          count++;
        }
      }
    }
    int needed = count + input.unavailable() > plan.needed() ? count + input.unavailable() : 0;
    if (needed >= floor || Math.abs(nowMillis - neededMillis) >= rule.scaleInDelay().toMillis()) {
      floor = needed;
      neededMillis = nowMillis;
    }
    return Math.min(nodes, floor);
  }
}
