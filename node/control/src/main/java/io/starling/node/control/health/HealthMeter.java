package io.starling.node.control.health;

import io.starling.forecast.anomaly.VectorDetector;
import io.starling.forecast.anomaly.VectorDetector.Sense;
import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.risk.Waits;
import io.starling.node.history.NodeReading;
import io.starling.node.history.WaitedNanos;
import java.time.Duration;
import java.util.ArrayDeque;

/** Makes of what is counted how well this node was over the last ten seconds. */
public final class HealthMeter {
  private static final int READINGS_MAX = 11;
  private static final int METRICS = 8;
  private static final Duration MEMORY = Duration.ofSeconds(10);

  private final ArrayDeque<NodeReading> readings = new ArrayDeque<>();
  private final VectorDetector detector = new VectorDetector(METRICS, Sense.RISING, MEMORY);
  private final int processors;

  /**
   * @param processors of the machine: what is stolen is counted of all of them together
   */
  public HealthMeter(int processors) {
    this.processors = processors;
  }

  /**
   * What is not counted but seen.
   *
   * @param memoryUsed part of the memory that the process may use, 0 to 1; where it ends it is
   *     killed
   * @param diskErrors reads and writes that failed within a day, damaged entries among them
   * @param diskUsed part of the disk, 0 to 1
   */
  public record Levels(double memoryUsed, double diskErrors, double diskUsed) {}

  /** Adds a reading, once a second. */
  public NodeHealth take(NodeReading now, Levels levels) {
    if (readings.size() == READINGS_MAX) {
      readings.removeFirst();
    }
    readings.addLast(now);
    NodeReading then = readings.getFirst();
    double seconds = (now.atNanos() - then.atNanos()) / 1e9;
    if (seconds <= 0) {
      return NodeHealth.UNKNOWN;
    }
    double syncs = now.diskSyncs() - then.diskSyncs();
    NodeHealth health =
        new NodeHealth(
            waits(then.waited(), now.waited(), seconds),
            (now.stolenNanos() - then.stolenNanos()) / 1e9 / seconds / processors,
            levels.memoryUsed(),
            (now.collectingMillis() - then.collectingMillis()) / 1e3 / seconds,
            syncs > 0 ? (now.diskNanos() - then.diskNanos()) / 1e6 / syncs : Double.NaN,
            levels.diskErrors(),
            levels.diskUsed(),
            now.lagMillis(),
            Double.NaN);
    return health.withUnusual(unusual(now.atMillis() / 1000, health));
  }

  private static Waits waits(WaitedNanos then, WaitedNanos now, double seconds) {
    return new Waits(
        (now.processor() - then.processor()) / 1e9 / seconds,
        (now.memory() - then.memory()) / 1e9 / seconds,
        (now.disk() - then.disk()) / 1e9 / seconds);
  }

  private double unusual(long epochSecond, NodeHealth health) {
    return detector.score(
        epochSecond,
        health.waits().processor(),
        health.waits().memory(),
        health.waits().disk(),
        health.processorSteal(),
        health.memoryUsed(),
        health.collectorTime(),
        health.diskLatencyMillis(),
        health.loopLagMillis());
  }
}
