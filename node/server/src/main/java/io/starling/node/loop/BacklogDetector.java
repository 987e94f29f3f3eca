package io.starling.node.loop;

import java.util.concurrent.TimeUnit;

/**
 * Notices that a loop has had work nearly all the time, which means that requests wait for it: in
 * its queues, its sockets or its clients. CPU use does not show that, since a loop may wait for a
 * quota that it shares with other threads. Belongs to its loop.
 */
final class BacklogDetector {
  private static final long WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(700);

  /** Below 1, because a loop sleeps during garbage collections. */
  private static final double OCCUPIED_MIN = 0.85;

  /** A loop that was less occupied before has had a sudden rise. */
  private static final double CALM_MAX = 0.6;

  private static final int SAMPLES = 8;

  private final long[] atNanos = new long[SAMPLES];
  private final long[] occupiedNanos = new long[SAMPLES];
  private long samples;
  private long pacedNanos;
  private long runnableNanos;
  private boolean backlogged;
  private boolean rising;
  private boolean risen;

  /**
   * Takes the totals so far, about five times a second.
   *
   * @param runnable the time in which the thread ran or waited for a processor
   * @param paced the time in which requests waited for the loop's work budget, running or not
   */
  void sample(long nowNanos, long runnable, long paced) {
    int index = (int) (samples % SAMPLES);
    if (samples > 0) {
      int previous = (int) ((samples - 1) % SAMPLES);
      double elapsed = Math.max(1, nowNanos - atNanos[previous]);
      double ran = Math.max(0, runnable - runnableNanos);
      double slept = Math.max(0, 1 - ran / elapsed);
      occupiedNanos[index] =
          occupiedNanos[previous] + Math.round(ran + slept * (paced - pacedNanos));
    }
    atNanos[index] = nowNanos;
    runnableNanos = runnable;
    pacedNanos = paced;
    backlogged = isOccupied(index);
    boolean wasRising = rising;
    rising =
        samples >= SAMPLES - 1 && share(2, 0) >= OCCUPIED_MIN && share(SAMPLES - 1, 3) < CALM_MAX;
    risen = rising && !wasRising;
    samples++;
  }

  /** How occupied the loop was between two samples, counted back from the present one. */
  private double share(int from, int to) {
    int start = (int) ((samples - from) % SAMPLES);
    int end = (int) ((samples - to) % SAMPLES);
    return (occupiedNanos[end] - occupiedNanos[start])
        / (double) Math.max(1, atNanos[end] - atNanos[start]);
  }

  private boolean isOccupied(int index) {
    for (int back = 1; back <= Math.min(samples, SAMPLES - 1); back++) {
      int start = (index - back + SAMPLES) % SAMPLES;
      long length = atNanos[index] - atNanos[start];
      if (length >= WINDOW_NANOS) {
        return occupiedNanos[index] - occupiedNanos[start] >= OCCUPIED_MIN * length;
      }
    }
    return false;
  }

  /**
   * True for one sample, when a calm loop has been full for half of the window. Peers that the same
   * load saturates then know it before they choose a target.
   */
  boolean hasRisen() {
    return risen;
  }

  boolean isBacklogged() {
    return backlogged;
  }
}
