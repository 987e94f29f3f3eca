package io.starling.chaos.evaluation.policies;

import io.starling.chaos.evaluation.policies.PolicyReport.Goal;
import io.starling.chaos.evaluation.policies.PolicyReport.Outcome;
import io.starling.node.text.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Several seeds for people: a line for each, then what lies in the middle. */
final class SeedsText {
  private SeedsText() {}

  static String of(SeedsReport report) {
    PolicyReport first = report.seeds().getFirst();
    List<DecisionKind> kinds = first.policies().stream().map(Outcome::policy).toList();
    List<String> header = new ArrayList<>(List.of("<seed"));
    kinds.forEach(kind -> header.add((kind == kinds.getFirst() ? ">violation-s: " : ">") + kind));
    kinds.forEach(kind -> header.add((kind == kinds.getFirst() ? ">moves: " : ">") + kind));
    TextTable table = new TextTable(header.toArray(String[]::new));
    for (PolicyReport each : report.seeds()) {
      List<String> cells = new ArrayList<>(List.of(Long.toString(each.seed())));
      each.policies().forEach(outcome -> cells.add(whole((double) outcome.violationSeconds())));
      each.policies().forEach(outcome -> cells.add(whole(outcome.moves())));
      table.row(cells.toArray(String[]::new));
    }
    List<String> middle = new ArrayList<>(List.of("median"));
    kinds.forEach(kind -> middle.add(median(report, kind, Outcome::violationSeconds)));
    kinds.forEach(kind -> middle.add(median(report, kind, Outcome::moves)));
    table.row(middle.toArray(String[]::new));
    StringBuilder text = new StringBuilder();
    text.append(
        String.format(
            Locale.ROOT,
            "%s: %,d nodes, %,d segments, %d days, %.0f %% used at the peak if even%n%n%s",
            first.load(),
            first.nodes(),
            first.segments(),
            first.days(),
            100 * first.utilisation(),
            table));
    for (Goal goal : report.goals()) {
      text.append(System.lineSeparator()).append(goal.line());
    }
    return text.toString();
  }

  private static String median(
      SeedsReport report, DecisionKind kind, ToDoubleFunction<Outcome> value) {
    return whole(report.median(kind, value));
  }

  private static String whole(double value) {
    return String.format(Locale.ROOT, "%,.0f", value);
  }
}
