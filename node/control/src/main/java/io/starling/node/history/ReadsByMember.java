package io.starling.node.history;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.load.ReadSplit;
import io.starling.storage.id.NodeId;
import java.util.Map;
import java.util.TreeMap;

/**
 * How the reads of one segment divide among its members. Old reads fade within a minute as far as
 * new ones replace them, and otherwise within a day: a quiet night must not erase how the load of
 * the day divides.
 */
final class ReadsByMember {
  private static final double REPLACED_MILLIS = 60_000;
  private static final double FADED_MILLIS = 86_400_000;

  private final TreeMap<NodeId, Double> reads = new TreeMap<>();
  private Configuration configuration;
  private long addedAtMillis;

  ReadsByMember(Configuration configuration, long nowMillis) {
    this.configuration = configuration;
    this.addedAtMillis = nowMillis;
  }

  /** Reads that some nodes answered since the last call. */
  void add(Map<NodeId, Long> answered, long nowMillis) {
    double total = total();
    if (total > 0) {
      double millis = (double) Math.max(0, nowMillis - addedAtMillis);
      double added = answered.values().stream().mapToDouble(Long::doubleValue).sum();
      double kept =
          Math.max(
              StrictMath.exp(-millis / REPLACED_MILLIS),
              StrictMath.exp(-millis / FADED_MILLIS) - added / total);
      reads.replaceAll((node, count) -> kept * count);
    }
    addedAtMillis = nowMillis;
    answered.forEach((node, count) -> credit(node, count.doubleValue()));
  }

  /** A node that is no member answers for the primary, in a ramp, or has left its reads to it. */
  private void credit(NodeId node, double count) {
    reads.merge(configuration.hasMember(node) ? node : configuration.primary(), count, Double::sum);
  }

  /** What a primary answers beyond its successor is taken to follow the role. */
  void follow(Configuration next) {
    if (next.equals(configuration)) {
      return;
    }
    double former = of(configuration.primary());
    double successor = of(next.primary());
    reads.put(configuration.primary(), Math.min(former, successor));
    reads.put(next.primary(), Math.max(former, successor));
    configuration = next;
    TreeMap<NodeId, Double> before = new TreeMap<>(reads);
    reads.clear();
    before.forEach(this::credit);
  }

  ReadSplit splitOf(NodeId node) {
    double total = total();
    if (total <= 0) {
      return ReadSplit.NONE;
    }
    double own = of(node);
    double asBackup = own;
    if (node.equals(configuration.primary())) {
      asBackup =
          Math.min(
              own, configuration.othersThan(node).stream().mapToDouble(this::of).max().orElse(0));
    }
    return new ReadSplit(
        Math.max(own, of(configuration.primary())) / total,
        asBackup / total,
        configuration.members().size() - 1);
  }

  private double of(NodeId node) {
    return reads.getOrDefault(node, 0.0);
  }

  private double total() {
    return reads.values().stream().mapToDouble(Double::doubleValue).sum();
  }
}
