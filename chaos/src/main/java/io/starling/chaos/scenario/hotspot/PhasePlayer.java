package io.starling.chaos.scenario.hotspot;

import io.starling.chaos.harness.arena.Placement;
import io.starling.chaos.harness.traffic.LoadScore;
import io.starling.chaos.harness.traffic.OpenLoop;
import io.starling.chaos.harness.traffic.Traffic;
import io.starling.node.admin.SegmentReport;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Keeps the base load on a cluster, and adds one hot spot after the other. */
final class PhasePlayer implements AutoCloseable {
  /** The lead of a hot spot that nothing warns of. */
  private static final int LEAD_SECONDS = 3;

  /** After the controls, so that their load is over when moves resume. */
  private static final int RECOVERY_SECONDS = 2;

  private final HotSpotCluster cluster;
  private final HotSpotRates rates;
  private final int keyCount;
  private final OpenLoop load;

  /** What an operator does as the lead begins. */
  interface Warning {
    Warning NONE = start -> {};

    /**
     * @param start of the hot spot
     */
    void give(Instant start) throws IOException;
  }

  record Timing(int leadSeconds, int seconds, Warning warning) {
    static Timing unannounced(int seconds) {
      return new Timing(LEAD_SECONDS, seconds, Warning.NONE);
    }
  }

  PhasePlayer(HotSpotCluster cluster, HotSpotRates rates) {
    this.cluster = cluster;
    this.rates = rates;
    keyCount = cluster.client().keys().count();
    load = cluster.startLoad(rates.quiet(keyCount));
  }

  void resumeMoves() throws IOException, InterruptedException {
    rest(RECOVERY_SECONDS);
    cluster.nodes().pauseMoves(false);
  }

  /** Adds a rate on some segments to the base load, until the next hot spot. */
  void add(int perSecond, List<SegmentReport> segments) throws IOException {
    Traffic traffic = rates.with(perSecond, cluster.keysOf(segments), keyCount);
    load.schedule(load.nextSecond(), traffic);
  }

  /** Keeps the base load on for that long. */
  void rest(int seconds) throws InterruptedException {
    load.sleepUntil(load.nextSecond() + seconds);
  }

  PhaseReport play(String name, List<SegmentReport> segments, Timing timing)
      throws IOException, InterruptedException {
    Traffic traffic = rates.withHotSpot(cluster.keysOf(segments), keyCount);
    cluster.progress().printf("%s: %d s, in %d s.%n", name, timing.seconds(), timing.leadSeconds());
    Placement before = cluster.placement();
    long shippedBefore = cluster.nodes().shippedBytes();
    int first = load.nextSecond();
    int start = first + timing.leadSeconds();
    int end = start + timing.seconds();
    load.schedule(start, traffic);
    load.schedule(end, rates.quiet(keyCount));
    load.sleepUntil(first);
    List<Integer> _ = cluster.nodes().sampleCpuPercents();
    timing.warning().give(Instant.now().plus(load.until(start)));
    if (load.until(start).isNegative()) {
      throw new IOException(name + ": the nodes did not take the warning before the hot spot");
    }
    List<List<Integer>> cpuPercents = sampleCpu(first, end);
    Placement after = cluster.placement();
    PhaseReport.Moved moved =
        new PhaseReport.Moved(
            after.rolesMovedSince(before),
            after.copiesMovedSince(before),
            cluster.nodes().shippedBytes() - shippedBefore);
    LoadScore lead = new LoadScore();
    LoadScore hot = new LoadScore();
    for (int second = first; second < end; second++) {
      (second < start ? lead : hot)
          .add(second - start, load.result(second), cpuPercents.get(second - first));
    }
    PhaseReport report = PhaseReport.of(name, lead, hot, moved);
    printProgress(report);
    return report;
  }

  /** Seconds that have passed already share the next sample. */
  private List<List<Integer>> sampleCpu(int first, int end)
      throws IOException, InterruptedException {
    List<List<Integer>> samples = new ArrayList<>();
    while (first + samples.size() < end) {
      int until = Math.min(end, load.nextSecond());
      load.sleepUntil(until);
      List<Integer> percents = cluster.nodes().sampleCpuPercents();
      while (first + samples.size() < until) {
        samples.add(percents);
      }
    }
    return samples;
  }

  private void printProgress(PhaseReport report) {
    report.timeline().stream()
        .filter(second -> second.second() >= 0 || second.slow())
        .forEach(second -> cluster.progress().println("  " + second.text()));
    report
        .failures()
        .forEach((code, count) -> cluster.progress().printf("  %,d failed: %s%n", count, code));
  }

  @Override
  public void close() throws IOException {
    load.close();
  }
}
