package io.starling.node.scaling;

import io.starling.forecast.scaling.ScalingRule;
import io.starling.forecast.shed.Resource;
import java.util.Collection;
import java.util.List;

/**
 * The nodes that the data needs if every zone holds a copy of all of it, as it does with no more
 * zones than replicas. New nodes are expected in the zone that has the fewest.
 */
final class ZoneFloor {
  private static final double ROUNDING = 1e-5;

  /** Bounds the result for absurd inputs. */
  private static final int NODES_PER_ZONE_MAX = 10_000;

  /** Ends the growth if new nodes never come to the zone that lacks them. */
  private static final int OVERSHOOT_MAX = 2;

  record Need(int nodes, Resource resource) {
    static final Need NONE = new Need(0, Resource.MEMORY);
  }

  private final ScalingRule rule;
  private Need held = Need.NONE;
  private long neededMillis;

  ZoneFloor(ScalingRule rule) {
    this.rule = rule;
  }

  /** Call it only when all nodes have reported. The result falls only after the scale-in delay. */
  Need update(ClusterDemand demand, double leadSeconds, long nowMillis) {
    Need need = Need.NONE;
    Collection<ClusterDemand> zones = demand.zones();
    if (zones.size() > 1 && zones.size() <= rule.nodesMin()) {
      for (Resource resource : List.of(Resource.MEMORY, Resource.DISK)) {
        double all =
            demand.load().get(resource)
                + Math.max(0, demand.growthWithin(leadSeconds).get(resource));
        int nodes =
            nodesFor(all / Math.min(rule.nodesMin(), demand.reports().size()), resource, zones);
        need = nodes > need.nodes ? new Need(nodes, resource) : need;
      }
    }
    if (need.nodes >= held.nodes
        || Math.abs(nowMillis - neededMillis) >= rule.scaleInDelay().toMillis()) {
      held = need;
      neededMillis = nowMillis;
    }
    return held;
  }

  private int nodesFor(double oneCopy, Resource resource, Collection<ClusterDemand> zones) {
    int most = 0;
    int ofShortZones = 0;
    for (ClusterDemand zone : zones) {
      double perNode = zone.meanCapacity().get(resource) * rule.utilisation();
      int needed =
          perNode > 0
              ? (int) Math.ceil(Math.min(NODES_PER_ZONE_MAX, oneCopy / perNode) - ROUNDING)
              : 0;
      most = Math.max(most, needed);
      ofShortZones = needed > zone.reports().size() ? Math.max(ofShortZones, needed) : ofShortZones;
    }
    int least = ofShortZones;
    int grown = zones.stream().mapToInt(zone -> Math.max(least, zone.reports().size())).sum();
    return Math.min(grown, (least > 0 ? OVERSHOOT_MAX : 1) * zones.size() * most);
  }
}
