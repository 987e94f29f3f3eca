package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.benchmark.comparison.Contest.Standing;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Standings as a table in Markdown. Both ratios are above 1 where Starling is ahead. */
final class StandingsTable {
  private static final String HEAD =
      """
      | task | load by | server | operations/s | p50 ms | p99 ms | CPU us/op | Starling's op/s ÷ its | its CPU ÷ Starling's |
      | --- | --- | --- | ---: | ---: | ---: | ---: | ---: | ---: |
      """;

  private final StringBuilder text = new StringBuilder(HEAD);

  /**
   * Adds a row for each contestant at a task.
   *
   * @param standings the first is that of Starling, which the others are compared to
   */
  void add(Task task, List<Standing> standings) {
    List<Measurement> starling = standings.getFirst().rounds();
    row(task, standings.getFirst(), " | ");
    standings.stream()
        .skip(1)
        .forEach(standing -> row(task, standing, ratios(starling, standing.rounds())));
  }

  private void row(Task task, Standing standing, String ratios) {
    Measurement figures = Measurement.median(standing.rounds());
    text.append(
        String.format(
            Locale.ROOT,
            "| %s%s | %s | %s | %,.0f | %.2f | %.2f | %.2f | %s |%n",
            task.operation(),
            task.pipeline() == 1 ? "" : ", pipeline " + task.pipeline(),
            standing.tool(),
            standing.contestant(),
            figures.perSecond(),
            figures.p50Millis(),
            figures.p99Millis(),
            figures.cpuMicros(),
            ratios));
  }

  private static String ratios(List<Measurement> starling, List<Measurement> other) {
    return ratio(starling, other, Measurement::perSecond)
        + " | "
        + ratio(other, starling, Measurement::cpuMicros);
  }

  /**
   * Median and quartiles over the rounds. A machine that is slow for some seconds is so for both in
   * one round, while their medians may be of different rounds.
   */
  private static String ratio(
      List<Measurement> above, List<Measurement> below, ToDoubleFunction<Measurement> figure) {
    int rounds = above.size();
    double[] ratios =
        IntStream.range(0, rounds)
            .mapToDouble(
                i -> figure.applyAsDouble(above.get(i)) / figure.applyAsDouble(below.get(i)))
            .sorted()
            .toArray();
    return String.format(
        Locale.ROOT,
        "%.2f (%.2f to %.2f)",
        (ratios[(rounds - 1) / 2] + ratios[rounds / 2]) / 2,
        ratios[rounds / 4],
        ratios[rounds - 1 - rounds / 4]);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
