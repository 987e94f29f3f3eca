package io.starling.node.cli.anomalies;

import io.starling.node.cli.anomalies.DetectCommand.Scored;
import io.starling.node.text.TextTable;
import java.util.List;
import java.util.Locale;

/** The alarms of a series, for people. */
final class DetectText {
  private DetectText() {}

  static String of(String name, List<Scored> samples) {
    List<Scored> alarms = samples.stream().filter(Scored::alarm).toList();
    String count =
        String.format(
            Locale.ROOT,
            "%s: %,d %s in %,d samples, %s to %s%n",
            name,
            alarms.size(),
            alarms.size() == 1 ? "alarm" : "alarms",
            samples.size(),
            samples.getFirst().time(),
            samples.getLast().time());
    if (alarms.isEmpty()) {
      return count;
    }
    TextTable table = new TextTable("<time", ">value", ">score");
    alarms.forEach(each ->
        table.row(
            each.time(),
            String.format(Locale.ROOT, "%.6g", each.value()),
            String.format(Locale.ROOT, "%.2f", each.score())));
    return count + table;
  }
}
