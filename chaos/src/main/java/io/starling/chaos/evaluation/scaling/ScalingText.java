package io.starling.chaos.evaluation.scaling;

import io.starling.chaos.evaluation.scaling.ScalingReport.Row;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats scaling reports. */
public final class ScalingText {
  private static final int TARGET_LEAD_MINUTES = 15;

  private ScalingText() {}

  /** One report for a terminal. */
  static String of(ScalingReport report) {
    StringBuilder text =
        new StringBuilder(
            format(
                "%s: days %d to %d, %d seed(s), lead %d min, drain %d min%n%n",
                report.trace(),
                report.firstDay(),
                report.firstDay() + report.days() - 1,
                report.seeds(),
                report.provisioning().leadMinutes(),
                report.provisioning().drainMinutes()));
    text.append(format("%-10s %25s %31s%n", "", "per day at 1 % overload", "overloaded minutes"));
    text.append(
        format(
            "%-10s %14s %10s %15s %15s%n",
            "rule", "node-hours", "starts", "at hpa cost", "at tuned cost"));
    for (Row row : report.rules()) {
      ScalingOutcome daily = daily(report, row.rule());
      text.append(
          format(
              "%-10s %,14.1f %,10.1f %,15.0f %,15.0f%n",
              row.rule(),
              daily.nodeHours(),
              daily.starts(),
              row.atHpaCost().overloadedMinutes(),
              row.atTunedCost().overloadedMinutes()));
    }
    ReactiveRule tuning = report.tuning();
    text.append(
        format(
            "%ntuned: smoothing %d min, window %d min, %d spare node(s), chosen in hindsight%n",
            tuning.smoothingMinutes(), tuning.windowMinutes(), tuning.spareNodes()));
    return text
        + format(
            "predictive at equal node-hours: %s overloaded minutes against hpa, %s against tuned",
            percent(report.changeFromHpa()), percent(report.changeFromTuned()));
  }

  /** A Markdown table of overloaded minutes, and the targets for reports with a 15-minute lead. */
  public static String markdown(List<ScalingReport> reports) {
    StringBuilder text =
        new StringBuilder(
            "| Trace | Days | Lead, drain (min) | At the cost of | Node-hours a day | static | hpa | tuned | predictive | oracle | Predictive against that rule |\n");
    text.append("| --- ".repeat(4)).append("| ---: ".repeat(7)).append("|\n");
    for (ScalingReport report : reports) {
      text.append(line(report, ScalingReport.HPA, Row::atHpaCost, report.changeFromHpa()));
      text.append(line(report, ScalingReport.TUNED, Row::atTunedCost, report.changeFromTuned()));
    }
    List<ScalingReport> judged =
        reports.stream()
            .filter(report -> report.provisioning().leadMinutes() == TARGET_LEAD_MINUTES)
            .toList();
    return judged.isEmpty() ? text.toString() : text + "\n" + targets(judged);
  }

  private static String line(
      ScalingReport report, String baseline, Function<Row, ScalingOutcome> outcome, double change) {
    String minutes =
        report.rules().stream()
            .map(row -> format("%,.0f", outcome.apply(row).overloadedMinutes()))
            .collect(Collectors.joining(" | "));
    return format(
            "| %s | %d-%d | %d, %d | %s | %.0f | %s | %s |",
            report.trace(),
            report.firstDay(),
            report.firstDay() + report.days() - 1,
            report.provisioning().leadMinutes(),
            report.provisioning().drainMinutes(),
            baseline,
            daily(report, baseline).nodeHours(),
            minutes,
            percent(change))
        + "\n";
  }

  private static String targets(List<ScalingReport> reports) {
    double worst = reports.stream().mapToDouble(ScalingReport::changeFromHpa).max().orElseThrow();
    double[] tuned =
        reports.stream().mapToDouble(ScalingReport::changeFromTuned).sorted().toArray();
    double median = (tuned[(tuned.length - 1) / 2] + tuned[tuned.length / 2]) / 2;
    return target("hpa on the worst trace", worst, -0.25)
        + target("tuned in the median", median, -0.2);
  }

  private static String target(String against, double change, double target) {
    return format(
            "- Overloaded minutes with a %d-minute lead, against %s: %s (target %s, %s).",
            TARGET_LEAD_MINUTES,
            against,
            percent(change),
            percent(target),
            change <= target ? "met" : "missed")
        + "\n";
  }

  private static ScalingOutcome daily(ScalingReport report, String rule) {
    return report.row(rule).atOnePercent().times(1.0 / report.days() / report.seeds());
  }

  private static String percent(double change) {
    return Math.abs(change) < 0.005 ? "0 %" : format("%+.0f %%", 100 * change);
  }

  @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not a dependency.
  private static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }
}
