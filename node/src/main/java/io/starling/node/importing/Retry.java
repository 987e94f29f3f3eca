package io.starling.node.importing;

import java.io.IOException;
import java.time.Duration;

/**
 * Repeats a step with growing pauses, until it succeeds or throws {@link ImportStoppedException}.
 */
public final class Retry {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);
  private static final long PAUSE_MILLIS_MAX = 500;

  public interface Step<T> {
    T run() throws IOException;
  }

  private Retry() {}

  /** Gives up a minute after the first failure. */
  public static <T> T until(String goal, Step<T> step) throws IOException {
    return until(goal, DEFAULT_TIMEOUT, step);
  }

  /**
   * @param goal completes "cannot ..."
   * @param timeout counted from the first failure
   */
  static <T> T until(String goal, Duration timeout, Step<T> step) throws IOException {
    long firstFailureNanos = 0;
    for (long pauseMillis = 0; ; pauseMillis = Math.min(PAUSE_MILLIS_MAX, 2 * pauseMillis + 5)) {
      try {
        return step.run();
      } catch (IOException e) {
        if (pauseMillis == 0) {
          firstFailureNanos = System.nanoTime();
        }
        if (e instanceof ImportStoppedException
            || System.nanoTime() - firstFailureNanos > timeout.toNanos()) {
          throw new ImportStoppedException("cannot " + goal + ": " + e.getMessage());
        }
      }
      try {
        Thread.sleep(pauseMillis);
      } catch (InterruptedException e) {
        throw interrupted();
      }
    }
  }

  public static ImportStoppedException interrupted() {
    Thread.currentThread().interrupt();
    return new ImportStoppedException("interrupted");
  }
}
