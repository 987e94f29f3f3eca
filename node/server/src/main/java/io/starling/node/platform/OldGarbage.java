package io.starling.node.platform;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Has the serial collector clear its old generation before that has grown to the limit of the heap,
 * which is when it would by itself.
 *
 * <p>A value of some megabytes does not fit into the survivor space of a small young generation: if
 * it is in use at one collection it is copied to the old one. A hundred of them would take all the
 * heap from the machine, for good. After a full collection the young generation is sized anew, as
 * half of the old one, so that from then on most of them die young. A node with small values never
 * comes so far, and stays small.
 *
 * <p>A full collection also moves all that lives. While large requests hold much, it waits for
 * them. Peers are warned meanwhile, since the collector may not wait, and one look before a
 * collection.
 */
public final class OldGarbage {
  /** The pool of that collector only: others size their heaps by themselves. */
  private static final String POOL = "Tenured Gen";

  /** Leaves a young generation whose survivor space holds the largest value. */
  private static final long GARBAGE_BYTES_MIN = 192L << 20;

  /** Moving more would make the pause a good part of a lease. */
  private static final long HELD_BYTES_MAX = 64L << 20;

  private static final Duration LOOK = Duration.ofSeconds(1);

  /** One thread sees to the heap of all nodes of a process. */
  private static final AtomicBoolean WATCHED = new AtomicBoolean();

  private static final List<LongSupplier> HELD = new CopyOnWriteArrayList<>();
  private static final List<Runnable> WARNINGS = new CopyOnWriteArrayList<>();

  private OldGarbage() {}

  /**
   * From now on, for as long as the process lives.
   *
   * @param heldBytes what the large requests of a node hold
   * @param warning tells its peers that a long pause is likely
   */
  public static void watch(LongSupplier heldBytes, Runnable warning) {
    WARNINGS.add(warning);
    HELD.add(heldBytes);
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getName().equals(POOL) && !WATCHED.getAndSet(true)) {
        Threads.daemon("starling-heap").newThread(() -> watch(pool)).start();
      }
    }
  }

  /**
   * What survived a collection that was not requested here may belong to a request that has ended.
   */
  private static void watch(MemoryPoolMXBean pool) {
    long lived = 0;
    boolean wasDue = false;
    while (!Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(LOOK.toNanos());
      MemoryUsage now = pool.getUsage();
      lived = Math.min(lived, now.getUsed());
      // A request that was just answered may still be referred to.
      boolean quiet = heldBytes() <= HELD_BYTES_MAX;
      boolean due = quiet && isWorthAPause(now.getUsed(), lived, now.getInit());
      if (due && wasDue) {
        System.gc();
        lived = pool.getCollectionUsage().getUsed();
      } else if (due || !quiet) {
        WARNINGS.forEach(Runnable::run);
      }
      wasDue = due && !wasDue;
    }
  }

  private static long heldBytes() {
    return HELD.stream().mapToLong(LongSupplier::getAsLong).sum();
  }

  /**
   * A pause is as long as what lives is large, so at least as much must have been added.
   *
   * @param used bytes of the old generation
   * @param lived of those, after the last full collection
   * @param initial its size at the start: so much the operator has granted in any case
   */
  static boolean isWorthAPause(long used, long lived, long initial) {
    return used > initial && used - lived > Math.max(GARBAGE_BYTES_MIN, lived);
  }
}
