package io.starling.node.control.migration;

import java.time.Duration;

/**
 * How long after one move the next waits for a queue of requests to end.
 *
 * <p>A move takes about a fifth of a second from a small node's clients. If the node has 3% to
 * spare, that queue lasts for seconds, and each further move would add to it until requests fail. A
 * queue that outlasts the pause has another cause, which the moves may end. So the pause halves
 * with each move that has to start in spite of a queue, and doubles with each that does not.
 *
 * @param startNanos when the last move started
 */
record StartPause(long startNanos, long lengthNanos) {
  /** The work ends at this pace even if the queue never does. */
  private static final long SHORTEST_NANOS = Duration.ofSeconds(1).toNanos();

  /** No move relieves its own target, so a fill is in no hurry while that is the bottleneck. */
  private static final long FULL_TARGET_NANOS = Duration.ofSeconds(4).toNanos();

  private static final long LONGEST_NANOS = Duration.ofSeconds(8).toNanos();

  /** Where a queue has stood from one move to the next. */
  enum Queue {
    NOWHERE,
    AT_MEMBER,
    AT_BUSY_TARGET
  }

  /** The pause after the first of a series of moves. */
  static StartPause first(MoveKind kind, long nowNanos) {
    return new StartPause(nowNanos, longestNanos(kind));
  }

  /** The pause after a further move. */
  StartPause next(MoveKind kind, Queue queue, long nowNanos) {
    long length = queue == Queue.NOWHERE ? 2 * lengthNanos : lengthNanos / 2;
    long shortest =
        kind == MoveKind.SPREAD && queue == Queue.AT_BUSY_TARGET
            ? FULL_TARGET_NANOS
            : SHORTEST_NANOS;
    return new StartPause(nowNanos, Math.clamp(length, shortest, longestNanos(kind)));
  }

  /** A missing copy matters more than a queue. */
  private static long longestNanos(MoveKind kind) {
    return kind == MoveKind.FILL ? SHORTEST_NANOS : LONGEST_NANOS;
  }

  boolean isOver(long nowNanos) {
    return nowNanos - startNanos >= lengthNanos;
  }

  /** Whether not even the shortest pause would be over. */
  boolean hasJustBegun(long nowNanos) {
    return nowNanos - startNanos < SHORTEST_NANOS;
  }

  /** Whether the last move is so long ago that the next begins a new series. */
  boolean isForgotten(long nowNanos) {
    return nowNanos - startNanos >= 2 * LONGEST_NANOS;
  }
}
