package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.entries.SegmentKeys;
import io.starling.chaos.harness.load.BenchLoad;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.report.Quantiles;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.bench.BenchResult;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Moves the segments that receive all the writes, at 70 % of their peak write throughput. */
public final class WrittenMoves {
  private static final int SEGMENTS = 8;
  private static final int CLIENTS = 8;
  private static final int PIPELINE = 64;
  private static final double LOAD_SHARE = 0.7;
  private static final Duration BEFORE = Duration.ofSeconds(10);
  private static final Duration LOAD = Duration.ofMinutes(1);
  private static final Duration AFTER = Duration.ofSeconds(10);

  private WrittenMoves() {}

  /** Fills the cluster, runs the benchmark and returns the results in Markdown. */
  public static String run(ClusterUnderTest nodes, int entries, PrintWriter progress)
      throws IOException, InterruptedException {
    GrowingCluster cluster = GrowingCluster.settled(nodes);
    BenchLoad filled = Growth.fill(nodes, entries);
    cluster.pauseMoves();
    ManualMoves initial = cluster.manualMoves();
    List<Integer> segments = choose(initial.status());
    SegmentKeys keys = initial.keys();
    int[] numbers =
        IntStream.range(0, entries).filter(n -> segments.contains(keys.segmentOf(n))).toArray();
    cluster.join();
    String target = cluster.awaitMembership();
    cluster.pauseMoves();

    BenchLoad writers = filled.withKeys(numbers).withClients(CLIENTS, 0);
    double peak = writers.peakRate(PIPELINE);
    int rate = (int) (peak * LOAD_SHARE);
    progress.printf(Locale.ROOT, "peak throughput is %,.0f writes/s; sending %,d/s%n", peak, rate);
    try (PhasedRun run = new PhasedRun(writers.start(rate, LOAD))) {
      return String.format(
          Locale.ROOT,
          """
          **Moving the segments that receive all writes.** %d pipelining clients write to %,d keys in \
          %d segments at %,d/s, 70 %% of their closed-loop peak of %,.0f/s (pipeline %d). All these \
          segments are then moved at once to a new, empty node: %s\
          """,
          CLIENTS,
          numbers.length,
          segments.size(),
          rate,
          peak,
          PIPELINE,
          move(cluster, segments, target, run));
    }
  }

  /** Takes segments from each primary in turn. */
  private static List<Integer> choose(StatusReport status) {
    List<Integer> chosen = new ArrayList<>();
    for (int i = 0; i < SEGMENTS; i++) {
      String primary = status.nodes().get(i % status.nodes().size()).id();
      status.segments().stream()
          .filter(each -> each.primary().equals(primary) && !chosen.contains(each.segment()))
          .findFirst()
          .ifPresent(each -> chosen.add(each.segment()));
    }
    return chosen;
  }

  private static String move(
      GrowingCluster cluster, List<Integer> segments, String targetId, PhasedRun run)
      throws IOException, InterruptedException {
    long begin = System.nanoTime();
    run.baseline(BEFORE);
    long requested = System.nanoTime();
    ManualMoves moves = cluster.manualMoves();
    NodeReport target = moves.node(targetId);
    for (int segment : segments) {
      moves.request(moves.status().segments().get(segment), target);
    }
    List<String> keys =
        segments.stream().map(moves.keys().firstOfEach(1)::get).map(List::getFirst).toList();
    List<Long> arrivals = moves.awaitPrimary(target, keys, begin + LOAD.minus(AFTER).toNanos());
    run.endMoves();
    BenchResult result = run.awaitLoad();

    Quantiles seconds = new Quantiles(arrivals, nanos -> (nanos - requested) / 1e9);
    return String.format(
        Locale.ROOT,
        "**%d of %d moves finished** (first %.1f s, median %.1f s, last %.1f s). Errors:"
            + " %d. Redirects: %,d. Unanswered or unsent requests: %,d.%n%n%s",
        arrivals.size(),
        segments.size(),
        seconds.at(0),
        seconds.median(),
        seconds.at(1),
        result.totals().failureCount(),
        result.totals().redirects(),
        result.unanswered() + result.unsent(),
        run.table());
  }
}
