package io.starling.chaos.growth;

import io.starling.chaos.growth.LoadSeries.Span;
import io.starling.chaos.process.StarlingNode;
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

/** What clients notice of a node that joins and is filled, at a part of the highest load. */
public final class LoadedGrowth {
  private static final Duration CEILING = Duration.ofSeconds(10);
  private static final Duration BEFORE = Duration.ofSeconds(15);
  private static final Duration LOAD = Duration.ofSeconds(140);
  private static final Duration HOLDS = Duration.ofSeconds(65);

  private static final String PHASES =
      """
      | phase | s | requests/s | p50 ms | p99 ms | p99.9 ms | p99 ÷ before | errors |
      | --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |
      """;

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
      Load closed = entries.load(0, CEILING, 1, READS);
      double ceiling =
          Ceiling.find(closed, Entries.target(cluster.seeds()), IntUnaryOperator.identity());
      int rate = (int) (ceiling * part);
      tell("the highest load is %,.0f/s; %,d/s follow".formatted(ceiling, rate));
      Seals ofFounding = cluster.seals();
      String growth = grow(cluster, rate);
      String holds = holds(cluster, rate, ofFounding);
      return """
      **At %.0f %% of the highest load**: %d clients of the cluster port, half of their requests writes, send \
      %,d requests a second on %,d entries of %d B, of the %,.0f that they get answered in a closed loop. \
      Latency counts from when a request was due; load and four nodes share the machine. A second in which a \
      phase begins or ends counts for the fill.

      %s
      %s\
      """
          .formatted(
              100 * part,
              closed.clients(),
              rate,
              entries.count(),
              Entries.VALUE_BYTES,
              ceiling,
              growth,
              holds);
    }
  }

  private Bench load(StarlingCluster cluster, int rate, Duration duration) throws IOException {
    return Bench.of(
        entries.load(rate, duration, PENDING_MAX, READS), Entries.target(cluster.seeds()));
  }

  private String grow(StarlingCluster cluster, int rate) throws IOException, InterruptedException {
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
          PHASES
              + phase("before", before, before)
              + phase("the fourth process starts", series.within(start, seen.joinNanos()), before)
              + phase("it is filled", during, before)
              + phase("after", series.within(end, Long.MAX_VALUE / 2), before);
      return String.format(
          Locale.ROOT,
          "%s%n%,.0f copies came in %.1f s (%,.0f/s); requests without an answer, or never sent:"
              + " %d.%n",
          table,
          growth.copies(),
          growth.secondsFromJoin(),
          growth.perSecondFromJoin(),
          result.unanswered() + result.unsent());
    }
  }

  private static String phase(String name, Span span, Span before) {
    return String.format(
        Locale.ROOT,
        "| %s | %d | %,.0f | %.2f | %.2f | %.2f | %.2f | %s |%n",
        name,
        span.seconds(),
        span.perSecond(),
        span.millis(50),
        span.millis(99),
        span.millis(99.9),
        span.millis(99) / before.millis(99),
        span.failureText());
  }

  private String holds(StarlingCluster cluster, int rate, Seals before)
      throws IOException, InterruptedException {
    cluster.pauseMoves();
    Thread.sleep(Duration.ofSeconds(2));
    try (Bench bench = load(cluster, rate, HOLDS)) {
      bench.warmUp(Duration.ofSeconds(3));
      RunningLoad load = RunningLoad.begin(bench);
      long begin = System.nanoTime();
      Thread.sleep(BEFORE);
      long start = System.nanoTime();
      List<Held> holds = new Holds(cluster).measure(MOVES, begin + HOLDS.minusSeconds(6).toNanos());
      long end = System.nanoTime();
      BenchResult result = load.await();
      Span calm = load.series().within(begin, start);
      return HoldsTable.of(holds, result.totals().failures(), cluster.seals().since(before))
          + "\nWhat the load noticed of these moves and writes, between nodes that are warm:\n\n"
          + PHASES
          + phase("before", calm, calm)
          + phase("while they move", load.series().touching(start, end), calm);
    }
  }

  private void tell(String what) {
    progress.println(what);
    progress.flush();
  }
}
