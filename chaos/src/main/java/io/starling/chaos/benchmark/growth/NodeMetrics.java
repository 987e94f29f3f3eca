package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.HttpProbe;
import java.util.Map;
import java.util.TreeMap;

/** Reads the progress of a join from a node's {@code /metrics}. */
final class NodeMetrics {
  /** Scraping all metrics twenty times a second would slow down a new process. */
  private static final String FILLING =
      ""
          + "/metrics?name%5B%5D=starling_nodes_present&name%5B%5D=starling_copies_keys&name%5B%5D=starling_copies";

  private NodeMetrics() {}

  static JoinTimer.State joinState(Address admin, int clusterSize) {
    Map<String, Double> all = parse(HttpProbe.get(admin, FILLING).orElse(""));
    return new JoinTimer.State(
        all.getOrDefault("starling_nodes_present", 0.0) >= clusterSize,
        all.getOrDefault("starling_copies_keys", 0.0).longValue(),
        all.getOrDefault("starling_copies", 0.0).longValue(),
        /* idle= */ !all.isEmpty());
  }

  /** Reads the text format of Prometheus; lines with labels or comments are left out. */
  static Map<String, Double> parse(String text) {
    Map<String, Double> values = new TreeMap<>();
    text.lines()
        .filter(line -> !line.startsWith("#") && !line.contains("{"))
        .map(line -> line.split(" ", 2))
        .filter(words -> words.length == 2)
        .forEach(words -> values.put(words[0], Double.parseDouble(words[1])));
    return values;
  }
}
