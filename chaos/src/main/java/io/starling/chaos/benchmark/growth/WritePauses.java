package io.starling.chaos.benchmark.growth;

import static io.starling.chaos.report.Decimals.fixed;

import io.starling.chaos.harness.load.ParallelTasks;
import io.starling.chaos.report.Quantiles;
import io.starling.chaos.report.Table;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Measures how long a move pauses the writes to its segment. The writes go through a node that is
 * neither the source nor the target.
 */
final class WritePauses {
  private static final int CONCURRENT_MOVES = 3;
  private static final Duration SETTLE = Duration.ofMillis(200);
  private static final Duration MOVE_TIMEOUT = Duration.ofSeconds(10);

  private WritePauses() {}

  /**
   * The measurements of one move.
   *
   * @param gapMillis longest time without an acknowledged write during the move
   * @param baselineMillis the same, shortly before the move
   * @param moveMillis from the request until the target was primary; infinite after a timeout
   * @param failures failed writes by error code
   */
  record Pause(
      double gapMillis,
      double baselineMillis,
      double moveMillis,
      boolean rejected,
      Map<String, Long> failures) {}

  /** Moves up to {@code count} segments. No move starts after the deadline. */
  static List<Pause> measure(ManualMoves moves, int count, long deadlineNanos)
      throws IOException, InterruptedException {
    List<List<String>> keys = moves.keys().firstOfEach(1);
    List<Pause> pauses = Collections.synchronizedList(new ArrayList<>());
    ParallelTasks.run(
        CONCURRENT_MOVES,
        count,
        (thread, n) -> {
          if (System.nanoTime() - deadlineNanos < 0) {
            SegmentReport segment = moves.segment(n);
            pauses.add(move(moves, segment, keys.get(segment.segment()).getFirst()));
          }
        });
    return pauses;
  }

  private static Pause move(ManualMoves moves, SegmentReport segment, String key)
      throws IOException, InterruptedException {
    NodeReport target = moves.nodeOtherThan(segment.members());
    NodeReport relay = moves.nodeOtherThan(List.of(segment.primary(), target.id()));
    try (WriteProbe probe = WriteProbe.start(relay, key, moves.secret())) {
      Thread.sleep(SETTLE);
      long baseline = System.nanoTime();
      Thread.sleep(SETTLE);
      long requested = System.nanoTime();
      boolean accepted = moves.tryRequest(segment, target);
      long deadline = System.nanoTime() + MOVE_TIMEOUT.toNanos();
      boolean moved = accepted && !moves.awaitPrimary(target, List.of(key), deadline).isEmpty();
      long end = System.nanoTime();
      Thread.sleep(SETTLE);
      return new Pause(
          probe.longestGapMillis(requested, end + SETTLE.toNanos() / 2),
          probe.longestGapMillis(baseline, requested),
          moved ? (end - requested) / 1e6 : Double.POSITIVE_INFINITY,
          !accepted,
          probe.failures());
    }
  }

  /** The results in Markdown, with the failures of the background load by error code. */
  static String report(List<Pause> pauses, Map<String, Long> loadFailures) {
    List<Pause> accepted = pauses.stream().filter(pause -> !pause.rejected()).toList();
    Map<String, Long> failures = new TreeMap<>();
    pauses.forEach(
        each -> each.failures().forEach((code, n) -> failures.merge(code, n, Long::sum)));
    Table table = new Table("<", ">p50 ms", ">p90 ms", ">p99 ms", ">max ms");
    addRow(table, "write pause during the move", new Quantiles(accepted, Pause::gapMillis));
    addRow(
        table, "write pause in the 200 ms before", new Quantiles(accepted, Pause::baselineMillis));
    addRow(table, "move duration", new Quantiles(accepted, Pause::moveMillis));
    long timeouts =
        accepted.stream().filter(pause -> Double.isInfinite(pause.moveMillis())).count();
    return """
    **Write pauses.** %d segments are moved manually, three at a time, under the same load. A probe \
    writes to each moving segment every 2 ms through a third node. A write pause is the longest \
    time without an acknowledgement.

    %s
    Moves unfinished after 10 s: %d. Rejected moves: %d. Probe errors: %s. Load errors: %s.
    """
        .formatted(
            accepted.size(),
            table.markdown(),
            timeouts,
            pauses.size() - accepted.size(),
            PhasedRun.errors(failures, code -> code),
            PhasedRun.errors(loadFailures, code -> code));
  }

  private static void addRow(Table table, String name, Quantiles millis) {
    table.row(
        name,
        cell(millis.at(0.5)),
        cell(millis.at(0.9)),
        cell(millis.at(0.99)),
        cell(millis.at(1)));
  }

  private static String cell(double millis) {
    if (Double.isNaN(millis)) {
      return "";
    }
    return Double.isInfinite(millis) ? "timed out" : fixed(millis, 1);
  }
}
