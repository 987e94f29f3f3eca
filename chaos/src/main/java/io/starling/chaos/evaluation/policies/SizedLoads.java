package io.starling.chaos.evaluation.policies;

import io.starling.chaos.evaluation.balance.LoadedCluster;

/**
 * Loads in cores, so that they suit a cluster: at the peak its nodes would be used to a given part
 * if load were even. What is too large for any node is made smaller: a single hot key is served by
 * all copies, and moving it would help nobody.
 */
final class SizedLoads {
  /** Of a node, at the segment's own peak. */
  private static final double LARGEST = 0.2;

  private static final int STEP_SECONDS = 300;
  private static final int ROUNDS = 20;

  private final Loads loads;
  private final double[] factors;

  /**
   * @param from the second from which on it must suit
   * @param utilisation at the peak
   */
  SizedLoads(Loads loads, int from, int to, int nodes, double utilisation) {
    this.loads = loads;
    this.factors = new double[loads.segments()];
    double[][] samples = samples(loads, from, to);
    double[] peaks = new double[factors.length];
    for (int i = 0; i < peaks.length; i++) {
      peaks[i] = max(samples[i]);
      factors[i] = 1;
    }
    double cores = utilisation * nodes * LoadedCluster.CORES / LoadedCluster.COST_OF_COPIES;
    for (int round = 0; round < ROUNDS; round++) {
      double scale = cores / peakOfAll(samples);
      for (int i = 0; i < factors.length; i++) {
        double most = peaks[i] > 0 ? LARGEST * LoadedCluster.CORES / peaks[i] : 0;
        factors[i] = Math.min(factors[i] * scale, most);
      }
    }
  }

  double at(int segment, int second) {
    return factors[segment] * loads.at(segment, second);
  }

  int segments() {
    return factors.length;
  }

  private static double[][] samples(Loads loads, int from, int to) {
    double[][] samples = new double[loads.segments()][(to - from) / STEP_SECONDS];
    for (int segment = 0; segment < samples.length; segment++) {
      for (int i = 0; i < samples[segment].length; i++) {
        samples[segment][i] = loads.at(segment, from + i * STEP_SECONDS);
      }
    }
    return samples;
  }

  private double peakOfAll(double[][] samples) {
    double[] sums = new double[samples[0].length];
    for (int segment = 0; segment < samples.length; segment++) {
      for (int i = 0; i < sums.length; i++) {
        sums[i] += factors[segment] * samples[segment][i];
      }
    }
    return max(sums);
  }

  private static double max(double[] values) {
    double highest = 0;
    for (double value : values) {
      highest = Math.max(highest, value);
    }
    return highest;
  }
}
