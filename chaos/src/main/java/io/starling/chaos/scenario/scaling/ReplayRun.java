package io.starling.chaos.scenario.scaling;

import io.starling.chaos.harness.arena.QuotaCluster;
import io.starling.chaos.harness.load.PacedLoad;
import io.starling.chaos.harness.traffic.ClosedLoop;
import io.starling.chaos.harness.traffic.LoadScore;
import io.starling.chaos.harness.traffic.OpenLoop;
import io.starling.chaos.harness.traffic.SecondReport;
import io.starling.chaos.harness.traffic.Traffic;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Replays a trace to one cluster. The trace has no keys, so all are equally popular. */
final class ReplayRun {
  /** The quota applies for the last part of the warm-up, so that the nodes have measured it. */
  private static final int QUOTA_SECONDS = 10;

  private static final int PROGRESS_SECONDS = 5;

  private final ReplayTrace trace;
  private final ReplaySettings settings;
  private final ReplayPolicy policy;
  private final PrintWriter progress;
  private final ReplayScore score = new ReplayScore();
  private final LoadScore requests = new LoadScore();

  /** By the second. The requests of a second end later, so they are added when they have. */
  private final List<Sample> samples = new ArrayList<>();

  private int scoredSeconds;

  private record Sample(List<Integer> cpuPercents, SpareWatch.State spare) {}

  ReplayRun(ReplayTrace trace, ReplaySettings settings, ReplayPolicy policy, PrintWriter progress) {
    this.trace = trace;
    this.settings = settings;
    this.policy = policy;
    this.progress = progress;
  }

  ReplayReport.Row run(Path directory) throws IOException, InterruptedException {
    Duration horizon =
        policy == ReplayPolicy.PREDICTIVE
            ? Duration.ofHours(1).dividedBy(settings.speed())
            : Duration.ZERO;
    Traffic traffic =
        new Traffic(
            second -> trace.rate(second - settings.warmUpSeconds()),
            ReplayCluster.WRITE_SHARE,
            random -> random.nextInt(settings.keys()));
    try (ReplayCluster cluster = new ReplayCluster(directory, settings.keys(), horizon)) {
      progress.printf("%s: starting three nodes with %,d keys.%n", policy, settings.keys());
      cluster.start();
      try (OpenLoop load = OpenLoop.start(cluster.client(), traffic);
          PacedLoad polling = new PacedLoad()) {
        SpareWatch watch = new SpareWatch(cluster);
        polling.start(0, watch);
        warmUp(cluster, load);
        measure(cluster, load, watch);
        polling.finish();
      }
      requests
          .failures()
          .forEach((code, count) -> progress.printf("%,d failed: %s%n", count, code));
      progress.println("Reading all keys back.");
      cluster.nodes().setQuota(QuotaCluster.SETUP_CORES);
      int lost = ClosedLoop.countLost(cluster.client());
      long writes = cluster.client().keys().acknowledgedWrites() - settings.keys();
      return score.row(policy, requests, writes, lost);
    }
  }

  private void warmUp(ReplayCluster cluster, OpenLoop load)
      throws IOException, InterruptedException {
    int seconds = settings.warmUpSeconds();
    progress.printf(
        "Warming up for %d s. The peak comes %d s after that.%n", seconds, trace.peakSecond());
    if (policy == ReplayPolicy.PREDICTIVE) {
      Instant start = Instant.now().plus(load.until(seconds)).truncatedTo(ChronoUnit.SECONDS);
      cluster.nodes().importHistory(trace.history(start, -seconds), "--total=rate");
    }
    if (load.until(seconds).isNegative()) {
      throw new IOException("the set-up outlasted the warm-up: raise --warm-up");
    }
    load.sleepUntil(seconds - QUOTA_SECONDS);
    cluster.nodes().setQuota(settings.quotaCores());
    load.sleepUntil(seconds);
    if (policy != ReplayPolicy.STATIC) {
      cluster.startAutoscaler();
    }
  }

  private void measure(ReplayCluster cluster, OpenLoop load, SpareWatch watch)
      throws IOException, InterruptedException {
    List<Integer> _ = cluster.nodes().sampleCpuPercents();
    for (int second = 1; second <= trace.seconds(); second++) {
      load.sleepUntil(settings.warmUpSeconds() + second);
      Sample sample = new Sample(cluster.nodes().sampleCpuPercents(), watch.state());
      samples.add(sample);
      score.add(sample.cpuPercents(), sample.spare());
      Optional<String> order = score.isOrdered() ? Optional.empty() : cluster.order();
      if (order.isPresent()) {
        score.ordered();
        progress.println(order.get());
      }
      scoreUntil(Math.min(second, load.completeSeconds() - settings.warmUpSeconds()), load);
    }
    scoreUntil(trace.seconds(), load);
  }

  private void scoreUntil(int end, OpenLoop load) throws IOException, InterruptedException {
    for (; scoredSeconds < end; scoredSeconds++) {
      Sample sample = samples.get(scoredSeconds);
      SecondReport second =
          requests.add(
              scoredSeconds,
              load.result(settings.warmUpSeconds() + scoredSeconds),
              sample.cpuPercents());
      if (scoredSeconds % PROGRESS_SECONDS == 0) {
        SpareWatch.State spare = sample.spare();
        progress.printf(
            "%s, new node %d copies and %d primaries, advice %s%n",
            second.text(), spare.copies(), spare.primaries(), spare.advice());
      }
    }
  }
}
