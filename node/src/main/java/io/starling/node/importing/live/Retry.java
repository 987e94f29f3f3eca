package io.starling.node.importing.live;

import java.io.IOException;
import java.time.Duration;

/** Repeats a step for a minute from its first failure. */
final class Retry {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final long PAUSE_MILLIS_MAX = 500;

  interface Step<T> {
    T run() throws IOException;
  }

  private Retry() {}

  /**
   * @param goal completes "cannot ..."
   */
  static <T> T until(String goal, Step<T> step) throws IOException {
    long firstFailureNanos = 0;
    for (long pauseMillis = 0; ; pauseMillis = Math.min(PAUSE_MILLIS_MAX, 2 * pauseMillis + 5)) {
      try {
        return step.run();
      } catch (IOException e) {
        if (pauseMillis == 0) {
          firstFailureNanos = System.nanoTime();
        }
        if (e instanceof ImportStoppedException
            || System.nanoTime() - firstFailureNanos > PATIENCE.toNanos()) {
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

  static ImportStoppedException interrupted() {
    Thread.currentThread().interrupt();
    return new ImportStoppedException("interrupted");
  }
}
