package io.starling.node.disk;

import io.starling.storage.buffer.WriteBehind.Backlog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/**
 * Chooses the buffers that a stop writes back, in batches, for as long as the disk can finish them
 * by a deadline. The oldest changes go first, which shortens the journal for the next start.
 *
 * <p>The caller drains each batch while it syncs the one before.
 */
final class WriteBackPlan {
  /**
   * The cost that is taken to need a second, until that is measured: a cloud volume writes three
   * times as much, and a store that is mapped as a whole can dirty three times its cost.
   */
  private static final double ASSUMED_BYTES = 33 << 20;

  private static final double ASSUMED_NANOS = 1e9;

  /** The disk may become so many times slower during the last batches. */
  private static final int MARGIN = 2;

  private final Deque<Backlog> waiting;
  private final long batchBytes;
  private final long beganNanos;
  private final long deadlineNanos;
  private boolean begun;
  private long syncedBytes;
  private long unsyncedBytes;

  /**
   * @param batchBytes the cost of a batch, unless one store has more
   */
  WriteBackPlan(List<Backlog> backlog, long batchBytes, long nowNanos, long deadlineNanos) {
    this.waiting =
        new ArrayDeque<>(
            backlog.stream().sorted(Comparator.comparingLong(Backlog::position)).toList());
    this.batchBytes = batchBytes;
    this.beganNanos = nowNanos;
    this.deadlineNanos = deadlineNanos;
  }

  /**
   * The next batch; empty at the end. The first batch may take its usual size however late it is,
   * so that a small node always stops cleanly.
   */
  List<Backlog> next(long nowNanos) {
    double bytesPerNano = (ASSUMED_BYTES + syncedBytes) / (ASSUMED_NANOS + (nowNanos - beganNanos));
    long inTime = (long) (bytesPerNano * (deadlineNanos - nowNanos) / MARGIN) - unsyncedBytes;
    long allowed = begun ? inTime : Math.max(inTime, batchBytes);
    List<Backlog> batch = new ArrayList<>();
    long bytes = 0;
    while (!waiting.isEmpty() && bytes < batchBytes) {
      Backlog store = waiting.remove();
      if (bytes + store.costBytes() <= allowed) {
        batch.add(store);
        bytes += store.costBytes();
      }
    }
    begun = true;
    syncedBytes += unsyncedBytes;
    unsyncedBytes = bytes;
    return batch;
  }
}
