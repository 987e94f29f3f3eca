package io.starling.node.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class BacklogDetectorTest {
  private static final long STEP_NANOS = 200_000_000;

  private final BacklogDetector detector = new BacklogDetector();
  private long now = -5 * STEP_NANOS;
  private long runnable;
  private long paced;

  private boolean after(int steps, double runnableShare, double pacedShare) {
    for (int step = 0; step < steps; step++) {
      now += STEP_NANOS;
      runnable += (long) (runnableShare * STEP_NANOS);
      paced += (long) (pacedShare * STEP_NANOS);
      detector.sample(now, runnable, paced);
    }
    return detector.isBacklogged();
  }

  @Test
  void aLoopThatNeverSleepsIsBackloggedWithinASecond() {
    assertFalse(after(20, 0.2, 0));
    assertFalse(after(3, 1, 0));
    assertTrue(after(1, 1, 0));
    assertFalse(after(1, 0.2, 0));
  }

  @Test
  void aRiseFromCalmIsNoticedOnceAndBeforeTheBacklog() {
    after(20, 0.2, 0);
    for (int step = 1; step <= 8; step++) {
      after(1, 1, 0);
      assertEquals(step == 2, detector.hasRisen(), "step " + step);
    }
    after(20, 0.7, 0);
    after(2, 1, 0);
    assertFalse(detector.hasRisen());
  }

  @Test
  void aBusyLoopThatStillSleepsIsNot() {
    assertFalse(after(20, 0.8, 0));
  }

  @Test
  void aPauseInWhichRequestsWaitIsNoSleep() {
    assertTrue(after(20, 0.4, 1));
    assertFalse(after(20, 0.5, 0.5));
  }
}
