package io.starling.forecast.shed;

import java.util.Arrays;

/** The expected overload of every node during one decision, including moves already chosen. */
final class ExpectedOverload<N extends Comparable<N>> {
  /** No utilisation is known more exactly. */
  private static final double DEVIATION_MIN = 0.02;

  /** An excess of this size counts double, so that it pays to share an unavoidable one. */
  private static final double SEVERE = 0.1;

  /**
   * The weight of each moment relative to the one before, since there is more time to correct it.
   */
  private static final double DISCOUNT = 0.35;

  /**
   * The forecast error with which moves are scored at the horizons. The estimated one decides only
   * whether to move: scoring with it empties erratic nodes and leaves the others without headroom.
   */
  private static final double SCORING_DEVIATION = 0.05;

  private final double confidence;
  private final ClusterUtilisation<N> cluster;
  private final Outlook[] loads;
  private final double[][] scales;
  private final double[][] limits;
  private final double[][] penalties;

  ExpectedOverload(
      Policy policy, ClusterUtilisation<N> cluster, Outlooks<N> outlooks, int moments) {
    this.confidence = policy.confidence();
    this.cluster = cluster;
    this.loads = new Outlook[cluster.size()];
    this.scales = new double[cluster.size()][];
    this.limits = new double[moments][Outlook.RATES];
    this.penalties = new double[cluster.size()][moments];
    Arrays.setAll(loads, node -> outlooks.ofNode(cluster.node(node).id()));
    Arrays.setAll(scales, node -> scales(policy, cluster.node(node).capacity()));
    for (int moment = 0; moment < moments; moment++) {
      for (int rate = 0; rate < Outlook.RATES; rate++) {
        // If every node is overloaded, only a clear imbalance is worth a move.
        limits[moment][rate] =
            Math.max(policy.nodeThreshold(), mean(moment, rate) * (1 + policy.band()));
      }
    }
    for (int node = 0; node < loads.length; node++) {
      set(node, loads[node]);
    }
  }

  /** For each rate, the utilisation caused by one unit; 0 if the rate is not balanced. */
  static double[] scales(Policy policy, ResourceVector capacity) {
    double[] scales = new double[Outlook.RATES];
    for (int rate = 0; rate < scales.length; rate++) {
      Resource resource = Resource.RATES.get(rate);
      double amount = capacity.get(resource);
      scales[rate] = amount > 0 && policy.balanceOn().counts(resource) ? 1 / amount : 0;
    }
    return scales;
  }

  /** Converts the variance of a load to that of the utilisation. */
  static double variance(double ofLoad, double scale) {
    return Math.max(0, ofLoad) * scale * scale + DEVIATION_MIN * DEVIATION_MIN;
  }

  /** Whether this node is too likely to be overloaded at any of these moments. */
  boolean isAtRisk(int first, int last) {
    for (int moment = first; moment <= Math.min(last, limits.length - 1); moment++) {
      for (int rate = 0; rate < Outlook.RATES; rate++) {
        if (mayExceed(moment, rate)) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean mayExceed(int moment, int rate) {
    Outlook own = loads[cluster.self()];
    double scale = scales[cluster.self()][rate];
    double excess = own.mean(moment, rate) * scale - limits[moment][rate];
    return scale > 0
        && Exceedance.probability(excess, variance(own.variance(moment, rate), scale))
            > 1 - confidence;
  }

  /** The highest share that a load has of this node's, among the rates and moments at risk. */
  double shareAtRisk(Outlook load) {
    double share = 0;
    for (int moment = 0; moment < limits.length; moment++) {
      for (int rate = 0; rate < Outlook.RATES; rate++) {
        double own = loads[cluster.self()].mean(moment, rate);
        if (own > 0 && mayExceed(moment, rate)) {
          share = Math.max(share, load.mean(moment, rate) / own);
        }
      }
    }
    return share;
  }

  /** The highest share of this node's load that is expected above its limit while at risk. */
  double excessShare() {
    Outlook own = loads[cluster.self()];
    double share = 0;
    for (int moment = 0; moment < limits.length; moment++) {
      for (int rate = 0; rate < Outlook.RATES; rate++) {
        double mean = own.mean(moment, rate) * scales[cluster.self()][rate];
        if (mean > 0 && mayExceed(moment, rate)) {
          double variance = variance(own.variance(moment, rate), scales[cluster.self()][rate]);
          share =
              Math.max(share, Exceedance.expected(mean - limits[moment][rate], variance) / mean);
        }
      }
    }
    return share;
  }

  /** By how much this node's expected overload falls without a load, over some moments. */
  double relief(Outlook load, int first, int last) {
    return -change(cluster.self(), load, -1, first, last);
  }

  /** By how much a target's expected overload rises with a load, in units of this node's size. */
  double burden(int target, Outlook load, int first, int last) {
    double own = cluster.weight(cluster.self());
    return change(target, load, 1, first, last) * (own > 0 ? cluster.weight(target) / own : 1);
  }

  /**
   * The highest expected utilisation of a node from a moment on, with {@code sign} times a load
   * added.
   */
  double peak(int node, Outlook load, int sign, int first) {
    double peak = 0;
    for (int moment = first; moment < limits.length; moment++) {
      for (int rate = 0; rate < Outlook.RATES; rate++) {
        peak =
            Math.max(
                peak,
                (loads[node].mean(moment, rate) + sign * load.mean(moment, rate))
                    * scales[node][rate]);
      }
    }
    return peak;
  }

  /** Records a move that takes effect at a moment. */
  void shift(int target, Outlook load, int first) {
    Outlook moved = load.from(first);
    set(cluster.self(), loads[cluster.self()].minus(moved));
    set(target, loads[target].plus(moved));
  }

  /** Takes a load off this node. */
  void remove(Outlook load) {
    set(cluster.self(), loads[cluster.self()].minus(load));
  }

  private void set(int node, Outlook load) {
    loads[node] = load;
    for (int moment = 0; moment < limits.length; moment++) {
      penalties[node][moment] = penalty(node, Outlook.ZERO, 0, moment);
    }
  }

  private double change(int node, Outlook load, int sign, int first, int last) {
    double sum = 0;
    double weight = 1;
    for (int moment = first; moment <= last; moment++) {
      sum += weight * (penalty(node, load, sign, moment) - penalties[node][moment]);
      weight *= DISCOUNT;
    }
    return sum;
  }

  private double penalty(int node, Outlook load, int sign, int moment) {
    double sum = 0;
    for (int rate = 0; rate < Outlook.RATES; rate++) {
      double scale = scales[node][rate];
      if (scale > 0) {
        double mean = loads[node].mean(moment, rate) + sign * load.mean(moment, rate);
        double variance =
            variance(loads[node].variance(0, rate) + sign * load.variance(0, rate), scale)
                + (moment == 0 ? 0 : SCORING_DEVIATION * SCORING_DEVIATION);
        double excess = Exceedance.expected(mean * scale - limits[moment][rate], variance);
        // At most linear in a forecast, so that a wild one cannot outweigh the present.
        sum += excess * (1 + excess / (moment == 0 ? SEVERE : SEVERE + excess));
      }
    }
    return sum;
  }

  /** No node counts as more than full, so that one extreme segment does not raise the limit. */
  private double mean(int moment, int rate) {
    double load = 0;
    double capacity = 0;
    for (int node = 0; node < loads.length; node++) {
      if (scales[node][rate] > 0 && cluster.node(node).accepts()) {
        load += Math.min(loads[node].mean(moment, rate), 1 / scales[node][rate]);
        capacity += 1 / scales[node][rate];
      }
    }
    return capacity > 0 ? load / capacity : 0;
  }
}
