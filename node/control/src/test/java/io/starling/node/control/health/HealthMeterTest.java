package io.starling.node.control.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.risk.Waits;
import io.starling.node.control.health.HealthMeter.Levels;
import io.starling.node.history.NodeReading;
import io.starling.node.history.WaitedNanos;
import org.junit.jupiter.api.Test;

class HealthMeterTest {
  private static final Levels LEVELS = new Levels(0.25, 2, 0.5);

  private final HealthMeter meter = new HealthMeter(4);

  /** A second in which nothing changes but what is given. */
  private NodeHealth take(long second, long stolenNanos, long syncs, long diskNanos) {
    return meter.take(
        new NodeReading(
            second * 1_000_000_000,
            second * 1_000,
            0,
            0,
            stolenNanos,
            new WaitedNanos(0, stolenNanos / 2, 0),
            0,
            0,
            0,
            syncs,
            diskNanos,
            0,
            0,
            0,
            7,
            0),
        LEVELS);
  }

  @Test
  void knowsNothingOfChangeAtFirst() {
    assertEquals(NodeHealth.UNKNOWN, take(1, 0, 0, 0));
  }

  @Test
  void tellsShares() {
    take(1, 0, 10, 1_000_000_000);
    NodeHealth health = take(3, 4_000_000_000L, 14, 3_000_000_000L);
    assertEquals(0.5, health.processorSteal());
    assertEquals(new Waits(0, 1, 0), health.waits());
    assertEquals(500, health.diskLatencyMillis());
    assertEquals(7, health.loopLagMillis());
    assertEquals(0.25, health.memoryUsed());
    assertEquals(2, health.diskErrors());
    assertEquals(0.5, health.diskUsed());
  }

  @Test
  void forgetsWhatIsTenSecondsAgo() {
    for (int second = 1; second <= 12; second++) {
      take(second, second <= 2 ? 0 : 1_000_000_000L, 0, 0);
    }
    NodeHealth health = take(13, 1_000_000_000L, 0, 0);
    assertEquals(0, health.processorSteal());
    assertTrue(Double.isNaN(health.diskLatencyMillis()), "the disk was not asked for anything");
  }
}
