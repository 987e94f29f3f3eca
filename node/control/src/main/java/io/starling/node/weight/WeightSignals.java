package io.starling.node.weight;

import io.starling.gossip.status.LoadAhead;
import io.starling.gossip.status.Resources;
import java.util.List;

/**
 * The measurements that a weight follows.
 *
 * @param utilisation load as a fraction of capacity; above 1 in an overload
 * @param risk probability that the node fails within a day
 * @param reachable fraction of all segments whose primary the node can reach
 */
public record WeightSignals(double utilisation, double risk, double reachable) {
  /**
   * The highest of CPU and network utilisation, now and at the nearest forecast horizon. Memory and
   * disk do not count, because fewer connections would not relieve them.
   */
  public static double peakUtilisation(Resources capacity, Resources used, List<LoadAhead> ahead) {
    double cpu = used.cpu();
    double network = used.network();
    if (!ahead.isEmpty()) {
      cpu += Math.max(0, ahead.getFirst().cpu());
      network += Math.max(0, ahead.getFirst().network());
    }
    return Math.max(fraction(cpu, capacity.cpu()), fraction(network, capacity.network()));
  }

  private static double fraction(double used, double capacity) {
    return capacity > 0 ? used / capacity : 0;
  }
}
