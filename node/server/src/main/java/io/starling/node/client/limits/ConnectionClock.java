package io.starling.node.client.limits;

import java.time.Duration;
import java.util.Optional;

/**
 * When a connection last did something, in nanoseconds of a monotonic clock. Written in the
 * connection's event loop. The watch of timeouts reads it from another thread, and may see a moment
 * ago: it then has the event loop look again.
 */
public final class ConnectionClock {
  /** Input of this size counts as progress. */
  static final int PROGRESS_BYTES = 1 << 20;

  /** Time without progress for a client that holds memory for which others wait. */
  static final Duration CONGESTED_TIMEOUT = Duration.ofSeconds(10);

  /** Time to complete a request whose first bytes have come, or to make progress. */
  static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);

  /** Time for which a client may leave its output unread. */
  static final Duration STALL_TIMEOUT = Duration.ofSeconds(60);

  private final long openedNanos;
  private long heardNanos;
  private long progressNanos;
  private long receivedBytes;
  private long bytesAtProgress;
  private boolean inRequest;
  private long requestSinceNanos;
  private boolean stalled;
  private long stalledSinceNanos;
  private long takenBytes;

  public ConnectionClock(long nowNanos) {
    openedNanos = nowNanos;
    progressNanos = nowNanos;
    heardNanos = nowNanos;
  }

  /** Bytes arrived. */
  public void received(long nowNanos, int bytes) {
    heardNanos = nowNanos;
    receivedBytes += bytes;
    if (receivedBytes - bytesAtProgress >= PROGRESS_BYTES) {
      bytesAtProgress = receivedBytes;
      progressNanos = nowNanos;
    }
  }

  /** The client has waited for the node until now, so it has not been idle. */
  public void heard(long nowNanos) {
    heardNanos = nowNanos;
  }

  /** The node has not taken input until now, so the client has not been slow. */
  public void excuse(long nowNanos) {
    progressNanos = nowNanos;
  }

  /** Whether it is too slow to keep memory for which others wait. */
  public boolean isTooSlow(long nowNanos) {
    return exceeds(nowNanos - progressNanos, CONGESTED_TIMEOUT);
  }

  public long receivedBytes() {
    return receivedBytes;
  }

  /** When bytes last arrived. */
  public long heardNanos() {
    return heardNanos;
  }

  public void requestCompleted() {
    inRequest = false;
  }

  /** Tells whether a part of a request has been received. */
  public void partOfRequest(boolean received) {
    if (received && !inRequest) {
      requestSinceNanos = heardNanos;
    }
    inRequest = received;
  }

  /**
   * Tells whether the client leaves output unread. One that reads slowly does read.
   *
   * @param taken bytes of output that it has taken so far
   */
  public void outputStalled(boolean unread, long taken, long nowNanos) {
    if (unread && (!stalled || taken > takenBytes)) {
      stalledSinceNanos = nowNanos;
    }
    stalled = unread;
    takenBytes = taken;
  }

  public long ageSeconds(long nowNanos) {
    return Duration.ofNanos(nowNanos - openedNanos).toSeconds();
  }

  public long idleSeconds(long nowNanos) {
    return Duration.ofNanos(nowNanos - heardNanos).toSeconds();
  }

  /**
   * Why the connection must be closed, if so.
   *
   * @param idleTimeout zero: silence is no reason
   */
  public Optional<String> overdue(long nowNanos, Duration idleTimeout) {
    long sinceProgress = nowNanos - progressNanos;
    if (inRequest
        && exceeds(Math.min(sinceProgress, nowNanos - requestSinceNanos), REQUEST_TIMEOUT)) {
      return Optional.of("request still incomplete after " + REQUEST_TIMEOUT);
    }
    if (stalled && exceeds(Math.min(sinceProgress, nowNanos - stalledSinceNanos), STALL_TIMEOUT)) {
      return Optional.of("replies were not read for " + STALL_TIMEOUT);
    }
    if (!idleTimeout.isZero() && exceeds(nowNanos - heardNanos, idleTimeout)) {
      return Optional.of("idle for " + idleTimeout);
    }
    return Optional.empty();
  }

  private static boolean exceeds(long nanos, Duration limit) {
    return nanos > limit.toNanos();
  }
}
