package io.starling.chaos.evaluation.policies;

import io.starling.chaos.evaluation.policies.PolicyReport.Goal;
import io.starling.chaos.evaluation.policies.PolicyReport.Outcome;
import io.starling.node.text.TextTable;
import java.util.Locale;

/** A report for people. */
final class PolicyText {
  private PolicyText() {}

  static String of(PolicyReport report) {
    TextTable table =
        new TextTable(
            "<policy", ">violation-s", ">busiest", ">roles", ">copies", ">shipped", ">node-hours");
    for (Outcome outcome : report.policies()) {
      table.row(
          outcome.policy().toString(),
          String.format(Locale.ROOT, "%,d", outcome.violationSeconds()),
          String.format(Locale.ROOT, "%.1f %%", 100 * outcome.busiest()),
          String.format(Locale.ROOT, "%,d", outcome.roles()),
          String.format(Locale.ROOT, "%,d", outcome.copies()),
          String.format(Locale.ROOT, "%.1f GB", outcome.bytes() / 1e9),
          String.format(Locale.ROOT, "%,.0f", outcome.nodeHours()));
    }
    StringBuilder text = new StringBuilder();
    text.append(
        String.format(
            Locale.ROOT,
            "%s: %,d nodes, %,d segments, %d days, %.0f %% used at the peak if even, seed %d%n%n",
            report.load(),
            report.nodes(),
            report.segments(),
            report.days(),
            100 * report.utilisation(),
            report.seed()));
    text.append(table);
    for (Goal goal : report.goals()) {
      text.append(System.lineSeparator()).append(goal.line());
    }
    return text.toString();
  }
}
