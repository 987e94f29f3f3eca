package io.starling.node.loop;

import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * Notices within a tenth of a second that requests queue for a loop. The loop's lag does not show
 * that, because backpressure keeps the queue in the sockets. Belongs to its loop.
 */
final class QueueDetector {
  /** A burst that is worked off sooner is no queue. */
  private static final long STANDING_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Time without a queue counts this many times, so a queue must stand for most of the time. */
  private static final int RELIEF_FACTOR = 4;

  /** Longer than the pauses of a CPU quota. Whoever had sent a request has waited this long. */
  private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(150);

  private LongPredicate connectionsHeld = _ -> false;
  private long transitNanos;
  private long standingNanos;
  private boolean held;
  private boolean clientsWait;

  /** Takes the test whether the loop holds back requests of its connections. */
  void watch(LongPredicate held) {
    connectionsHeld = held;
  }

  /** Takes the average round trip to other members. A forwarded write makes two. */
  void setDistance(long roundTripNanos) {
    transitNanos = 2 * roundTripNanos;
  }

  /**
   * @param elapsedNanos since the previous tick
   * @param pacing whether requests wait because the loop has used up its work budget
   */
  void tick(long elapsedNanos, long lateNanos, boolean pacing) {
    long elapsed = Math.max(0, elapsedNanos);
    boolean heldBefore = held;
    held = pacing || connectionsHeld.test(transitNanos);
    // A tick may fall between a batch of replies and the requests that have waited at the client.
    // And a late one says little about the time before it.
    long change =
        held || heldBefore
            ? Math.min(elapsed, STANDING_NANOS / 2)
            : -RELIEF_FACTOR * Math.min(elapsed, LoopTimer.TICK_NANOS);
    standingNanos = Math.clamp(standingNanos + change, 0, STANDING_NANOS);
    clientsWait = standingNanos == STANDING_NANOS || lateNanos >= STALL_NANOS;
  }

  /** As of the last tick. */
  boolean clientsWait() {
    return clientsWait;
  }
}
