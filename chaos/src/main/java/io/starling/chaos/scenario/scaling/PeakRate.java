package io.starling.chaos.scenario.scaling;

import io.starling.chaos.harness.traffic.ClosedLoop;
import io.starling.chaos.harness.traffic.OpenLoop;
import io.starling.chaos.harness.traffic.SecondReport;
import io.starling.chaos.harness.traffic.Traffic;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Finds a peak rate that overloads the static cluster on this machine. It uses a cluster of its
 * own, because the measurement would be a peak in the history of a replayed one.
 */
final class PeakRate {
  /** More than three nodes can serve, and less than the 4/3 that a fourth gives at best. */
  private static final double OVERLOAD = 1.2;

  private static final int WARM_UP_SECONDS = 25;
  private static final int CAPACITY_SECONDS = 20;
  private static final int RAMP_SECONDS_MAX = 90;
  private static final double RISE_PER_SECOND = 1.02;

  /** The ramp ends when requests have failed in this many seconds in a row. */
  private static final int FAILING_SECONDS = 3;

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
      // The replayed nodes are minutes old at the peak, and have compiled far more.
      int _ = withBacklog(cluster, traffic);
      cluster.nodes().setQuota(settings.quotaCores());
      long capacity = withoutBacklog(cluster, traffic, withBacklog(cluster, traffic));
      int peakRate = (int) Math.ceil(OVERLOAD * (double) capacity);
      progress.printf("They serve %,d requests/s. The peak will be %,d.%n", capacity, peakRate);
      return peakRate;
    }
  }

  private static int withBacklog(ReplayCluster cluster, Traffic traffic) throws IOException {
    return ClosedLoop.capacity(
        cluster.client(), traffic, ReplayCluster.NODES_MAX - 1, CAPACITY_SECONDS);
  }

  /** Nodes that keep up serve more than backlogged ones: the most in a second that is not slow. */
  private static long withoutBacklog(ReplayCluster cluster, Traffic traffic, int least)
      throws IOException, InterruptedException {
    Traffic ramp =
        new Traffic(
            second -> least * Math.pow(RISE_PER_SECOND, second),
            traffic.writeShare(),
            traffic.keys());
    long most = least;
    try (OpenLoop load = OpenLoop.start(cluster.client(), ramp)) {
      int failing = 0;
      for (int second = 0; second < RAMP_SECONDS_MAX && failing < FAILING_SECONDS; second++) {
        SecondReport report = SecondReport.of(second, load.result(second), List.of());
        most = report.slow() ? most : Math.max(most, report.answered());
        failing = report.failed() > 0 ? failing + 1 : 0;
      }
    }
    return most;
  }
}
