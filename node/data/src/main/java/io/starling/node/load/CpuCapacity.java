package io.starling.node.load;

import io.starling.storage.id.FeatureLevel;

/**
 * Divides the cores of a process between its event loops and its other threads.
 *
 * @param usable the cores that can serve requests
 * @param spare the rest, on which other threads run without slowing the loops
 */
public record CpuCapacity(double usable, double spare) {
  /**
   * Releases before {@link FeatureLevel#ELASTIC} report all cores. Until the upgrade is finalized
   * this one does too, or load would move to the old nodes, which would look twice as large.
   *
   * @param cores that the process may use
   * @param reserved the part of them that it can rely on
   */
  public static CpuCapacity of(double cores, double reserved, int loops, int featureLevel) {
    if (featureLevel < FeatureLevel.ELASTIC) {
      return new CpuCapacity(cores, 0);
    }
    double usable = Math.min(reserved, loops);
    return new CpuCapacity(usable, reserved - usable);
  }
}
