package io.starling.node.client.limits;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The heap for the arguments of large requests and transactions, from their first bytes until they
 * are answered. Connections queue for it. Any thread.
 *
 * <p>A transaction, or a request with further arguments, may grow while it holds memory, so two of
 * them could wait for each other. That is why there are two pools. Anyone may use the small one
 * while it has room. All others move to the large one in order of arrival, where only one at a time
 * may still grow. It can get that whole pool, because the others there need nothing more to finish.
 */
public final class ArgumentMemory {
  /** Reservations grow in such steps, so that few arguments take the lock. */
  private static final long STEP_BYTES = 256 << 10;

  private static final int CONGESTED_TICKS = 10;

  private final long smallBytesMax;
  private final long largeBytesMax;
  private final Set<Reservation> waiting = new LinkedHashSet<>();
  private @Nullable Reservation growing;
  private long smallBytes;
  private long largeBytes;
  private int waitingTicks;

  ArgumentMemory(long bytesMax) {
    this.smallBytesMax = bytesMax / 8;
    this.largeBytesMax = bytesMax - smallBytesMax;
  }

  /** The size of the largest request or transaction. */
  public long requestBytesMax() {
    return largeBytesMax;
  }

  public synchronized long usedBytes() {
    return smallBytes + largeBytes;
  }

  public synchronized int waitingCount() {
    return waiting.size();
  }

  /** Whether the queue has not been empty for some seconds. */
  public synchronized boolean isCongested() {
    return waitingTicks >= CONGESTED_TICKS;
  }

  /** Called once a second. */
  synchronized void tick() {
    waitingTicks = waiting.isEmpty() ? 0 : Math.min(waitingTicks + 1, CONGESTED_TICKS);
  }

  private void grantWaiting() {
    boolean granted = true;
    while (granted) {
      granted = false;
      boolean first = growing == null || !growing.waits;
      for (Iterator<Reservation> each = waiting.iterator(); each.hasNext(); ) {
        Reservation next = each.next();
        if (next.tryGrant(first)) {
          each.remove();
          next.onGranted.run();
          granted = true;
        } else {
          first = false;
        }
      }
    }
  }

  /** The memory of one request or transaction. Only its connection makes it grow. */
  public final class Reservation {
    private final Runnable onGranted;
    private volatile long bytes;
    private volatile boolean waits;
    private long wantedBytes;
    private boolean last;
    private boolean large;

    /**
     * @param onGranted runs after a wait, in any thread and under a lock: it should only schedule a
     *     task
     */
    public Reservation(Runnable onGranted) {
      this.onGranted = onGranted;
    }

    public long bytes() {
      return bytes;
    }

    public boolean isWaiting() {
      return waits;
    }

    /**
     * Returns whether it has this size, and otherwise queues for it.
     *
     * @param total at most {@link #requestBytesMax}
     * @param isLast whether it will not grow further
     */
    public boolean growTo(long total, boolean isLast) {
      if (total <= bytes) {
        return true;
      }
      if (total > largeBytesMax) {
        throw new IllegalArgumentException(total + " bytes exceed the limit of " + largeBytesMax);
      }
      synchronized (ArgumentMemory.this) {
        if (!waits && total > bytes) {
          wantedBytes = isLast ? total : Math.min(total + STEP_BYTES, largeBytesMax);
          last = isLast;
          if (tryGrant(waiting.isEmpty())) {
            grantWaiting();
          } else {
            waits = true;
            waiting.add(this);
          }
        }
        return total <= bytes;
      }
    }

    /**
     * @param first whether nobody before it waits for the large pool
     */
    private boolean tryGrant(boolean first) {
      long more = wantedBytes - bytes;
      if (large && largeBytes + more <= largeBytesMax) {
        largeBytes += more;
      } else if (!large && smallBytes + more <= smallBytesMax) {
        smallBytes += more;
      } else if (!large
          && first
          && (last || growing == null)
          && largeBytes + wantedBytes <= largeBytesMax) {
        smallBytes -= bytes;
        largeBytes += wantedBytes;
        large = true;
        growing = last ? growing : this;
      } else {
        return false;
      }
      bytes = wantedBytes;
      waits = false;
      return true;
    }

    /** All of it has arrived: another may grow. */
    public void complete() {
      synchronized (ArgumentMemory.this) {
        growing = growing == this ? null : growing;
        grantWaiting();
      }
    }

    /** Also ends a wait. May be called more than once. */
    public void release() {
      synchronized (ArgumentMemory.this) {
        waiting.remove(this);
        waits = false;
        largeBytes -= large ? bytes : 0;
        smallBytes -= large ? 0 : bytes;
        bytes = 0;
        complete();
      }
    }
  }
}
