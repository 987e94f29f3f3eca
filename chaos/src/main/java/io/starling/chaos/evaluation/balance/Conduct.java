package io.starling.chaos.evaluation.balance;

import java.time.Duration;
import java.util.List;

/**
 * What is alike for all nodes of a run.
 *
 * @param intervalSeconds between two decisions of a node
 * @param roomMin of the bandwidth: what copies get however busy their nodes are; 1 if they do not
 *     give way to clients
 * @param distances of the moments that loads are foreseen for
 */
record Conduct(int intervalSeconds, double roomMin, List<Duration> distances) {
  /** Nodes that go by what they measure, and ship as fast as they can. */
  static Conduct deciding(int intervalSeconds) {
    return new Conduct(intervalSeconds, 1, List.of());
  }
}
