package io.starling.node.cli.series;

import io.starling.forecast.history.Resolution;
import io.starling.forecast.series.LoadSeries;
import io.starling.node.admin.HistoryReport;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The load of a segment of a running cluster, as its primary remembers it. */
final class LiveLoad {
  /** What is asked of a segment, whether it was served or not. */
  private static final List<String> ASKED = List.of("reads/s", "writes/s", "turned away/s");

  private LiveLoad() {}

  /**
   * The steps in which a node remembers load.
   *
   * @param every null for hours
   * @throws IllegalArgumentException if it remembers none of that length
   */
  static Resolution resolution(@Nullable Duration every) {
    if (every == null || every.equals(Duration.ofHours(1))) {
      return Resolution.HOUR;
    }
    if (every.equals(Duration.ofMinutes(1))) {
      return Resolution.MINUTE;
    }
    if (every.equals(Duration.ofSeconds(1))) {
      return Resolution.SECOND;
    }
    throw new IllegalArgumentException("nodes keep load history in steps of 1s, 1m and 1h");
  }

  /** The sum of all that was asked; a gap where nobody observed it. */
  static Load of(HistoryReport report) {
    List<List<@Nullable Double>> asked =
        report.series().stream()
            .filter(series -> ASKED.contains(series.name()))
            .map(HistoryReport.Series::values)
            .toList();
    double[] samples = new double[asked.isEmpty() ? 0 : asked.getFirst().size()];
    Arrays.setAll(samples, step -> sum(asked, step));
    return new Load(
        "segment " + report.segment(),
        report.startMillis(),
        Duration.ofSeconds(report.stepSeconds()).toMillis(),
        samples);
  }

  /** What the network that its primary trains has to say in the forecasts of that node. */
  static String network(HistoryReport report) {
    return report.network().stream()
        .map(each ->
            String.format(
                Locale.ROOT,
                "%.1f %% %d min ahead",
                100 * each.share(),
                Duration.ofSeconds(each.aheadSeconds()).toMinutes()))
        .collect(
            Collectors.joining(
                ", ", "Weight of the neural network in the node's own forecasts: ", ".\n"));
  }

  private static double sum(List<List<@Nullable Double>> asked, int step) {
    double sum = 0;
    for (List<@Nullable Double> values : asked) {
      Double value = values.get(step);
      if (value == null) {
        return LoadSeries.GAP;
      }
      sum += value;
    }
    return sum;
  }
}
