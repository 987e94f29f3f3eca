package io.starling.node.cli.anomalies;

import io.starling.node.cli.anomalies.NodeDays.NodeDay;
import io.starling.node.text.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Whether failures are as frequent as they were said to be. The names are those of the JSON.
 *
 * @param rate part of all node-days on which the node failed
 */
record Calibration(long nodeDays, double rate, List<Band> bands) {
  private static final double[] EDGES = {0, 0.003, 0.01, 0.03, 0.1, 0.3, 1};

  /**
   * The node-days with a risk between two values.
   *
   * @param said mean of their risks
   * @param came part of them on which the node failed
   */
  record Band(double from, double to, long nodeDays, double said, double came) {}

  static Calibration of(List<NodeDay> days) {
    List<Band> bands = new ArrayList<>();
    for (int i = 0; i + 1 < EDGES.length; i++) {
      double from = EDGES[i];
      double to = EDGES[i + 1];
      List<NodeDay> within =
          days.stream().filter(day -> day.risk() >= from && day.risk() < to).toList();
      if (!within.isEmpty()) {
        bands.add(
            new Band(
                from,
                to,
                within.size(),
                within.stream().mapToDouble(NodeDay::risk).average().orElse(0),
                failed(within)));
      }
    }
    return new Calibration(days.size(), failed(days), bands);
  }

  private static double failed(List<NodeDay> days) {
    return days.stream().mapToInt(day -> day.failed() ? 1 : 0).average().orElse(0);
  }

  String text() {
    TextTable table = new TextTable("<risk", ">node-days", ">predicted", ">observed", ">lift");
    for (Band band : bands) {
      table.row(
          String.format(Locale.ROOT, "%s to %s", percent(band.from), percent(band.to)),
          String.format(Locale.ROOT, "%,d", band.nodeDays),
          percent(band.said),
          percent(band.came),
          String.format(Locale.ROOT, "%.1f", band.came / rate));
    }
    return String.format(
            Locale.ROOT, "%,d node-days, a failure on %s of them%n", nodeDays, percent(rate))
        + table;
  }

  private static String percent(double share) {
    return String.format(Locale.ROOT, "%.1f%%", 100 * share);
  }
}
