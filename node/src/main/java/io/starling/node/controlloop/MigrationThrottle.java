package io.starling.node.controlloop;

import io.starling.node.control.LoadMonitor;
import io.starling.node.control.migration.MigrationPriority;
import io.starling.node.control.migration.MovePace;
import io.starling.node.control.migration.MovePace.Sample;
import io.starling.node.load.LatencyWindow;
import io.starling.node.loop.NodeLoop;
import io.starling.node.loop.NodeLoops;
import io.starling.node.metrics.NodeMetrics;

/** Limits migration bandwidth to protect client latency. */
final class MigrationThrottle {
  /** Fewer commands in a window do not tell what the slowest hundredth of them is. */
  private static final long COUNT_MIN = 200;

  private final NodeMetrics metrics;
  private final NodeLoops loops;
  private final LoadMonitor load;
  private final MovePace pace;
  private final LatencyWindow latency = new LatencyWindow();
  private double appliedRate = Double.NaN;

  /**
   * @param bytesPerSecondMax of all moves from this node and to it
   */
  MigrationThrottle(
      NodeMetrics metrics, NodeLoops loops, LoadMonitor load, double bytesPerSecondMax) {
    this.metrics = metrics;
    this.loops = loops;
    this.load = load;
    this.pace = new MovePace(bytesPerSecondMax, System.nanoTime());
  }

  /**
   * Samples client latency and adjusts the rate. Called on every tick.
   *
   * @param priority of the copies that are on their way
   */
  void run(MigrationPriority priority) {
    latency.take(metrics.latencyCounts());
    double lag = 0;
    for (NodeLoop loop : loops.all()) {
      lag = Math.max(lag, loop.takeLagMillis());
    }
    double slow = latency.p99Millis();
    double p99 = latency.count() >= COUNT_MIN ? slow : 0;
    Sample sample = new Sample(load.commandsPerSecond(), p99, slow, lag, priority);
    double rate = pace.next(sample, System.nanoTime());
    if (rate != appliedRate) {
      appliedRate = rate;
      double share = rate / loops.all().size();
      loops.all().forEach(loop -> loop.run(() -> loop.limitMoves(share)));
    }
  }
}
