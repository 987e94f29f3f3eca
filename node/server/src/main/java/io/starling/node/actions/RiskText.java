package io.starling.node.actions;

import io.starling.forecast.shed.OverloadRisk;
import io.starling.forecast.shed.Policy;
import io.starling.node.control.balance.Reason;
import io.starling.node.text.TextTable;
import java.util.List;
import java.util.Locale;

/** The part of {@code starling explain} that shows a node's probability of overload. */
final class RiskText {
  private RiskText() {}

  static String of(List<OverloadRisk> risks, Policy policy) {
    TextTable table =
        new TextTable(
            "<HORIZON", "<RESOURCE", ">EXPECTED%", ">DEVIATION%", ">PROBABILITY%", "<STATE");
    for (OverloadRisk risk : risks) {
      table.row(
          risk.horizon().isZero() ? "now" : Reason.time(risk.horizon()),
          risk.resource().label(),
          percent(risk.utilisation()),
          percent(risk.deviation()),
          percent(risk.probability()),
          risk.triggers(policy.confidence()) ? "at risk" : "");
    }
    return "%nProbability that this node's total load exceeds its %s%% threshold%n%sWith a confidence of %s%%, the node sheds above a probability of %s%%.%n"
        .formatted(
            percent(policy.nodeThreshold()),
            table,
            percent(policy.confidence()),
            percent(1 - policy.confidence()));
  }

  private static String percent(double fraction) {
    return String.format(Locale.ROOT, "%.1f", 100 * fraction);
  }
}
