package io.starling.node.cli.forecast;

import io.starling.node.admin.HistoryReport;
import io.starling.node.admin.HistoryReport.Series;
import io.starling.node.cli.operate.StatusText;
import io.starling.node.text.Quantity;
import io.starling.node.text.TextTable;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A history for people and for tables. */
final class HistoryText {
  private static final String LEVELS = "▁▂▃▄▅▆▇█";
  private static final char GAP = ' ';

  private HistoryText() {}

  /**
   * A line for each quantity, with its course in so many characters at most.
   *
   * @param width of which each stands for some steps, the last for the latest
   */
  static String of(HistoryReport report, int width) {
    if (report.series().isEmpty()) {
      return "No load history yet.\n";
    }
    int steps = report.series().get(0).values().size();
    int stepsOfCharacter = (steps + width - 1) / width;
    TextTable table = new TextTable("<METRIC", "<TREND", ">MEAN", ">MAX", ">LAST");
    for (Series series : report.series()) {
      List<Double> known = series.values().stream().filter(Objects::nonNull).toList();
      if (!known.isEmpty()) {
        table.row(
            label(series),
            course(series.values(), stepsOfCharacter),
            number(known.stream().mapToDouble(each -> each).average().orElse(0)),
            number(known.stream().mapToDouble(each -> each).max().orElse(0)),
            number(known.get(known.size() - 1)));
      }
    }
    return "%s of node %s, %d steps of %d s from %s%n"
            .formatted(
                report.segment() == null ? "Load" : "Segment " + report.segment(),
                StatusText.shortened(report.node()),
                steps,
                report.stepSeconds(),
                Instant.ofEpochMilli(report.startMillis()))
        + table;
  }

  /** From nothing to the most there was; a gap where nothing is known. */
  static String course(List<@Nullable Double> values, int stepsOfCharacter) {
    double most =
        values.stream().filter(Objects::nonNull).mapToDouble(each -> each).max().orElse(0);
    StringBuilder course = new StringBuilder();
    for (int end = values.size(); end > 0; end -= stepsOfCharacter) {
      double mean =
          values.subList(Math.max(0, end - stepsOfCharacter), end).stream()
              .filter(Objects::nonNull)
              .mapToDouble(each -> each)
              .average()
              .orElse(-1);
      course.append(mean < 0 ? GAP : level(mean, most));
    }
    return course.reverse().toString();
  }

  /** Series names are part of the API and of CSV output, so only their labels can change. */
  private static String label(Series series) {
    return switch (series.name()) {
      case "turned away/s" -> "rejected/s";
      case "processor cores" -> "CPU cores";
      case "stolen cores" -> "CPU steal cores";
      case "collecting ms/s" -> "GC ms/s";
      default -> series.name();
    };
  }

  private static char level(double value, double most) {
    int top = LEVELS.length() - 1;
    return LEVELS.charAt(most > 0 ? (int) Math.round(top * value / most) : 0);
  }

  private static String number(double value) {
    return value >= 1000 ? Quantity.count(value) : String.format(Locale.ROOT, "%.3g", value);
  }

  /** A row for each step, with its time; what is not known is left empty. */
  static String csv(HistoryReport report) {
    StringBuilder out = new StringBuilder("time");
    report.series().forEach(series -> out.append(',').append(series.name()));
    out.append('\n');
    int steps = report.series().isEmpty() ? 0 : report.series().get(0).values().size();
    for (int step = 0; step < steps; step++) {
      int index = step;
      out.append(Instant.ofEpochMilli(report.startMillis() + 1000L * step * report.stepSeconds()));
      out.append(
          report.series().stream()
              .map(series -> series.values().get(index))
              .map(value -> value == null ? "," : "," + value)
              .collect(Collectors.joining()));
      out.append('\n');
    }
    return out.toString();
  }
}
