package io.starling.node.control.balance;

import io.starling.forecast.shed.ResourceVector;
import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * Smooths the reported rates, so that a burst of some seconds does not look like an imbalance, and
 * adds each node's {@link BackgroundCpu}. Sizes, counts and forecasts are taken as reported.
 */
final class CalmLoads {
  /** The time constant of the exponential smoothing. */
  static final Duration TIME = Duration.ofSeconds(20);

  private static final double TIME_NANOS = (double) TIME.toNanos();

  private final PerNode<Rates> rates = new PerNode<>();
  private final BackgroundCpu backgroundCpu = new BackgroundCpu();

  /** Updated in place, since every decision updates every node. */
  private static final class Rates {
    double cpu;
    double network;
    double diskIo;
    long atNanos;
  }

  void observe(List<NodeStatus> statuses, long nowNanos) {
    backgroundCpu.observe(statuses, nowNanos);
    rates.forgetAbsent(statuses);
  }

  /** Adds a node's reported load, and returns the smoothed one. */
  ResourceVector take(NodeId node, ResourceVector reported, long nowNanos) {
    Rates known = rates.get(node);
    double weight = 1;
    if (known == null) {
      known = new Rates();
      rates.put(node, known);
    } else {
      double elapsed = Math.max(0, nowNanos - known.atNanos);
      weight = elapsed / (elapsed + TIME_NANOS);
    }
    known.atNanos = nowNanos;
    known.cpu += weight * (reported.cpu() - known.cpu);
    known.network += weight * (reported.network() - known.network);
    known.diskIo += weight * (reported.diskIo() - known.diskIo);
    return new ResourceVector(
        known.cpu + backgroundCpu.cores(node),
        reported.memory(),
        reported.disk(),
        known.network,
        reported.presence(),
        known.diskIo,
        reported.ahead());
  }

  double backgroundCores(NodeId node) {
    return backgroundCpu.cores(node);
  }
}
