package io.starling.node.ping;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class DistanceTest {
  private final Distance distance = new Distance();

  private void answer(int times, long millis) {
    for (int i = 0; i < times; i++) {
      distance.add(millis + i % 3);
    }
  }

  @Test
  void itRisesAfterTenSecondsAndFallsAtOnce() {
    assertEquals(PingMessage.UNKNOWN, distance.millis());
    answer(20, 1);
    answer(17, 30);
    assertEquals(1, distance.millis());
    answer(3, 30);
    assertEquals(30, distance.millis());
    answer(1, 2);
    assertEquals(2, distance.millis());
  }

  @Test
  void theWaitsOfABusyNodeAreNoDistance() {
    answer(20, 0);
    for (int i = 0; i < 200; i++) {
      distance.add(20 + 37 * i % 100);
    }
    assertEquals(0, distance.millis());
  }

  @Test
  void noDistanceExplainsADelayOfSeconds() {
    answer(20, 2_000);
    assertEquals(Distance.MILLIS_MAX, distance.millis());
  }
}
