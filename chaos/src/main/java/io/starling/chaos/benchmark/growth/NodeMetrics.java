package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.process.HttpProbe;
import io.starling.chaos.harness.process.ServerUnderTest;
import io.starling.chaos.harness.process.StarlingNode;
import java.util.Map;
import java.util.TreeMap;

/** What a node of Starling tells of itself at {@code /metrics}. */
final class NodeMetrics {
  private static final int NODES = 4;

  /** To tell all metrics twenty times a second would take much of what a new process can do. */
  private static final String FILLING =
      "/metrics?name%5B%5D=starling_nodes_present"
          + "&name%5B%5D=starling_copies_keys"
          + "&name%5B%5D=starling_copies";

  private final ServerUnderTest node;

  NodeMetrics(ServerUnderTest node) {
    this.node = node;
  }

  /** What it holds; nothing as long as it does not answer. */
  Look look() {
    Map<String, Double> all =
        HttpProbe.get(StarlingNode.admin(node), FILLING).map(NodeMetrics::parse).orElse(Map.of());
    if (all.isEmpty()) {
      return Look.NOTHING;
    }
    return new Look(
        value(all, "starling_nodes_present") >= NODES,
        (long) value(all, "starling_copies_keys"),
        (long) value(all, "starling_copies"),
        /* calm= */ true);
  }

  private static double value(Map<String, Double> all, String name) {
    return all.getOrDefault(name, 0.0);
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
