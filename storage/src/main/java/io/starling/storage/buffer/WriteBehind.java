package io.starling.storage.buffer;

import io.starling.storage.entry.Key;
import io.starling.storage.record.Lookup;
import io.starling.storage.record.WriteScratch;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreUnavailableException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Writes the changes of one loop's stores to their maps, in rounds.
 *
 * <pre>
 * idle     -> sealed:   {@link DrainRule} has chosen stores; if much is buffered, a sync is requested
 * sealed   -> draining: the journal is synced up to where it ended at the seal
 * draining -> idle:     all sealed changes were written, a bounded step per turn of the loop
 * </pre>
 *
 * A map therefore holds only changes that a replay repeats, whichever of its pages reach the disk.
 */
public final class WriteBehind {
  private static final long SEAL_AFTER_NANOS = 500_000_000;
  static final long STEP_BYTES = 512 << 10;

  /** Most changes of a clean map cause a page fault, so steps are short while they may be. */
  private static final long SHORT_STEP_BYTES = 32 << 10;

  /** Ends a step early if its pages have to be read from the disk. */
  private static final long STEP_NANOS_MAX = 20_000_000;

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

    /** What memory and disk space allow now. */
    default BufferAllowance allowance() {
      return BufferAllowance.NONE;
    }

    /** Whether so many pages of maps await the disk that no further store should be drained. */
    default boolean isBehind() {
      return false;
    }

    /** The monotonic time, which passes while the loop waits for a page. */
    default long nanoTime() {
      return 0;
    }

    /** Hears that the changes of a store have reached its map. */
    default void drained(Drained store) {}
  }

  /**
   * @param position of the journal, before which the map lacks no change
   * @param touchedBytes an estimate of the pages that were dirtied, if the map is that large
   * @param storedBytes the size of the map
   */
  public record Drained(int segment, long position, long touchedBytes, long storedBytes) {}

  /**
   * The buffered changes of one store.
   *
   * @param position of the journal, before the oldest of them
   * @param costBytes an estimate of what the disk has to write if they are drained
   */
  public record Backlog(int segment, long position, long costBytes) {}

  /**
   * Bounds in bytes. Those of buffered changes apply to what exceeds the {@link BufferAllowance}.
   *
   * @param syncAt of buffered changes, at which a sync is requested
   * @param journalSyncAt of journal growth with the same effect: rewrites take no buffer space, but
   *     keep the journal from being cut
   * @param delayAt of buffered changes, at which writers should wait
   * @param refuseAt of buffered changes, at which writes are refused
   */
  public record Limits(long syncAt, long journalSyncAt, long delayAt, long refuseAt) {
    /** One loop's share; the heap stands for the memory that the node was given. */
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
  private final Drain.Scratch forDrains = new Drain.Scratch();
  private final DrainPace pace = new DrainPace();
  private final WriteScratch scratch = new WriteScratch();
  private final PageCache pages = new PageCache();
  private final Lookup lookup = new Lookup();
  private final RecordCopy probe = new RecordCopy();
  private BufferAllowance allowance = BufferAllowance.NONE;

  /** The bytes that may stay buffered. */
  private long budget;

  /** The budget; or more after it has fallen, since writers need not wait for that. */
  private long tolerated;

  /** The buffered bytes beyond those that are tolerated; negative if there is room. */
  private long excess;

  private long sealedBytes;
  private long sealedPosition = NO_ROUND;

  /** Of the journal, at a recent moment between writes. */
  private long recentPosition;

  /** Of the journal, when the stores of the last completed round were chosen. */
  private long roundPosition;

  private long sealedAtNanos;
  private long nowNanos;
  private boolean changed;
  private boolean hurried;
  private boolean stuck;
  private boolean stopped;
  private boolean awaitsSync;
  private boolean awaitsTurn;
  private volatile long appliedPosition;
  private volatile long publishedBytes;
  private volatile boolean lacksSpace;

  public WriteBehind(Disk disk, Limits limits, long nowNanos) {
    this.disk = disk;
    this.syncAt = limits.syncAt();
    this.journalSyncAt = limits.journalSyncAt();
    this.delayAt = limits.delayAt();
    this.refuseAt = limits.refuseAt();
    this.nowNanos = nowNanos;
    this.sealedAtNanos = nowNanos;
    this.recentPosition = disk.journalPosition();
    this.roundPosition = recentPosition;
    this.appliedPosition = recentPosition;
  }

  /** The buffered view of a segment's map. Each change must be journalled before it is made. */
  public SegmentStore open(int segment, SegmentStore map) {
    return stores.computeIfAbsent(segment, _ -> new BufferedStore(segment, map, this));
  }

  /** Discards the changes of a segment whose map is being deleted. */
  public void drop(int segment) {
    BufferedStore store = stores.remove(segment);
    if (store != null) {
      draining.remove(store);
      store.discard();
      changed = true;
    }
  }

  /** Whether the map's entry of a key is about to be replaced, so that damage to it is harmless. */
  public boolean supersedes(int segment, Key key) {
    BufferedStore store = stores.get(segment);
    return store != null && store.hides(key);
  }

  /** Whether writers should wait for the disk. Waiting does not help a map that cannot grow. */
  public boolean isBacklogged() {
    return excess >= delayAt && !stuck;
  }

  /**
   * Whether bulk writers should wait for the next round, so that others need not. Every round
   * starts with room for them.
   */
  public boolean isRoundFull() {
    return excess - sealedBytes >= Math.max(syncAt, delayAt / BULK_DIVISOR) && !stuck;
  }

  /** The journal position up to which every change is in its map. For any thread. */
  public long appliedPosition() {
    return appliedPosition;
  }

  /** The memory that changes took at the last tick. For any thread. */
  public long bufferedBytes() {
    return publishedBytes;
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
    if (stopped) {
      return;
    }
    nowNanos = nanos;
    recentPosition = disk.journalPosition();
    tolerate();
    if (bytes() == 0 && !hasWork()) {
      appliedPosition = recentPosition;
      roundPosition = recentPosition;
    } else {
      step();
    }
    publishedBytes = bytes();
  }

  private long bytes() {
    return tolerated + excess;
  }

  private void tolerate() {
    long bytes = bytes();
    tolerated = Math.max(budget, Math.min(tolerated, bytes));
    excess = bytes - tolerated;
  }

  /** Whether {@link #tick} should be called soon. Otherwise about once a second is enough. */
  public boolean hasWork() {
    return changed || sealedPosition != NO_ROUND;
  }

  /** Refuses further writes and takes no more steps, ahead of {@link #flush} or {@link #close}. */
  public void stop() {
    stopped = true;
  }

  /** The stores that have buffered changes. */
  public List<Backlog> backlog() {
    return stores.values().stream()
        .filter(store -> !store.isClean())
        .map(store -> new Backlog(store.segment(), store.unappliedPosition(), store.drainCost()))
        .toList();
  }

  /**
   * Writes all changes of some stores at once, as far as they fit. Call it after {@link #stop} and
   * the journal's last sync.
   */
  public void flush(List<Integer> segments) {
    recentPosition = disk.journalPosition();
    sealedPosition = recentPosition;
    for (int segment : segments) {
      BufferedStore store = Objects.requireNonNull(stores.get(segment));
      drainWhole(store);
      seal(List.of(store));
      drainWhole(store);
    }
    endRound();
  }

  private void drainWhole(BufferedStore store) {
    while (store.isDraining()) {
      long _ = store.drain(forDrains);
    }
    draining.remove(store);
  }

  /** Stops, and frees the memory of all changes. Only the journal has them afterwards. */
  public void close() {
    stop();
    draining.clear();
    stores.values().forEach(BufferedStore::discard);
  }

  private void step() {
    if (stopped || (sealedPosition == NO_ROUND && !beginRound())) {
      return;
    }
    if (disk.syncedPosition() >= sealedPosition) {
      if (pacedStep()) {
        stepLater();
      }
    } else if (!awaitsSync && isUrgent()) {
      awaitsSync = true;
      disk.sync(() -> {
        awaitsSync = false;
        step();
      });
    }
  }

  private boolean isUrgent() {
    return hurried
        || (!stuck
            && (bytes() - budget >= syncAt
                || disk.journalPosition() - roundPosition >= journalSyncAt));
  }

  /** Returns whether there are sealed changes now. */
  private boolean beginRound() {
    if (!isUrgent() && nowNanos - sealedAtNanos < SEAL_AFTER_NANOS) {
      return false;
    }
    recentPosition = disk.journalPosition();
    BufferAllowance current = disk.allowance();
    if (!changed && recentPosition == roundPosition && current.equals(allowance)) {
      return false;
    }
    allowance = current;
    long stored = stores.values().stream().mapToLong(BufferedStore::usedBytes).sum();
    budget = (long) (allowance.share() * (double) stored);
    tolerate();
    seal(DrainRule.choose(stores.values(), allowance, budget, recentPosition));
    if (draining.isEmpty()) {
      endRound();
    }
    return sealedPosition != NO_ROUND;
  }

  private void seal(List<BufferedStore> chosen) {
    sealedPosition = recentPosition;
    sealedAtNanos = nowNanos;
    changed = false;
    for (BufferedStore store : chosen) {
      long bytes = store.bufferedBytes();
      if (store.seal(sealedPosition, /* makesRoom= */ allowance.share() > 0)) {
        sealedBytes += bytes;
        draining.add(store);
      }
    }
    pace.beginRound(allowance.share() > 0 ? sealedBytes : 0, disk.nanoTime());
  }

  /** Returns false if the rest has to wait for the disk, or for its share of the time. */
  private boolean pacedStep() {
    long beganNanos = disk.nanoTime();
    double fullness = hurried || isRoundFull() ? 1 : 2.0 * (double) excess / (double) delayAt;
    double share = pace.share(fullness, beganNanos);
    if (share < 1 && !pace.allowsStep(share, beganNanos)) {
      return false;
    }
    boolean more = drainStep(share < 1 || isRelaxed() ? SHORT_STEP_BYTES : STEP_BYTES, beganNanos);
    pace.spent(disk.nanoTime() - beganNanos);
    return more;
  }

  private boolean drainStep(long bytes, long beganNanos) {
    long left = bytes;
    long endNanos = beganNanos + STEP_NANOS_MAX;
    while (left > 0 && !draining.isEmpty()) {
      if (!draining.element().hasBegunDraining() && disk.isBehind()) {
        return false;
      }
      left -= drainGroup();
      if (disk.nanoTime() - endNanos >= 0) {
        break;
      }
    }
    if (draining.isEmpty()) {
      endRound();
    }
    return true;
  }

  private long drainGroup() {
    long work = draining.element().drain(forDrains);
    if (!draining.element().isDraining()) {
      draining.remove();
    }
    return work;
  }

  private void endRound() {
    long applied = sealedPosition;
    boolean refused = false;
    stuck = false;
    for (BufferedStore store : stores.values()) {
      refused |= store.lacksSpace();
      stuck |= store.isStuck();
      applied = Math.min(applied, store.unappliedPosition());
    }
    lacksSpace = refused;
    changed |= stuck;
    appliedPosition = applied;
    roundPosition = sealedPosition;
    sealedPosition = NO_ROUND;
    hurried = false;
  }

  private void stepLater() {
    if (!awaitsTurn && !stopped) {
      awaitsTurn = true;
      disk.later(() -> {
        awaitsTurn = false;
        step();
      });
    }
  }

  Disk disk() {
    return disk;
  }

  /** Whether changes wait by choice, and not because the disk or the loop lags. */
  boolean isRelaxed() {
    return allowance.share() > 0 && excess < syncAt;
  }

  boolean isStopped() {
    return stopped;
  }

  void requireRoom() {
    if (stopped) {
      throw new StoreUnavailableException("the node is stopping");
    }
    if (excess >= refuseAt) {
      throw new StoreUnavailableException("too many writes are waiting for the disk");
    }
  }

  /** A position of the journal before the record of the change that is being made. */
  long recentPosition() {
    return recentPosition;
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

  /** For the searches of all buffers. */
  RecordCopy probe() {
    return probe;
  }

  /** Open changes take more memory, or less. */
  void buffered(long moreBytes) {
    excess += moreBytes;
    changed = true;
    if (excess >= syncAt && !awaitsSync && !awaitsTurn) {
      stepLater();
    }
  }

  /** Sealed changes have left their buffer. */
  void released(long bytes) {
    excess -= bytes;
    sealedBytes -= bytes;
  }

  /** A flush frees disk space only once it reaches the map. */
  void hurry() {
    hurried = true;
  }
}
