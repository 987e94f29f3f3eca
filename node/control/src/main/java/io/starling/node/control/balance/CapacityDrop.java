package io.starling.node.control.balance;

import org.jspecify.annotations.Nullable;

/**
 * Notices that this node's CPU quota was cut. Operators resize all nodes alike, and until the
 * peers' reports show that, they seem to have room.
 */
final class CapacityDrop {
  private static final double SHRUNK = 0.75;

  private double cores;
  private @Nullable Long droppedNanos;

  void observe(double presentCores, long nowNanos) {
    if (presentCores < SHRUNK * cores) {
      droppedNanos = nowNanos;
    }
    cores = presentCores;
  }

  @Nullable Hold hold(ReportedCluster reported) {
    return droppedNanos == null
        ? null
        : Obstacle.QUOTA_CUT.lasting(droppedNanos + reported.gossipNanos() - reported.nowNanos);
  }
}
