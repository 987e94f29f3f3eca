package io.starling.node.client.server;

import io.starling.node.client.stats.CommandCounters;
import io.starling.node.client.stats.CommandStatistics;
import io.starling.node.command.Command;
import io.starling.node.settings.LatencySettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.StringJoiner;

/** The lines of INFO commandstats, errorstats and latencystats. */
final class CommandSections {
  private CommandSections() {}

  static List<String> commands(CommandStatistics statistics) {
    List<String> lines = new ArrayList<>();
    statistics.commands().forEach((command, counters) -> lines.add(calls(command, counters)));
    return lines;
  }

  private static String calls(Command command, CommandCounters counters) {
    return String.format(
        Locale.ROOT,
        "cmdstat_%s:calls=%d,usec=%d,usec_per_call=%.2f,rejected_calls=%d,failed_calls=%d",
        command.name(),
        counters.calls(),
        counters.micros(),
        (double) counters.micros() / Math.max(1, counters.calls()),
        counters.rejected(),
        counters.failed());
  }

  static List<String> errors(CommandStatistics statistics) {
    List<String> lines = new ArrayList<>();
    statistics
        .errors()
        .forEach((code, count) -> lines.add("errorstat_" + code + ":count=" + count));
    return lines;
  }

  static List<String> latencies(CommandStatistics statistics, LatencySettings settings) {
    List<String> lines = new ArrayList<>();
    if (!settings.tracking() || settings.percentiles().isEmpty()) {
      return lines;
    }
    for (Map.Entry<Command, CommandCounters> used : statistics.commands().entrySet()) {
      NavigableMap<Long, Long> histogram = used.getValue().histogram();
      if (!histogram.isEmpty()) {
        StringJoiner values = new StringJoiner(",");
        settings.percentiles().forEach(percent -> values.add(percentile(histogram, percent)));
        lines.add("latency_percentiles_usec_" + used.getKey().name() + ':' + values);
      }
    }
    return lines;
  }

  private static String percentile(NavigableMap<Long, Long> histogram, double percent) {
    long rank = Math.round(histogram.lastEntry().getValue() * percent / 100);
    long micros =
        histogram.entrySet().stream()
            .filter(bucket -> bucket.getValue() >= rank)
            .findFirst()
            .orElse(histogram.lastEntry())
            .getKey();
    return "p" + LatencySettings.format(percent) + '=' + micros + ".000";
  }
}
