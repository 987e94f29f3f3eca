package io.starling.node.control.balance;

import io.starling.forecast.shed.Outlook;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.Urgency;
import io.starling.forecast.shed.View;
import io.starling.node.load.SegmentLoad;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds a forecast jump of this node's CPU load that may overload it, whether it was announced or
 * learned. Its size is too uncertain to shed only down to the threshold, so it remains a surge
 * until the jump has left the forecast.
 */
final class Surge {
  /**
   * The least rise, as a share of the node's capacity, or of the present load of a segment. A rise
   * may also cost this much more than its forecast, whose price comes from large batches.
   */
  private static final double RISE = 0.25;

  /** Forecasts that differ by less are alike. */
  private static final double ALIKE = 0.15;

  /** After this many times the lag of gossip, the peers' reports show even a wavering surge. */
  private static final int LAGS_MAX = 4;

  private final BalancerState state;
  private boolean expected;
  private long waitingSinceNanos;
  private long steadySinceNanos;
  private double steadyUtilisation;

  Surge(BalancerState state) {
    this.state = state;
  }

  void observe(ProjectedCluster cluster) {
    long nowNanos = cluster.reported.nowNanos;
    double highest = 0;
    for (int moment : moments(cluster)) {
      highest = Math.max(highest, utilisation(cluster, moment));
    }
    // After an overload, the level that events multiply takes some seconds to fall.
    boolean waits = expected && !state.needsRelief(cluster.report(state.self));
    waitingSinceNanos = waits ? waitingSinceNanos : nowNanos;
    expected = highest > 0;
    if (Math.abs(highest - steadyUtilisation) > ALIKE * steadyUtilisation) {
      steadyUtilisation = highest;
      steadySinceNanos = nowNanos;
    }
  }

  boolean isExpected() {
    return expected;
  }

  /** The horizons that have a surge, nearest first. */
  List<Integer> moments(ProjectedCluster cluster) {
    return IntStream.rangeClosed(1, state.horizons.size())
        .filter(moment -> isSurge(cluster, moment))
        .boxed()
        .toList();
  }

  private boolean isSurge(ProjectedCluster cluster, int moment) {
    double reported = cluster.report(state.self).movable().cpu() / cluster.ownCapacity().cpu();
    double then = utilisation(cluster, moment);
    double rise = then - Math.max(utilisation(cluster, 0), reported);
    return rise >= RISE && (expected || then + RISE * rise > state.policy.nodeThreshold());
  }

  /** Of this node's CPU. */
  double utilisation(ProjectedCluster cluster, int moment) {
    double capacity = cluster.ownCapacity().cpu();
    return capacity > 0 && state.policy.balanceOn().counts(Resource.CPU)
        ? cluster.ofNode(state.self).mean(moment, 0) / capacity
        : 0;
  }

  /**
   * The same surge may be in the forecasts of all nodes, but their reports arrive later. So it must
   * have been steady for as long as gossip takes. Not positive if it has, or if there is none.
   */
  long unsteadyForNanos(ReportedCluster reported) {
    long lagNanos = reported.gossipNanos();
    return expected
        ? Math.min(
            lagNanos - (reported.nowNanos - steadySinceNanos),
            LAGS_MAX * lagNanos - (reported.nowNanos - waitingSinceNanos))
        : 0;
  }

  /** The nodes that expect about as much, with this one. */
  int rivals(ProjectedCluster cluster, int moment) {
    double least = (1 - ALIKE) * utilisation(cluster, moment);
    return (int)
        cluster.estimate(Urgency.SURGE).nodes().stream()
            .filter(node -> node.load().cpuAt(moment) >= least * node.capacity().cpu())
            .count();
  }

  /** The estimate with the segments that rise. A backup's part is for the primary to move. */
  View<NodeId> view(ProjectedCluster cluster, int moment) {
    View<NodeId> all = cluster.estimate(Urgency.SURGE);
    List<SegmentView<NodeId>> rising =
        all.segments().stream()
            .filter(each -> each.primary().equals(state.self) && rises(each.segment(), moment))
            .toList();
    return new View<>(state.self, all.nowMillis(), all.nodes(), rising, all.past());
  }

  private boolean rises(int segment, int moment) {
    Outlook load = state.outlook.of(segment, /* asBackup= */ false);
    return load.mean(moment, 0) > (1 + RISE) * load.mean(0, 0);
  }

  /** Copies wait until the time for their bytes requires it, since the forecast may change. */
  boolean areCopiesDue(ProjectedCluster cluster, int moment) {
    double bytes = 0;
    for (SegmentLoad segment : cluster.input().own().segments()) {
      bytes += segment.primary() && rises(segment.segment(), moment) ? (double) segment.bytes() : 0;
    }
    int lead = state.lead(bytes, cluster.input());
    // A learned forecast is the mean up to its horizon, and at first shows only part of a surge.
    return moment <= lead || utilisation(cluster, lead) - utilisation(cluster, 0) >= RISE;
  }
}
