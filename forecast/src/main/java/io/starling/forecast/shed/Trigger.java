package io.starling.forecast.shed;

/**
 * The condition that made a node shed load, with the figures that {@link ShedRule} saw.
 *
 * @param resource the node's most utilised resource at that moment
 * @param moment 0 for the present, otherwise the forecast horizon, from 1
 * @param utilisation of that resource at that moment
 * @param limit the threshold that was exceeded; for an imbalance, the cluster's mean utilisation
 */
public record Trigger(
    Cause cause, Resource resource, int moment, double utilisation, double limit) {
  /** The conditions under which a node sheds. */
  public enum Cause {
    FORECAST,
    NODE_THRESHOLD,
    IMBALANCE,
    SEGMENT_THRESHOLD
  }

  /** The trigger of a decision that has moves and was made from this view. */
  public static <N extends Comparable<N>> Trigger of(
      Policy policy, View<N> view, Decision<N> decision) {
    View<N> judged = decision.early() ? view : view.ofThePresent();
    Goal<N> goal = Goal.balance(Goal.ALL_MOMENTS);
    ClusterUtilisation<N> cluster = new ClusterUtilisation<>(judged, policy.balanceOn(), goal);

    if (decision.early()) {
      return atPeak(Cause.FORECAST, policy.nodeThreshold(), cluster);
    }
    Guards<N> guards = new Guards<>(policy, judged, cluster, MoveFilter.none(), goal);
    boolean over = new Pressure<>(policy, judged, cluster, guards).isOver();
    if (!over && policy.segmentThreshold().isPresent()) {
      return atPeak(Cause.SEGMENT_THRESHOLD, policy.segmentThreshold().getAsDouble(), cluster);
    }
    return cluster.own() > policy.nodeThreshold()
        ? atPeak(Cause.NODE_THRESHOLD, policy.nodeThreshold(), cluster)
        : atPeak(Cause.IMBALANCE, cluster.mean(), cluster);
  }

  private static Trigger atPeak(Cause cause, double limit, ClusterUtilisation<?> cluster) {
    NodeView<?> node = cluster.node(cluster.self());
    Trigger peak = new Trigger(cause, Resource.CPU, 0, 0, limit);
    for (int moment = 0; moment <= node.load().ahead().moments(); moment++) {
      for (Resource resource : Resource.values()) {
        double capacity = node.capacity().get(resource);
        double used = node.load().at(resource, moment);
        if (cluster.counts(resource) && capacity > 0 && used / capacity > peak.utilisation) {
          peak = new Trigger(cause, resource, moment, used / capacity, limit);
        }
      }
    }
    return peak;
  }
}
