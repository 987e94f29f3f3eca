package io.starling.node.cli.demo;

import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The fraction of its network capacity that each node uses, in the order of the nodes. */
record Utilisation(List<Double> byNode) {
  static Utilisation meanOf(List<Utilisation> samples) {
    return new Utilisation(
        IntStream.range(0, samples.getFirst().byNode.size())
            .mapToObj(node ->
                samples.stream()
                    .collect(Collectors.averagingDouble(sample -> sample.byNode.get(node))))
            .toList());
  }

  double max() {
    return Collections.max(byNode);
  }

  double total() {
    return byNode.stream().mapToDouble(Double::doubleValue).sum();
  }

  String text() {
    return IntStream.range(0, byNode.size())
        .mapToObj(node -> "node %d %3.0f%%".formatted(node + 1, 100 * byNode.get(node)))
        .collect(Collectors.joining("   "));
  }
}
