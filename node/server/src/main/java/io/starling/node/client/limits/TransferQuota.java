package io.starling.node.client.limits;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the bytes of large requests, or of large replies, that all clients of a node transfer at
 * once. Others wait in order of arrival. A permit expires after a few ticks, so a slow client
 * cannot block the others; what it holds then still counts against the {@link MemoryBudget}.
 *
 * <p>A connection waits for one permit at a time. Any thread.
 */
public final class TransferQuota {
  private static final int CLIENT_TICKS = 3;

  /** While the cluster is the slow side, more transfers would only make it slower. */
  private static final int SERVER_TICKS = 20;

  /** So many transfers fit whatever their size: one slow client does not hold up the others. */
  private static final int TRANSFERS_MIN = 4;

  private final long bytesMax;
  private final BooleanSupplier hasMemory;
  private final LinkedHashSet<Permit> waiting = new LinkedHashSet<>();
  private final Set<Permit> active = new LinkedHashSet<>();
  private long activeBytes;

  /**
   * @param bytesMax for all transfers, of which each counts as a quarter of it at most
   * @param hasMemory nothing is granted while this is false
   */
  TransferQuota(long bytesMax, BooleanSupplier hasMemory) {
    this.bytesMax = bytesMax;
    this.hasMemory = hasMemory;
  }

  /** The right to transfer one request or reply, or the place in the queue for it. */
  public final class Permit {
    private final long bytes;
    private final Runnable onGranted;
    private volatile boolean granted;
    private int ticksLeft = CLIENT_TICKS;

    private Permit(long bytes, Runnable onGranted) {
      this.bytes = Math.min(bytes, bytesMax / TRANSFERS_MIN);
      this.onGranted = onGranted;
    }

    public boolean isGranted() {
      return granted;
    }

    /** The transfer now waits for the cluster. */
    public void awaitServer() {
      expireAfter(SERVER_TICKS);
    }

    /** The transfer now waits for the client. */
    public void awaitClient() {
      expireAfter(CLIENT_TICKS);
    }

    private void expireAfter(int ticks) {
      synchronized (TransferQuota.this) {
        ticksLeft = ticks;
      }
    }

    /** Ends the transfer or the wait; may be called more than once. */
    public void release() {
      synchronized (TransferQuota.this) {
        waiting.remove(this);
        if (active.remove(this)) {
          activeBytes -= bytes;
        }
        grantWaiting();
      }
    }
  }

  /**
   * @param onGranted runs in any thread, under a lock: it should only schedule a task
   */
  public synchronized Permit request(long bytes, Runnable onGranted) {
    Permit permit = new Permit(bytes, onGranted);
    waiting.add(permit);
    grantWaiting();
    return permit;
  }

  /** A granted permit if half of the quota stays free for those who wait; otherwise null. */
  public synchronized @Nullable Permit tryAcquire(long bytes) {
    boolean spare =
        waiting.isEmpty() && activeBytes + bytes <= bytesMax / 2 && hasMemory.getAsBoolean();
    return spare ? request(bytes, () -> {}) : null;
  }

  /** Called once a second. */
  synchronized void tick() {
    for (Permit permit : List.copyOf(active)) {
      if (--permit.ticksLeft <= 0) {
        permit.release();
      }
    }
    grantWaiting();
  }

  private void grantWaiting() {
    while (!waiting.isEmpty() && activeBytes < bytesMax && hasMemory.getAsBoolean()) {
      Permit next = waiting.removeFirst();
      active.add(next);
      activeBytes += next.bytes;
      next.granted = true;
      next.onGranted.run();
    }
  }
}
