package io.starling.node.loop;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class QueueDetectorTest {
  private static final long MILLI = 1_000_000;

  private final QueueDetector detector = new QueueDetector();

  private boolean after(int ticks, int millisEach, boolean held) {
    detector.watch(transitNanos -> held);
    for (int tick = 0; tick < ticks; tick++) {
      detector.tick(millisEach * MILLI, (millisEach - 10) * MILLI, false);
    }
    return detector.clientsWait();
  }

  @Test
  void aQueueCountsOnceItHasStoodForATenthOfASecond() {
    assertFalse(after(9, 10, true));
    assertTrue(after(1, 10, true));
    assertFalse(after(2, 10, false));
  }

  @Test
  void burstsAfterThePausesOfAQuotaAreNoQueue() {
    for (int period = 0; period < 50; period++) {
      assertFalse(after(1, 60, true));
      assertFalse(after(1, 10, true));
      assertFalse(after(3, 10, false));
    }
  }

  @Test
  void aShortGapDoesNotHideAQueue() {
    after(8, 10, true);
    after(2, 10, false);
    assertTrue(after(5, 10, true));
  }

  @Test
  void aQueueAtTheClientShowsAlthoughEveryOtherTickFindsAllRequestsAnswered() {
    after(10, 10, true);
    for (int period = 0; period < 50; period++) {
      assertTrue(after(1, 60, false));
      assertTrue(after(1, 10, true));
    }
  }

  @Test
  void aStalledLoopKeepsItsClientsWaiting() {
    assertFalse(after(1, 150, false));
    assertTrue(after(1, 160, false));
  }
}
