package io.starling.storage.buffer;

import io.starling.storage.entry.Key;
import io.starling.storage.mapfile.Prefetch;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.Lookup;
import io.starling.storage.record.WriteScratch;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreUnavailableException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.TreeMap;

/**
 * Writes the changes of one loop's stores to their maps, in rounds.
 *
 * <pre>
 * idle     -> sealed:   changes are old enough, or many; in that case a sync is requested
 * sealed   -> draining: the journal is synced up to where it ended at the seal
 * draining -> idle:     all sealed changes were written, a bounded step per turn of the loop
 * </pre>
 *
 * A map therefore holds only changes that a replay repeats, whichever of its pages reach the disk.
 */
public final class WriteBehind {
  private static final long SEAL_AFTER_NANOS = 500_000_000;
  static final long STEP_BYTES = 512 << 10;
  private static final long NO_ROUND = -1;
  private static final int BULK_DIVISOR = 8;

  /** The journal and the file system, as seen from the loop. */
  public interface Disk {
    long journalPosition();

    long syncedPosition();

    /** Syncs the journal, and then runs a task in the loop. */
    void sync(Runnable then);

    /** Runs a task in a later turn of the loop. */
    void later(Runnable task);

    /** A recent measure of the free space above the reserve. */
    long spareBytes();

    /** Runs a write that was already accepted, and may take space from the reserve. */
    void usingReserve(Runnable write);
  }

  /**
   * Bounds in bytes.
   *
   * @param syncAt of buffered changes, at which a sync is requested
   * @param journalSyncAt of journal growth with the same effect: rewrites take no buffer space, but
   *     keep the journal from being cut
   * @param delayAt of buffered changes, at which writers should wait
   * @param refuseAt of buffered changes, at which writes are refused
   */
  public record Limits(long syncAt, long journalSyncAt, long delayAt, long refuseAt) {
    /** One loop's share of the heap. */
    public static Limits forOneOf(int loopCount, long heapBytes) {
      long delayAt =
          Math.clamp(Math.min(64L << 20, heapBytes / 16) / loopCount, 4L << 20, 32L << 20);
      return new Limits(2L << 20, 16L << 20, delayAt, 3 * delayAt);
    }
  }

  private final Disk disk;
  private final long syncAt;
  private final long journalSyncAt;
  private final long delayAt;
  private final long refuseAt;
  private final TreeMap<Integer, BufferedStore> stores = new TreeMap<>();
  private final Deque<BufferedStore> draining = new ArrayDeque<>();
  private final Prefetch prefetch = new Prefetch(BufferedStore.GROUP_ENTRIES);
  private final WriteScratch scratch = new WriteScratch();
  private final PageCache pages = new PageCache();
  private final Lookup lookup = new Lookup();
  private final EntryRecord view = new EntryRecord();
  private final EntryRecord drained = new EntryRecord();
  private EntryBuffer open = new EntryBuffer();
  private EntryBuffer sealed = new EntryBuffer();

  /** Of both buffers. */
  private long bytes;

  private long sealedBytes;
  private long sealedPosition = NO_ROUND;
  private long sealedAtNanos;
  private long shrunkAtNanos;
  private long nowNanos;
  private boolean dirty;
  private boolean hurried;
  private boolean stuck;
  private boolean stopped;
  private boolean awaitsSync;
  private boolean awaitsTurn;
  private volatile long appliedPosition;
  private volatile boolean lacksSpace;

  public WriteBehind(Disk disk, Limits limits, long nowNanos) {
    this.disk = disk;
    this.syncAt = limits.syncAt();
    this.journalSyncAt = limits.journalSyncAt();
    this.delayAt = limits.delayAt();
    this.refuseAt = limits.refuseAt();
    this.nowNanos = nowNanos;
    this.sealedAtNanos = nowNanos;
    this.shrunkAtNanos = nowNanos;
    this.appliedPosition = disk.journalPosition();
  }

  /** The buffered view of a segment's map. Each change must be journalled before it is made. */
  public SegmentStore open(int segment, SegmentStore map) {
    return stores.computeIfAbsent(segment, unused -> new BufferedStore(map, this));
  }

  /** Discards the changes of a segment whose map is being deleted. */
  public void drop(int segment) {
    BufferedStore store = stores.remove(segment);
    if (store != null) {
      draining.remove(store);
    }
  }

  /** Whether the map's entry of a key is about to be replaced, so that damage to it is harmless. */
  public boolean supersedes(int segment, Key key) {
    BufferedStore store = stores.get(segment);
    return store != null && store.hides(key);
  }

  /** Whether writers should wait for the disk. Waiting does not help a map that cannot grow. */
  public boolean isBacklogged() {
    return bytes >= delayAt && !stuck;
  }

  /**
   * Whether bulk writers should wait for the next round, so that others need not. Every round
   * starts with room for them.
   */
  public boolean isRoundFull() {
    return open.bytes() >= Math.max(syncAt, delayAt / BULK_DIVISOR) && !stuck;
  }

  /** The journal position up to which every change is in its map. For any thread. */
  public long appliedPosition() {
    return appliedPosition;
  }

  /**
   * Whether a map cannot grow for a buffered change, so that the journal cannot be cut. For any
   * thread.
   */
  public boolean lacksSpace() {
    return lacksSpace;
  }

  /** Call between writes, many times a second, with the monotonic time. */
  public void tick(long nanos) {
    nowNanos = nanos;
    if (dirty) {
      step();
    } else {
      appliedPosition = disk.journalPosition();
      shrinkIfIdle();
    }
  }

  private void shrinkIfIdle() {
    if (nowNanos - shrunkAtNanos >= SEAL_AFTER_NANOS) {
      shrunkAtNanos = nowNanos;
      open.reset();
      sealed.reset();
    }
  }

  /** Whether {@link #tick} may have anything to do. */
  public boolean hasWork() {
    return dirty;
  }

  /** Refuses further writes and takes no more steps, ahead of the {@link #flush}. */
  public void stop() {
    stopped = true;
  }

  /** Writes all changes at once, after the journal's last sync; false if some did not fit. */
  public boolean flush() {
    drain(Long.MAX_VALUE);
    sealed.reset();
    seal();
    drain(Long.MAX_VALUE);
    endRound();
    return !dirty;
  }

  private void step() {
    if (stopped) {
      return;
    }
    if (sealedPosition == NO_ROUND) {
      if (!dirty || !(isUrgent() || nowNanos - sealedAtNanos >= SEAL_AFTER_NANOS)) {
        return;
      }
      seal();
    }
    if (disk.syncedPosition() >= sealedPosition) {
      drain(STEP_BYTES);
      if (draining.isEmpty()) {
        endRound();
      }
      stepLater();
    } else if (!awaitsSync && isUrgent()) {
      awaitsSync = true;
      disk.sync(
          () -> {
            awaitsSync = false;
            step();
          });
    }
  }

  private boolean isUrgent() {
    return hurried
        || (!stuck
            && (bytes >= syncAt || disk.journalPosition() - appliedPosition >= journalSyncAt));
  }

  private void seal() {
    sealedPosition = disk.journalPosition();
    sealedAtNanos = nowNanos;
    EntryBuffer empty = sealed;
    sealed = open;
    open = empty;
    sealedBytes = sealed.bytes();
    bytes = sealedBytes;
    for (BufferedStore store : stores.values()) {
      if (store.seal()) {
        draining.add(store);
      }
    }
  }

  private void drain(long bytesMax) {
    long left = bytesMax;
    while (left > 0 && !draining.isEmpty()) {
      left -= draining.element().drain(prefetch);
      if (!draining.element().isDraining()) {
        draining.remove();
      }
    }
  }

  private void endRound() {
    sealed.reset();
    view.release();
    drained.release();
    sealedBytes = 0;
    bytes = open.bytes();
    boolean refused = false;
    stuck = false;
    dirty = bytes > 0;
    for (BufferedStore store : stores.values()) {
      refused |= store.lacksSpace();
      stuck |= store.isStuck();
      dirty |= !store.isClean();
    }
    lacksSpace = refused;
    dirty |= stuck;
    if (!stuck) {
      appliedPosition = sealedPosition;
    }
    sealedPosition = NO_ROUND;
    hurried = false;
  }

  private void stepLater() {
    if (!awaitsTurn && !stopped) {
      awaitsTurn = true;
      disk.later(
          () -> {
            awaitsTurn = false;
            step();
          });
    }
  }

  Disk disk() {
    return disk;
  }

  void requireRoom() {
    if (stopped) {
      throw new StoreUnavailableException("the node is stopping");
    }
    if (bytes >= refuseAt) {
      throw new StoreUnavailableException("too many writes are waiting for the disk");
    }
  }

  EntryBuffer openBuffer() {
    return open;
  }

  WriteScratch scratch() {
    return scratch;
  }

  PageCache pages() {
    return pages;
  }

  /** For a store's own lookups. */
  Lookup lookup() {
    return lookup;
  }

  /** For a store to read a buffered record. */
  EntryRecord view() {
    return view;
  }

  /** For a store to read the record that it writes to its map. */
  EntryRecord drained() {
    return drained;
  }

  /** The open buffer has changed. */
  void buffered() {
    bytes = sealedBytes + open.bytes();
    dirty = true;
    if (!awaitsSync && !awaitsTurn && bytes >= syncAt) {
      stepLater();
    }
  }

  /** A flush frees disk space only once it reaches the map. */
  void hurry() {
    hurried = true;
  }
}
