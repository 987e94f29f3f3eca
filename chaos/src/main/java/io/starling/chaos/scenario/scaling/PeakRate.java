package io.starling.chaos.scenario.scaling;

import io.starling.chaos.harness.traffic.ClosedLoop;
import io.starling.chaos.harness.traffic.OpenLoop;
import io.starling.chaos.harness.traffic.Traffic;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Finds a peak rate that overloads the static cluster on this machine. It uses a cluster of its
 * own, because the measurement would be a peak in the history of a replayed one.
 */
final class PeakRate {
  /** More than three nodes can serve, and less than the 4/3 that a fourth gives at best. */
  private static final double OVERLOAD = 1.2;

  private static final int WARM_UP_SECONDS = 25;
  private static final int CAPACITY_SECONDS = 30;

  private PeakRate() {}

  static int measure(Path directory, ReplaySettings settings, PrintWriter progress)
      throws IOException, InterruptedException {
    progress.println("Measuring what three nodes can serve.");
    Traffic traffic = Traffic.warmUp(ReplayCluster.WRITE_SHARE, settings.keys());
    try (ReplayCluster cluster = new ReplayCluster(directory, settings.keys(), Duration.ZERO)) {
      cluster.start();
      try (OpenLoop load = OpenLoop.start(cluster.client(), traffic)) {
        load.sleepUntil(WARM_UP_SECONDS);
      }
      cluster.nodes().setQuota(settings.quotaCores());
      int capacity =
          ClosedLoop.capacity(
              cluster.client(), traffic, ReplayCluster.NODES_MAX - 1, CAPACITY_SECONDS);
      int peakRate = (int) Math.ceil(OVERLOAD * capacity);
      progress.printf("They serve %,d requests/s. The peak will be %,d.%n", capacity, peakRate);
      return peakRate;
    }
  }
}
