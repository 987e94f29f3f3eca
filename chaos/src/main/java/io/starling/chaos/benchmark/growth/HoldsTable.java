package io.starling.chaos.benchmark.growth;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** What writes noticed of the moves of their segments, in Markdown. */
final class HoldsTable {
  private HoldsTable() {}

  /**
   * @param failures of the load that went on meanwhile, by the first word of the error
   */
  static String of(List<Held> holds, Map<String, Long> failures) {
    List<Held> ordered = holds.stream().filter(held -> !held.refused()).toList();
    Map<String, Long> ofWrites = new TreeMap<>();
    holds.forEach(
        held -> held.failures().forEach((code, count) -> ofWrites.merge(code, count, Long::sum)));
    return String.format(
        Locale.ROOT,
        """
        Then %d segments move by hand, three at a time, under that load and a write each 2 ms to a key of the \
        segment, by way of a third node. The longest time without an acknowledged write around the move:

        | | p50 ms | p90 ms | p99 ms | longest ms |
        | --- | ---: | ---: | ---: | ---: |
        %s%s%s
        Moves that had not ended after ten seconds: %d; orders that a node refused: %d. Errors of these writes: %s; \
        of the load: %s.
        """,
        ordered.size(),
        quantiles("in the move", ordered, Held::gapMillis),
        quantiles("in 200 ms before it", ordered, Held::calmMillis),
        quantiles("the whole move", ordered, Held::moveMillis),
        ordered.stream().mapToDouble(Held::moveMillis).filter(Double::isInfinite).count(),
        holds.size() - ordered.size(),
        LoadSeries.text(ofWrites),
        LoadSeries.text(failures));
  }

  private static String quantiles(String name, List<Held> holds, ToDoubleFunction<Held> figure) {
    double[] sorted = holds.stream().mapToDouble(figure).sorted().toArray();
    return String.format(
        Locale.ROOT,
        "| %s | %s | %s | %s | %s |%n",
        name,
        millis(sorted, 0.5),
        millis(sorted, 0.9),
        millis(sorted, 0.99),
        millis(sorted, 1));
  }

  private static String millis(double[] sorted, double quantile) {
    if (sorted.length == 0) {
      return "";
    }
    double figure = sorted[Math.max(0, (int) Math.ceil(quantile * sorted.length) - 1)];
    return Double.isInfinite(figure) ? "did not end" : String.format(Locale.ROOT, "%.1f", figure);
  }
}
