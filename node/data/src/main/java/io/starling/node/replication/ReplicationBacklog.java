package io.starling.node.replication;

/**
 * The writes that the primaries of one event loop have sent and some replica has not acknowledged.
 */
final class ReplicationBacklog {
  /** The fixed cost of replicating a write, in bytes. */
  private static final int WRITE_OVERHEAD_BYTES = 256;

  private static final long LARGE_WRITE_BYTES = 16 << 10;

  /** Bulk writers are throttled first: other clients' messages queue behind this much at most. */
  private static final long THROTTLE_LARGE_BYTES = 2L << 20;

  private static final long THROTTLE_ALL_BYTES = 32L << 20;
  private static final int THROTTLE_ALL_WRITES = 1_024;

  private long bytes;
  private int writes;
  private boolean sawBulk;
  private long bulkAtNanos;

  void add(PendingWrite write) {
    bytes += write.bytes() + WRITE_OVERHEAD_BYTES;
    writes++;
  }

  void remove(PendingWrite write) {
    bytes -= write.bytes() + WRITE_OVERHEAD_BYTES;
    writes--;
  }

  long bytes() {
    return bytes;
  }

  /** Whether the replies to this write should wait for the slowest replica. */
  boolean throttles(PendingWrite write) {
    return writes >= THROTTLE_ALL_WRITES
        || bytes - write.bytes()
            >= (write.bytes() >= LARGE_WRITE_BYTES ? THROTTLE_LARGE_BYTES : THROTTLE_ALL_BYTES);
  }

  void noteBulkTraffic(long nowNanos) {
    sawBulk = true;
    bulkAtNanos = nowNanos;
  }

  /** Whether large values, of any segment or node, have used the peer connections since then. */
  boolean hadBulkTrafficSince(long nanos) {
    return sawBulk && bulkAtNanos - nanos > 0;
  }
}
