package io.starling.node.client.limits;

/**
 * Bounds the unanswered requests of the connections of one event loop. They fill the queues that
 * every other client waits in, so the bounds are just large enough to keep the replicas busy. When
 * the loop's total is reached, each connection is held to an equal share, and at least one request.
 *
 * <p>The total follows the throughput: it is what was lately answered in {@link #TARGET_NANOS}, so
 * queues stay short also on a node that is cold or short of CPU. The requests that are under way to
 * far members come on top.
 *
 * <p>Belongs to its event loop.
 */
public final class RequestWindows {
  static final int CONNECTION_KEYS_MAX = 1024;
  static final long CONNECTION_BYTES_MAX = 1 << 20;
  static final int LOOP_KEYS_MAX = 4096;
  private static final long LOOP_BYTES_MAX = 4L << 20;

  static final int LOOP_KEYS_MIN = 256;
  private static final long LOOP_BYTES_MIN = 256 << 10;
  static final long TARGET_NANOS = 50_000_000;

  private long keysLimit = LOOP_KEYS_MIN;
  private long bytesLimit = LOOP_BYTES_MIN;
  private long answeredKeys;
  private long answeredBytes;
  private double keysPerNano;
  private double bytesPerNano;
  private long measuredSinceNanos;
  private long transitNanos;
  private long totalKeys;
  private long totalBytes;
  private int busyConnections;

  private void adaptLimits(long nowNanos) {
    long elapsed = Math.abs(nowNanos - measuredSinceNanos);
    if (elapsed >= TARGET_NANOS) {
      keysLimit = Math.clamp(next(keysLimit, answeredKeys, elapsed), LOOP_KEYS_MIN, LOOP_KEYS_MAX);
      bytesLimit =
          Math.clamp(next(bytesLimit, answeredBytes, elapsed), LOOP_BYTES_MIN, LOOP_BYTES_MAX);
      keysPerNano = (keysPerNano + (double) answeredKeys / elapsed) / 2;
      bytesPerNano = (bytesPerNano + (double) answeredBytes / elapsed) / 2;
      answeredKeys = 0;
      answeredBytes = 0;
      measuredSinceNanos = nowNanos;
    }
  }

  /** Falls slowly, so that one pause does not close the windows. */
  private long next(long limit, long answered, long elapsedNanos) {
    // A write may also wait for the one before it in its segment.
    return Math.max(limit - limit / 8, answered * (TARGET_NANOS + 2 * transitNanos) / elapsedNanos);
  }

  /** Takes the time that a request spends in the network. */
  void setTransit(long nanos) {
    transitNanos = nanos;
  }

  /** Whether a quarter of the loop's total is in use, beyond the requests that are under way. */
  boolean areCrowded() {
    return totalKeys - keysPerNano * (double) transitNanos >= keysLimit / 4.0
        || totalBytes - bytesPerNano * (double) transitNanos >= bytesLimit / 4.0;
  }

  /** The unanswered requests of one connection. */
  public final class Window {
    private long keys;
    private long bytes;
    private boolean suspended;

    /**
     * @param keyCount at least 1
     */
    public void add(int keyCount, long requestBytes) {
      change(keyCount, requestBytes);
    }

    public void remove(int keyCount, long requestBytes) {
      answeredKeys += keyCount;
      answeredBytes += requestBytes;
      change(-keyCount, -requestBytes);
    }

    /** Replies were sent. */
    public void adapt(long nowNanos) {
      adaptLimits(nowNanos);
    }

    /** The connection is closed. */
    public void clear() {
      change(-keys, -bytes);
    }

    /** A blocked client is in no queue, so it does not count towards the loop's total. */
    public void suspend(boolean wanted) {
      countInTotal(-1);
      suspended = wanted;
      countInTotal(1);
    }

    private void change(long keyCount, long requestBytes) {
      countInTotal(-1);
      keys += keyCount;
      bytes += requestBytes;
      countInTotal(1);
    }

    private void countInTotal(int sign) {
      if (!suspended) {
        busyConnections += sign * Long.signum(keys);
        totalKeys += sign * keys;
        totalBytes += sign * bytes;
      }
    }

    public long bytes() {
      return bytes;
    }

    public boolean isFull() {
      return keys >= CONNECTION_KEYS_MAX
          || bytes >= CONNECTION_BYTES_MAX
          || Math.min(totalKeys, keys * busyConnections) >= keysLimit
          || Math.min(totalBytes, bytes * busyConnections) >= bytesLimit;
    }

    /** About how many keys more would fill it. */
    public long keysLeft() {
      return Math.min(
          CONNECTION_KEYS_MAX - keys,
          Math.max(keysLimit - totalKeys, keysLimit / Math.max(1, busyConnections) - keys));
    }
  }
}
