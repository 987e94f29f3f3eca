package io.starling.node.client;

import io.starling.node.routing.FailedWrites;
import java.time.Duration;

/**
 * Finds where a pipeline with a {@linkplain FailedWrites lost write} ends, since RESP does not mark
 * that. It includes all input that came before the error could leave. More may wait in the socket,
 * so it goes on until the input first runs out. On a connection that many threads share, that may
 * never happen, so it goes on for {@link #EXTENSION} at most. Belongs to the connection's event
 * loop.
 */
final class PipelineEnd {
  private static final Duration EXTENSION = Duration.ofSeconds(1);

  private static final long OPEN = Long.MAX_VALUE;

  private final FailedWrites losses;
  private long receivedBytes;
  private long errorWrittenBy;
  private long endBytes = OPEN;
  private boolean ranOut;
  private boolean extending;
  private long extendedNanos;

  PipelineEnd(FailedWrites losses) {
    this.losses = losses;
  }

  void received(int bytes) {
    receivedBytes += bytes;
  }

  /**
   * Replies are about to leave.
   *
   * @param taken requests so far
   * @param answered those of them whose replies are written
   * @param tookAll whether no request, or part of one, is left
   */
  void beforeOutput(long taken, long answered, boolean tookAll) {
    if (losses.takeFresh()) {
      errorWrittenBy = taken;
      endBytes = OPEN;
      ranOut = false;
      extending = false;
    }
    if (answered >= errorWrittenBy) {
      endBytes = Math.min(endBytes, receivedBytes);
      ranOut |= tookAll;
    }
  }

  /** A request is about to be taken from the start of so many bytes. */
  void beforeRequest(long leftBytes, long nowNanos) {
    if (losses.isFresh() || receivedBytes - leftBytes < endBytes) {
      return;
    }
    if (!extending) {
      extending = true;
      extendedNanos = nowNanos;
    }
    if (ranOut || nowNanos - extendedNanos >= EXTENSION.toNanos()) {
      losses.clear();
    }
  }
}
