package io.starling.node.client.limits;

/**
 * Bounds the unanswered requests of the connections of one event loop. They fill the queues that
 * every other client waits in, so the bounds are just large enough to keep the replicas busy. When
 * the loop's total is reached, each connection is held to an equal share, and at least one request.
 *
 * <p>Belongs to its event loop.
 */
public final class RequestWindows {
  static final int CONNECTION_KEYS_MAX = 1024;
  static final long CONNECTION_BYTES_MAX = 1 << 20;
  static final int LOOP_KEYS_MAX = 4096;
  private static final long LOOP_BYTES_MAX = 4L << 20;

  private long totalKeys;
  private long totalBytes;
  private int busyConnections;

  /** The unanswered requests of one connection. */
  public final class Window {
    private long keys;
    private long bytes;

    /**
     * @param keyCount at least 1
     */
    public void add(int keyCount, long requestBytes) {
      change(keyCount, requestBytes);
    }

    public void remove(int keyCount, long requestBytes) {
      change(-keyCount, -requestBytes);
    }

    /** The connection is closed. */
    public void clear() {
      change(-keys, -bytes);
    }

    private void change(long keyCount, long requestBytes) {
      busyConnections += Long.signum(keys + keyCount) - Long.signum(keys);
      keys += keyCount;
      bytes += requestBytes;
      totalKeys += keyCount;
      totalBytes += requestBytes;
    }

    public long bytes() {
      return bytes;
    }

    public boolean isFull() {
      return keys >= CONNECTION_KEYS_MAX
          || bytes >= CONNECTION_BYTES_MAX
          || Math.min(totalKeys, keys * busyConnections) >= LOOP_KEYS_MAX
          || Math.min(totalBytes, bytes * busyConnections) >= LOOP_BYTES_MAX;
    }
  }
}
