package io.starling.chaos.benchmark.growth;

import static io.starling.chaos.report.Decimals.fixed;

import io.starling.chaos.harness.load.Latencies;
import io.starling.chaos.harness.workload.CallError;
import io.starling.chaos.report.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** A Markdown table of latency by phase, starting with the baseline before any move. */
final class PhaseTable {
  private final Table table =
      new Table(
          "<phase",
          ">s",
          ">requests/s",
          ">p50 ms",
          ">p99 ms",
          ">p99.9 ms",
          ">p99 ÷ before",
          ">errors");
  private final Latencies before;

  PhaseTable(Latencies before) {
    this.before = before;
    add("before", before);
  }

  void add(String name, Latencies phase) {
    table.row(
        name,
        fixed(phase.seconds(), 0),
        fixed(phase.perSecond(), 0),
        fixed(phase.millis(50), 2),
        fixed(phase.millis(99), 2),
        fixed(phase.millis(99.9), 2),
        fixed(phase.millis(99) / before.millis(99), 2),
        errors(phase.errors(), CallError::code));
  }

  /** Formats error counts as {@code 17 CLUSTERDOWN, 2 UNKNOWN}, or as 0 if there are none. */
  static <E> String errors(Map<E, Long> counts, Function<E, String> code) {
    List<String> parts = new ArrayList<>();
    counts.forEach(
        (error, n) -> parts.add(String.format(Locale.ROOT, "%,d %s", n, code.apply(error))));
    return parts.isEmpty() ? "0" : String.join(", ", parts);
  }

  @Override
  public String toString() {
    return table.markdown();
  }
}
