package io.starling.chaos.scenario.scaling;

/**
 * What the policies of one report have in common, beside the peak rate.
 *
 * @param cores the quota of four nodes together
 */
public record ReplaySettings(int speed, int keys, double cores, int warmUpSeconds) {
  double quotaCores() {
    return cores / ReplayCluster.NODES_MAX;
  }
}
