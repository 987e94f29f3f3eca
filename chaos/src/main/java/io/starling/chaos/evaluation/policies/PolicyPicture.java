package io.starling.chaos.evaluation.policies;

import io.starling.chaos.evaluation.balance.LoadedCluster.Period;
import io.starling.chaos.evaluation.policies.PolicyReport.Outcome;
import io.starling.node.chart.Picture;
import io.starling.node.chart.Picture.Line;
import io.starling.node.chart.Picture.Panel;
import io.starling.node.chart.Picture.Point;
import io.starling.node.chart.Picture.Scale;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** All policies in one picture: how busy the busiest node is, what that did, what was moved. */
final class PolicyPicture {
  private static final double HOUR_SECONDS = 3600;

  private PolicyPicture() {}

  static Picture of(PolicyReport report) {
    return new Picture(
        "%s: %,d nodes, %,d segments".formatted(report.load(), report.nodes(), report.segments()),
        "hours",
        List.of(
            panel(report, "busiest node, percent", period -> 100 * period.busiest()),
            panel(report, "violation-seconds so far", Period::violationSeconds),
            panel(report, "moves so far", period -> period.roles() + period.copies())),
        List.of());
  }

  private static Panel panel(PolicyReport report, String title, ToDoubleFunction<Period> value) {
    return new Panel(
        title,
        Scale.LINEAR,
        report.policies().stream().map(outcome -> line(outcome, value)).toList());
  }

  private static Line line(Outcome outcome, ToDoubleFunction<Period> value) {
    int from = outcome.periods().getFirst().second();
    return new Line(
        outcome.policy().toString(),
        colour(outcome.policy()),
        outcome.periods().stream()
            .map(period ->
                new Point((period.second() - from) / HOUR_SECONDS, value.applyAsDouble(period)))
            .toList());
  }

  private static String colour(DecisionKind kind) {
    return switch (kind) {
      case STATIC -> "#7f8c8d";
      case REACTIVE -> "#c0392b";
      case PREDICTIVE -> "#2980b9";
      case ORACLE -> "#27ae60";
    };
  }
}
