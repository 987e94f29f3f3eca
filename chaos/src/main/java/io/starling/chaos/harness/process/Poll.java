package io.starling.chaos.harness.process;

import java.time.Duration;

/** Waits for a condition in another process. */
public final class Poll {
  private static final long INTERVAL_MILLIS = 100;

  private Poll() {}

  /** A condition whose test may throw. */
  public interface Condition<E extends Exception> {
    boolean isMet() throws E;
  }

  /** Tests the condition at least once. Returns false on timeout. */
  public static <E extends Exception> boolean until(Duration timeout, Condition<E> condition)
      throws E, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.isMet()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      Thread.sleep(INTERVAL_MILLIS);
    }
    return true;
  }
}
