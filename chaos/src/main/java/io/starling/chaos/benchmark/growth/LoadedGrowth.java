package io.starling.chaos.benchmark.growth;

import io.starling.chaos.benchmark.growth.LoadSeries.Span;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.node.bench.Bench;
import io.starling.node.bench.BenchResult;
import io.starling.node.bench.Load;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.IntUnaryOperator;
import org.HdrHistogram.Histogram;

/**
 * What clients notice, at a part of the highest load: of a node that joins and is filled, and of
 * moves between the four when they have run for a while.
 */
public final class LoadedGrowth {
  private static final Duration CEILING = Duration.ofSeconds(10);
  private static final Duration BEFORE = Duration.ofSeconds(15);
  private static final Duration LOAD = Duration.ofSeconds(280);
  private static final Duration HOLDS = Duration.ofSeconds(40);

  /** The newcomer's answers take processor time that is measured here. */
  private static final Duration LOOKS = Duration.ofMillis(500);

  private static final int MOVES = 240;
  private static final int PENDING_MAX = 1000;
  private static final double READS = 0.5;

  private final StarlingNode.Program program;
  private final Entries entries;
  private final double part;
  private final PrintWriter progress;

  /**
   * @param entries that all hold
   * @param part of the highest load, above 0 and below 1
   * @param progress told how it goes
   */
  public LoadedGrowth(
      StarlingNode.Program program, Entries entries, double part, PrintWriter progress) {
    if (!(part > 0 && part < 1)) {
      throw new IllegalArgumentException("--load: a part above 0 and below 1, not " + part);
    }
    this.program = program;
    this.entries = entries;
    this.part = part;
    this.progress = progress;
  }

  /**
   * Measures.
   *
   * @param room for data and logs
   * @return what came of it, in Markdown
   * @throws IOException if a node did not start, or did not answer as it should
   */
  public String run(Path room) throws IOException, InterruptedException {
    try (StarlingCluster cluster = StarlingCluster.start(program, entries, room)) {
      Rate ofThree = rate(cluster);
      String growth = grow(cluster, ofThree.perSecond());
      cluster.pauseMoves();
      Rate ofFour = rate(cluster);
      String rounds = rounds(cluster, ofFour.perSecond(), room);
      return """
      Clients of the cluster port use %,d entries of %d B, half of their requests writes, at **%.0f %% of the highest \
      load**. Latency counts from when a request was due; load and nodes share the machine, %s. A second in which a \
      phase begins or ends counts for the moves.

      **A fourth node joins three.** %s

      %s
      **Segments move between the four.** %s %s
      %s\
      """
          .formatted(
              entries.count(),
              Entries.VALUE_BYTES,
              100 * part,
              program.ownSessions() ? "each in a session of its own" : "in one session",
              ofThree.text(),
              growth,
              ofFour.text(),
              rounds,
              holds(cluster, ofFour.perSecond()));
    }
  }

  /**
   * @param ceiling requests a second that the nodes answer at most
   */
  private record Rate(int clients, int perSecond, double ceiling) {
    String text() {
      return String.format(
          Locale.ROOT,
          "%d clients send %,d requests a second, of the %,.0f that they get answered in a closed"
              + " loop.",
          clients,
          perSecond,
          ceiling);
    }
  }

  private Rate rate(StarlingCluster cluster) throws IOException, InterruptedException {
    Load closed = entries.load(0, CEILING, 1, READS);
    double ceiling =
        Ceiling.find(closed, Entries.target(cluster.seeds()), IntUnaryOperator.identity());
    Rate rate = new Rate(closed.clients(), (int) (ceiling * part), ceiling);
    tell(rate.text());
    return rate;
  }

  private Bench load(StarlingCluster cluster, int rate, Duration duration) throws IOException {
    return Bench.of(
        entries.load(rate, duration, PENDING_MAX, READS), Entries.target(cluster.seeds()));
  }

  private String grow(StarlingCluster cluster, int rate) throws IOException, InterruptedException {
    Seals ofFounding = cluster.seals();
    try (Bench bench = load(cluster, rate, LOAD)) {
      bench.warmUp(Duration.ofSeconds(3));
      RunningLoad load = RunningLoad.begin(bench);
      long begin = System.nanoTime();
      Thread.sleep(BEFORE);
      long start = System.nanoTime();
      cluster.startNewcomer();
      Watch.Seen seen = cluster.watch(LOOKS).untilCalm();
      Growth growth = seen.growth();
      BenchResult result = load.await();
      tell(growth.toString());
      LoadSeries series = load.series();
      long end = seen.endNanos();
      Span before = series.within(begin, start);
      Span during = series.touching(seen.joinNanos(), end);
      String table =
          Span.HEAD
              + before.row("before", before)
              + series.within(start, seen.joinNanos()).row("the fourth process starts", before)
              + during.row("it is filled", before)
              + series.within(end, Long.MAX_VALUE / 2).row("after", before);
      return String.format(
          Locale.ROOT,
          "%s%n%,.0f copies came in %.1f s (%,.0f/s); requests without an answer, or never sent:"
              + " %d.%s %s%n",
          table,
          growth.copies(),
          growth.secondsFromJoin(),
          growth.perSecondFromJoin(),
          result.unanswered() + result.unsent(),
          end - begin > LOAD.toNanos() ? " The load ended before the last copy came." : "",
          cluster.seals().since(ofFounding).text());
    }
  }

  private String rounds(StarlingCluster cluster, int rate, Path room)
      throws IOException, InterruptedException {
    Seals before = cluster.seals();
    MoveRounds rounds = new MoveRounds(cluster);
    try (Bench bench = load(cluster, rate, MoveRounds.LENGTH)) {
      bench.warmUp(Duration.ofSeconds(3));
      RunningLoad load = RunningLoad.begin(bench);
      try (SyncProbe probe = SyncProbe.begin(room.resolve("sync-probe"))) {
        rounds.run();
        Histogram syncs = probe.end();
        BenchResult unused = load.await();
        return String.format(
            Locale.ROOT,
            "%s%s Each holds a sync of the disk; one by itself, of another process, took %.1f ms at"
                + " the median meanwhile, and %.1f ms at the 99th percentile.%n",
            rounds.report(load.series()),
            cluster.seals().since(before).text(),
            syncs.getValueAtPercentile(50) / 1e6,
            syncs.getValueAtPercentile(99) / 1e6);
      }
    }
  }

  private String holds(StarlingCluster cluster, int rate) throws IOException, InterruptedException {
    try (Bench bench = load(cluster, rate, HOLDS)) {
      bench.warmUp(Duration.ofSeconds(3));
      RunningLoad load = RunningLoad.begin(bench);
      long until = System.nanoTime() + HOLDS.minusSeconds(6).toNanos();
      List<Held> holds = new Holds(cluster).measure(MOVES, until);
      return HoldsTable.of(holds, load.await().totals().failures());
    }
  }

  private void tell(String what) {
    progress.println(what);
    progress.flush();
  }
}
