package io.starling.node.disk;

import io.starling.node.platform.DirtyPages;
import io.starling.node.replay.LoadRecords;
import io.starling.storage.buffer.WriteBehind.Drained;
import io.starling.storage.metadata.MetadataStore;
import io.starling.storage.segment.StoreFullException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The stores that have got changes since a checkpoint last synced them: how much they will write,
 * and which journal records they no longer need afterwards. Thread-safe.
 *
 * <p>Linux puts a thread to sleep that dirties pages while about 15% of the memory is dirty. The
 * loops stop draining well before that, so that only writers wait for the disk.
 */
final class DirtyStores {
  private static final int MEMORY_DIVISOR = 16;

  /** With less, the syncs of a checkpoint cost more than its pages. */
  private static final long AMPLE_BYTES = 256 << 20;

  private static final int SMALL_MEMORY_DIVISOR = 10;

  private record Dirty(long position, long bytes) {}

  /** Hears that a store needs no journal record before a position. */
  @FunctionalInterface
  interface Synced {
    void upTo(int segment, long position);
  }

  private final long limitBytes;
  private final LongSupplier kernelCount;
  private Map<Integer, Dirty> waiting = new TreeMap<>();
  private final Map<Integer, Dirty> syncing = new TreeMap<>();
  private volatile long waitingBytes;
  private volatile long syncingBytes;
  private volatile double syncedShare;
  private volatile Runnable checkpointWork = () -> {};

  /**
   * @param kernelCount the kernel's count, which may include other processes. It bounds the
   *     estimate, which is far too high if the same pages are changed again and again
   */
  DirtyStores(long limitBytes, LongSupplier kernelCount) {
    this.kernelCount = kernelCount;
    this.limitBytes = limitBytes;
  }

  static DirtyStores forMemory(long memoryBytes) {
    long limitBytes =
        Math.clamp(AMPLE_BYTES, memoryBytes / MEMORY_DIVISOR, memoryBytes / SMALL_MEMORY_DIVISOR);
    return new DirtyStores(limitBytes, new Sampled());
  }

  /** Sets what runs when a checkpoint should begin or can end, since writers may wait for that. */
  void onCheckpointWork(Runnable task) {
    checkpointWork = task;
  }

  synchronized void add(Drained store) {
    Dirty before = waiting.get(store.segment());
    long held = before == null ? 0 : before.bytes();
    long bytes = Math.min(held + store.touchedBytes(), store.storedBytes());
    waiting.put(store.segment(), new Dirty(store.position(), bytes));
    waitingBytes += bytes - held;
    if (syncingBytes == 0 && isPressing()) {
      checkpointWork.run();
    }
  }

  /** Call before the store is closed: a closed store is not synced. */
  synchronized void drop(int segment) {
    Dirty dropped = waiting.remove(segment);
    waitingBytes -= dropped == null ? 0 : dropped.bytes();
    syncing.remove(segment);
  }

  /** Whether a checkpoint should run without pauses. */
  boolean isPressing() {
    return dirtyBytes() >= limitBytes / 2;
  }

  /** Whether no further store should be drained. */
  boolean isAtLimit() {
    return dirtyBytes() >= limitBytes;
  }

  private long dirtyBytes() {
    long estimate = waitingBytes + (long) ((1 - syncedShare) * (double) syncingBytes);
    return estimate < limitBytes / 2 ? estimate : Math.min(estimate, kernelCount.getAsLong());
  }

  /** A checkpoint is about to sync all stores. */
  synchronized void beginSync() {
    // A stop begins while a checkpoint may be under way.
    syncing.putAll(waiting);
    waiting = new TreeMap<>();
    syncedShare = 0;
    syncingBytes = waitingBytes;
    waitingBytes = 0;
  }

  /** The part of the stores that the checkpoint has synced, 0 to 1. */
  void progress(double share) {
    syncedShare = share;
  }

  /** The checkpoint has synced all stores, and can end. */
  void allSynced() {
    checkpointWork.run();
  }

  /** The checkpoint has ended. */
  synchronized void endSync(Synced listener) {
    syncing.forEach((segment, store) -> listener.upTo(segment, store.position()));
    syncing.clear();
    syncingBytes = 0;
  }

  /** Reads the kernel's count at most every few milliseconds. */
  private static final class Sampled implements LongSupplier {
    private static final long PERIOD_NANOS = 20_000_000;

    private final DirtyPages pages = new DirtyPages();
    private volatile long dueNanos = System.nanoTime();
    private volatile long bytes;

    @Override
    public long getAsLong() {
      long now = System.nanoTime();
      if (now - dueNanos >= 0) {
        dueNanos = now + PERIOD_NANOS;
        bytes = pages.bytes();
      }
      return bytes;
    }
  }

  /** Durably notes what the drained stores hold, if there is room. All stores must be synced. */
  void noteSynced(LoadRecords loads, MetadataStore metadata) {
    beginSync();
    endSync(loads::raise);
    try {
      long _ = metadata.sync();
    } catch (StoreFullException full) {
      // The replay then repeats their records.
    }
  }
}
