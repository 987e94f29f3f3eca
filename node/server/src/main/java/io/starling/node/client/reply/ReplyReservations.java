package io.starling.node.client.reply;

import io.starling.node.client.limits.TransferQuota;
import io.starling.node.client.limits.TransferQuota.Permit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Room for the large replies of one connection, reserved before they are read from the store. A
 * pipeline of large reads therefore runs at the pace at which its client reads. The reply that is
 * next in order does not wait for room that later ones hold. Any thread.
 */
final class ReplyReservations {
  private static final long BYTES_MAX = 1 << 20;

  private final TransferQuota quota;
  private final BooleanSupplier writable;
  private final AtomicLong nextToWrite = new AtomicLong();
  private final Map<Long, Reservation> bySequence = new LinkedHashMap<>();
  private volatile boolean used;
  private long reservedBytes;
  private boolean closed;

  private record Reservation(Permit permit, long bytes) {}

  /**
   * @param writable whether the client has read most of its earlier replies
   */
  ReplyReservations(TransferQuota quota, BooleanSupplier writable) {
    this.quota = quota;
    this.writable = writable;
  }

  /** Whether the reply with this number may be made now. A negative size gives its room back. */
  synchronized boolean reserve(long sequence, long bytes) {
    if (closed) {
      return true;
    }
    if (bytes < 0) {
      Permit given = remove(sequence);
      if (given != null) {
        given.release();
      }
      return sequence == nextToWrite.get() && writable.getAsBoolean();
    }
    Reservation held = bySequence.get(sequence);
    if (held != null) {
      return held.permit().isGranted();
    }
    boolean next = sequence == nextToWrite.get();
    if (!writable.getAsBoolean() || (!next && reservedBytes + bytes > BYTES_MAX)) {
      return false;
    }
    Permit permit = next ? quota.request(bytes, () -> {}) : quota.tryAcquire(bytes);
    if (permit == null) {
      return false;
    }
    permit.awaitServer();
    used = true;
    reservedBytes += bytes;
    bySequence.put(sequence, new Reservation(permit, bytes));
    return permit.isGranted();
  }

  /** Whether a reply that is not yet written has a reservation. */
  boolean isInUse() {
    return used;
  }

  /**
   * A reply is in the output buffer. Returns its permit, if any, to be released once it is sent.
   */
  @Nullable Permit written(long sequence) {
    nextToWrite.lazySet(sequence + 1);
    return used ? remove(sequence) : null;
  }

  private synchronized @Nullable Permit remove(long sequence) {
    Reservation held = bySequence.remove(sequence);
    if (held == null) {
      return null;
    }
    reservedBytes -= held.bytes();
    used = !bySequence.isEmpty();
    held.permit().awaitClient();
    return held.permit();
  }

  synchronized void close() {
    closed = true;
    bySequence.values().forEach(held -> held.permit().release());
    bySequence.clear();
  }
}
