package io.starling.node.client.keys;

import org.jspecify.annotations.Nullable;

/** What {@link ScanCoverage} knows about one connection. Used in the connection's event loop. */
public final class ScanState {
  private long activeNanos;
  private long steppedNanos;
  private @Nullable Iteration iteration;

  /**
   * Fixed when a scan starts, because that is when the client chooses the nodes to scan.
   *
   * @param idleSinceNanos when the client last had a chance to learn of new nodes
   */
  record Iteration(long startNanos, long idleSinceNanos) {}

  /** The state of a connection that opened at this monotonic time. */
  public ScanState(long openedNanos) {
    activeNanos = openedNanos;
  }

  /** The client fetched the slot map, or sent a command that could be redirected. */
  public void activeAt(long nanos) {
    if (nanos - activeNanos > 0) {
      activeNanos = nanos;
    }
  }

  /**
   * The iteration of a SCAN call. After a long pause a cursor is taken to come from another
   * connection.
   */
  Iteration step(boolean first, long nowNanos, long pauseNanosMax) {
    if (first || iteration == null || nowNanos - steppedNanos > pauseNanosMax) {
      iteration = new Iteration(nowNanos, activeNanos);
    }
    steppedNanos = nowNanos;
    return iteration;
  }
}
