package io.starling.chaos.benchmark.growth;

import static io.starling.chaos.report.Decimals.fixed;

import io.starling.chaos.harness.load.Latencies;
import io.starling.chaos.harness.load.RunningLoad;
import io.starling.chaos.harness.workload.CallError;
import io.starling.chaos.report.Table;
import io.starling.node.bench.BenchResult;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;

/**
 * A load at a fixed rate, and the consecutive phases that a benchmark takes the cluster through.
 *
 * <p>A phase is named when it has ended, since the end of a transfer is known only afterwards.
 * Latencies are kept by the second. A second that partly overlaps moves counts towards the moves,
 * and other phases get only their whole seconds.
 */
public final class PhasedRun implements AutoCloseable {
  static final String BEFORE = "before";
  static final String MOVES = "during moves";

  /** Long, because polls compete with the measured requests for CPU. */
  private static final Duration JOIN_POLL_INTERVAL = Duration.ofMillis(500);

  private final RunningLoad load;
  private final List<Span> spans = new ArrayList<>();
  private long phaseBeganNanos = System.nanoTime();

  private record Span(String phase, long fromNanos, long toNanos, boolean moving) {}

  /** Begins the first phase of a load that has just started. Closing the run stops the load. */
  public PhasedRun(RunningLoad load) {
    this.load = load;
  }

  /** Measures the load alone, as the baseline for the phases that follow. */
  public void baseline(Duration duration) throws InterruptedException {
    Thread.sleep(duration);
    end(BEFORE, System.nanoTime(), /* moving= */ false);
  }

  /** Starts the new node, and waits until it holds its share of the entries. */
  public JoinTimer.Result join(GrowingCluster cluster, int entries)
      throws IOException, InterruptedException {
    JoinTimer.Result join =
        cluster.timeJoin(entries, JOIN_POLL_INTERVAL, JoinTimer.TRANSFER_TIMEOUT);
    end("new node starts", join.joinNanos(), /* moving= */ false);
    end("data transfer", join.endNanos(), /* moving= */ true);
    return join;
  }

  /** Ends a phase in which the caller has moved segments. */
  void endMoves() {
    end(MOVES, System.nanoTime(), /* moving= */ true);
  }

  /** Waits until the load has run for its duration. */
  BenchResult awaitLoad() throws IOException, InterruptedException {
    return load.await();
  }

  private void end(String phase, long nanos, boolean moving) {
    spans.add(new Span(phase, phaseBeganNanos, nanos, moving));
    phaseBeganNanos = nanos;
  }

  /** The latencies of each occurrence of a phase. */
  List<Latencies> latencies(String phase) {
    return spans.stream().filter(span -> span.phase().equals(phase)).map(this::latencies).toList();
  }

  private Latencies latencies(Span span) {
    return span.moving()
        ? load.overlapping(span.fromNanos(), span.toNanos())
        : load.within(span.fromNanos(), span.toNanos());
  }

  /** A Markdown table of the phases, and of the time after the last one. */
  public String table() {
    SequencedMap<String, Latencies> phases = new LinkedHashMap<>();
    spans.forEach(span -> phases.merge(span.phase(), latencies(span), Latencies::plus));
    phases.put("after", load.within(phaseBeganNanos, System.nanoTime()));
    return table(phases);
  }

  /** A Markdown table that compares each phase with the first. */
  static String table(SequencedMap<String, Latencies> phases) {
    Table table =
        new Table(
            "<phase",
            ">s",
            ">requests/s",
            ">p50 ms",
            ">p99 ms",
            ">p99.9 ms",
            ">p99 ÷ before",
            ">errors");
    double p99Before = phases.firstEntry().getValue().millis(99);
    phases.forEach((name, phase) ->
        table.row(
            name,
            fixed(phase.seconds(), 0),
            fixed(phase.perSecond(), 0),
            fixed(phase.millis(50), 2),
            fixed(phase.millis(99), 2),
            fixed(phase.millis(99.9), 2),
            fixed(phase.millis(99) / p99Before, 2),
            errors(phase.errors(), CallError::code)));
    return table.markdown();
  }

  /** Formats error counts as {@code 17 CLUSTERDOWN, 2 UNKNOWN}, or as 0 if there are none. */
  static <E> String errors(Map<E, Long> counts, Function<E, String> code) {
    List<String> parts = new ArrayList<>();
    counts.forEach(
        (error, n) -> parts.add(String.format(Locale.ROOT, "%,d %s", n, code.apply(error))));
    return parts.isEmpty() ? "0" : String.join(", ", parts);
  }

  @Override
  public void close() {
    load.close();
  }
}
