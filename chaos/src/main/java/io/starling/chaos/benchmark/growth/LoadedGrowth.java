package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.load.BenchLoad;
import io.starling.chaos.harness.load.PacedLoad;
import io.starling.chaos.harness.load.RunningLoad;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.node.bench.BenchResult;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/** Measures client latency while a fourth node joins, then while segments move between the four. */
public final class LoadedGrowth {
  private static final Duration BEFORE = Duration.ofSeconds(15);
  private static final Duration JOIN_LOAD = Duration.ofSeconds(280);
  private static final Duration PAUSES_LOAD = Duration.ofSeconds(40);
  private static final int PAUSES_MAX = 240;
  private static final long SYNC_INTERVAL_NANOS = 50_000_000;

  private final GrowingCluster cluster;
  private final BenchLoad clients;
  private final double loadShare;
  private final PrintWriter progress;
  private final List<String> paragraphs = new ArrayList<>();

  /**
   * Fills the cluster.
   *
   * @param loadShare share of peak throughput to send, above 0 and below 1
   */
  public LoadedGrowth(ClusterUnderTest nodes, int entries, double loadShare, PrintWriter progress)
      throws IOException, InterruptedException {
    this.cluster = GrowingCluster.settled(nodes);
    this.clients = Growth.fill(nodes, entries);
    this.loadShare = loadShare;
    this.progress = progress;
  }

  /**
   * Runs the benchmark once and returns the results in Markdown.
   *
   * @param scratch a directory on the same disk as the nodes' data
   * @param oneSession whether the nodes were started in this process's Linux session
   */
  public String run(Path scratch, boolean oneSession) throws IOException, InterruptedException {
    String sessions = oneSession ? "one Linux session" : "separate Linux sessions";
    report(
        """
        Cluster clients use %,d entries of %d B, with 50 %% writes, at **%.0f %% of peak throughput**. \
        Latency is measured from when a request was due. Clients and nodes share the machine, in %s. \
        A second that partly overlaps the moves counts towards the moves.\
        """,
        clients.keyCount(), clients.valueBytes(), 100 * loadShare, sessions);
    measureJoin(calibrate("A fourth node joins three."));
    cluster.pauseMoves();
    int rate = calibrate("Segments move between the four nodes.");
    measureRounds(rate, scratch.resolve("sync-probe"));
    measurePauses(rate);
    return String.join("\n", paragraphs);
  }

  private int calibrate(String heading) throws IOException, InterruptedException {
    double peak = clients.peakRate(1);
    int rate = (int) (peak * loadShare);
    report(
        "**%s** %d clients send %,d requests/s; their closed-loop peak is %,.0f.",
        heading, clients.clients(), rate, peak);
    return rate;
  }

  private void measureJoin(int rate) throws IOException, InterruptedException {
    Seals earlier = cluster.seals();
    try (PhasedRun run = new PhasedRun(clients.start(rate, JOIN_LOAD))) {
      long begin = System.nanoTime();
      run.baseline(BEFORE);
      JoinTimer.Result join = run.join(cluster, clients.keyCount());
      BenchResult result = run.awaitLoad();
      report(
          "%s%n%,.0f copies transferred in %.1f s (%,.0f/s). Unanswered or unsent requests: %d.%s %s",
          run.table(),
          join.growth().copies(),
          join.growth().secondsFromJoin(),
          join.growth().perSecondFromJoin(),
          result.unanswered() + result.unsent(),
          join.endNanos() - begin > JOIN_LOAD.toNanos() ? " The transfer outlasted the load." : "",
          cluster.seals().since(earlier).text());
    }
  }

  private void measureRounds(int rate, Path syncFile) throws IOException, InterruptedException {
    Seals earlier = cluster.seals();
    MoveRounds rounds = new MoveRounds();
    Histogram syncNanos = new Histogram(3);
    try (PhasedRun run = new PhasedRun(clients.start(rate, MoveRounds.LENGTH));
        FileChannel file =
            FileChannel.open(syncFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        PacedLoad syncs = new PacedLoad()) {
      syncs.start(0, dueNanos -> timeSync(file, syncNanos));
      rounds.run(run, cluster.manualMoves());
      syncs.finish();
      BenchResult _ = run.awaitLoad();
      report(
          "%s%s Each seal includes a disk sync. A sync by another process took %.1f ms at p50"
              + " and %.1f ms at p99 during the rounds.",
          rounds.report(run, cluster.manualMoves().status()),
          cluster.seals().since(earlier).text(),
          syncNanos.getValueAtPercentile(50) / 1e6,
          syncNanos.getValueAtPercentile(99) / 1e6);
    }
  }

  /**
   * Times a bare disk sync, the lower bound of a seal, and returns when the next is due. A slow
   * sync counts for all that it delayed, because a seal can start at any time.
   */
  private static long timeSync(FileChannel file, Histogram nanos) throws IOException {
    long begin = System.nanoTime();
    file.write(ByteBuffer.allocate(Growth.VALUE_BYTES), 0);
    file.force(false);
    nanos.recordValueWithExpectedInterval(System.nanoTime() - begin, SYNC_INTERVAL_NANOS);
    return System.nanoTime() + SYNC_INTERVAL_NANOS;
  }

  private void measurePauses(int rate) throws IOException, InterruptedException {
    try (RunningLoad load = clients.start(rate, PAUSES_LOAD)) {
      long deadline = System.nanoTime() + PAUSES_LOAD.minusSeconds(6).toNanos();
      var pauses = WritePauses.measure(cluster.manualMoves(), PAUSES_MAX, deadline);
      paragraphs.add(WritePauses.report(pauses, load.await().totals().failures()));
    }
  }

  /** Adds a paragraph to the results and shows it as progress. */
  private void report(String format, Object... values) {
    paragraphs.add(String.format(Locale.ROOT, format + "%n", values));
    progress.println(paragraphs.getLast());
  }
}
