package io.starling.chaos.benchmark.comparison;

import static io.starling.chaos.report.Decimals.fixed;

import io.starling.chaos.benchmark.comparison.Contest.Standing;
import io.starling.chaos.report.Table;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Standings as a table in Markdown. Both ratios are above 1 where Starling is ahead. */
final class StandingsTable {
  private final Table table =
      new Table(
          "<task",
          "<load tool",
          "<server",
          ">operations/s",
          ">p50 ms",
          ">p99 ms",
          ">CPU us/op",
          ">op/s, Starling ÷ other",
          ">CPU, other ÷ Starling");

  /**
   * Adds a row for each contestant at a task.
   *
   * @param standings the first is that of Starling, which the others are compared to
   */
  void add(Task task, List<Standing> standings) {
    List<Measurement> starling = standings.getFirst().rounds();
    for (int i = 0; i < standings.size(); i++) {
      Standing standing = standings.get(i);
      Measurement median = Measurement.median(standing.rounds());
      table.row(
          task.operation() + (task.pipeline() == 1 ? "" : ", pipeline " + task.pipeline()),
          standing.tool(),
          standing.contestant(),
          fixed(median.perSecond(), 0),
          fixed(median.p50Millis(), 2),
          fixed(median.p99Millis(), 2),
          fixed(median.cpuMicros(), 2),
          i == 0 ? "" : ratio(starling, standing.rounds(), Measurement::perSecond),
          i == 0 ? "" : ratio(standing.rounds(), starling, Measurement::cpuMicros));
    }
  }

  /**
   * Median and quartiles over the rounds. A machine that is slow for some seconds is so for both in
   * one round, while their medians may be of different rounds.
   */
  private static String ratio(
      List<Measurement> above, List<Measurement> below, ToDoubleFunction<Measurement> figure) {
    int rounds = above.size();
    double[] ratios = sortedRatios(above, below, figure);
    return String.format(
        Locale.ROOT,
        "%.2f (%.2f to %.2f)",
        median(ratios),
        ratios[rounds / 4],
        ratios[rounds - 1 - rounds / 4]);
  }

  /** The median over the rounds of one throughput divided by the other. */
  static double speedup(List<Measurement> above, List<Measurement> below) {
    return median(sortedRatios(above, below, Measurement::perSecond));
  }

  private static double[] sortedRatios(
      List<Measurement> above, List<Measurement> below, ToDoubleFunction<Measurement> figure) {
    return IntStream.range(0, above.size())
        .mapToDouble(i -> figure.applyAsDouble(above.get(i)) / figure.applyAsDouble(below.get(i)))
        .sorted()
        .toArray();
  }

  private static double median(double[] sorted) {
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }

  @Override
  public String toString() {
    return table.markdown();
  }
}
