package io.starling.chaos.evaluation.forecasts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.control.forecast.ForecasterSettings;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WatchingNodeTest {
  private static final int SEGMENTS = 8;
  private static final int TWO_ROUNDS_SECONDS = 1_200;

  /** What it costs a node is measured with all that takes part on a node. */
  @Test
  void itsNetworkLearnsAndCounts() {
    AtomicLong usedNanos = new AtomicLong();
    WatchingNode node =
        new WatchingNode(
            SEGMENTS,
            new ForecasterSettings(Duration.ofHours(1), Duration.ofMinutes(15)),
            () -> usedNanos.addAndGet(100_000));
    for (int second = 0; second < TWO_ROUNDS_SECONDS; second++) {
      node.tick();
    }
    assertEquals(SEGMENTS, node.foreseen());
    assertTrue(node.helpedByNetwork() > 0, "nothing is foreseen with the help of the network");
  }
}
