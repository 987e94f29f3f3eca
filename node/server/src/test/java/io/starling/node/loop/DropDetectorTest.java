package io.starling.node.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class DropDetectorTest {
  private final DropDetector detector = new DropDetector();
  private long nanos;
  private long total;

  /** One character for each sample of 200 ms: x if it asks for a measure. */
  private String run(int samples, int perSecond) {
    StringBuilder result = new StringBuilder();
    for (int i = 0; i < samples; i++) {
      nanos += 200_000_000;
      total += perSecond / 5;
      result.append(detector.sample(nanos, total) ? 'x' : '.');
    }
    return result.toString();
  }

  @Test
  void theEndOfASteadyLoadIsMeasuredTwice() {
    assertEquals(".".repeat(12), run(12, 30_000));
    assertEquals(".xx.....", run(1, 12_000) + run(7, 2_500));
  }

  @Test
  void burstsAndSmallChangesAreNoDrops() {
    for (int burst = 0; burst < 5; burst++) {
      assertEquals(".".repeat(10), run(8, 30_000) + run(2, 2_500));
    }
    assertEquals(".".repeat(24), run(12, 30_000) + run(12, 16_000));
  }

  @Test
  void norIsAPause() {
    run(12, 5_000);
    assertEquals(".....", run(1, 1_000) + run(1, 9_000) + run(3, 5_000));
  }

  @Test
  void neitherIsTheEndOfALightLoad() {
    assertEquals(".".repeat(15), run(12, 1_000) + run(3, 0));
  }

  @Test
  void norTheRemovalOfAReplicaWithItsCounts() {
    run(12, 30_000);
    total -= 20_000;
    assertEquals("...", run(3, 30_000));
  }
}
