package io.starling.node.loop;

import io.netty.util.concurrent.EventExecutor;
import io.starling.storage.segment.StoreFullException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * The one thread of a node that syncs the journal and the metadata. Everybody who waits for a sync
 * while one is under way is served by the next: one sync covers them all, however many they are.
 *
 * <p>The queue is bounded by what waits elsewhere: writes and messages of replicas that have bounds
 * of their own.
 */
public final class DiskThread implements AutoCloseable {
  private static final long CLOSE_MILLIS_MAX = 10_000;

  /** In the place of a segment, for what is of none. */
  private static final int OF_THE_NODE = -1;

  /**
   * Someone who waits for a sync, and the loop in which to tell.
   *
   * @param segment whose record it is
   * @param log whether the journal is to be synced first
   */
  private record Waiting(
      EventExecutor loop, int segment, boolean log, Runnable put, Runnable then) {}

  /** What is synced, and what is done beside it; each call blocks. */
  public interface Disk {
    /** Syncs the journal. */
    void syncLog();

    /**
     * Syncs the metadata; the journal was synced before.
     *
     * @throws StoreFullException if the disk is full; nothing is lost, and it is called again
     */
    void syncMetadata();

    /** Does what is due from time to time, and quick. */
    void housekeeping();
  }

  private final Disk disk;
  private final long idleNanos;
  private final Consumer<RuntimeException> failed;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition work = lock.newCondition();
  private final Thread thread;
  private List<Waiting> forLog = new ArrayList<>();
  private List<Waiting> forMetadata = new ArrayList<>();
  private long logSyncedNanos = System.nanoTime();
  private boolean closing;
  private boolean woken;
  private long workingNanos;
  private long syncs;
  private final AtomicLong longestNanos = new AtomicLong();
  private final SlowSyncs slowSyncs = new SlowSyncs();
  private volatile boolean syncing;
  private volatile long syncingSinceNanos;

  /**
   * @param idleNanos the journal is synced after this time even if nobody waits
   * @param failed told once if the disk fails; the thread ends then, and nobody who waits is told
   *     that anything is durable
   */
  public DiskThread(Disk disk, long idleNanos, Consumer<RuntimeException> failed) {
    this.disk = disk;
    this.idleNanos = idleNanos;
    this.failed = failed;
    this.thread = new Thread(this::run, "starling-disk");
    thread.setDaemon(true);
  }

  /** Begins. */
  public void start() {
    thread.start();
  }

  /** Runs {@code then} in a loop when all that is in the journal now is on disk. */
  public void whenLogSynced(EventExecutor loop, Runnable then) {
    lock.lock();
    try {
      forLog.add(new Waiting(loop, OF_THE_NODE, /* log= */ true, () -> {}, then));
      work.signal();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Puts a record into the metadata, and runs {@code then} in a loop when it is on disk, and before
   * it all that is in the journal now.
   *
   * @param put runs in the disk thread, after the journal was synced: a record must never become
   *     durable before the writes that it speaks of
   */
  public void whenMetadataSynced(EventExecutor loop, Runnable put, Runnable then) {
    awaitMetadata(new Waiting(loop, OF_THE_NODE, /* log= */ true, put, then));
  }

  /** The same for a record of a segment. */
  public void whenRecordSynced(EventExecutor loop, int segment, Runnable put, Runnable then) {
    awaitMetadata(new Waiting(loop, segment, /* log= */ true, put, then));
  }

  /**
   * The same for a record of a segment that says no more of its copy than the one before it: unless
   * that one still waits, the journal is left alone, which is quicker.
   */
  public void whenAgreementSynced(EventExecutor loop, int segment, Runnable put, Runnable then) {
    awaitMetadata(new Waiting(loop, segment, /* log= */ false, put, then));
  }

  private void awaitMetadata(Waiting waiting) {
    lock.lock();
    try {
      forMetadata.add(waiting);
      work.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Has the housekeeping run now; any thread. */
  public void wake() {
    lock.lock();
    try {
      woken = true;
      work.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Time spent with the disk so far, in nanoseconds; read by any thread. */
  public long workingNanos() {
    lock.lock();
    try {
      return workingNanos;
    } finally {
      lock.unlock();
    }
  }

  /** How often it has made something durable; read by any thread. */
  public long syncCount() {
    lock.lock();
    try {
      return syncs;
    } finally {
      lock.unlock();
    }
  }

  private void run() {
    try {
      while (awaitWorkAndSync()) {
        keepHouse();
      }
    } catch (RuntimeException failure) {
      failed.accept(failure);
    } catch (Error error) {
      failed.accept(new IllegalStateException("fatal error in the disk thread", error));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void keepHouse() {
    try {
      watched(disk::housekeeping);
    } catch (StoreFullException full) {
      // It is due again after the next sync.
    }
  }

  /** Syncs once for all who wait. Answers whether to go on. */
  private boolean awaitWorkAndSync() throws InterruptedException {
    List<Waiting> log;
    List<Waiting> metadata;
    boolean goOn;
    lock.lock();
    try {
      long leftNanos = idleNanos - (System.nanoTime() - logSyncedNanos);
      while (isIdle() && !closing && leftNanos > 0) {
        leftNanos = work.awaitNanos(leftNanos);
      }
      woken = false;
      log = forLog;
      metadata = forMetadata;
      forLog = new ArrayList<>();
      forMetadata = new ArrayList<>();
      goOn = !closing;
    } finally {
      lock.unlock();
    }
    boolean due = System.nanoTime() - logSyncedNanos >= idleNanos;
    // A segment that changes hands is served by nobody meanwhile: it does not wait for the journal,
    // nor do others that are being filled make it wait.
    List<Waiting> alone = new ArrayList<>();
    List<Waiting> behindLog = new ArrayList<>();
    split(metadata, alone, behindLog);
    boolean hasRoom = syncMetadata(alone);
    if (due || !goOn || !log.isEmpty() || !behindLog.isEmpty()) {
      logSyncedNanos = System.nanoTime();
      timed(disk::syncLog);
      tell(log);
    }
    if (!hasRoom) {
      awaitRoom(metadata);
    } else if (!syncMetadata(behindLog)) {
      awaitRoom(behindLog);
    }
    return goOn;
  }

  /** The records of one segment stay in order. */
  private static void split(List<Waiting> all, List<Waiting> alone, List<Waiting> behindLog) {
    TreeSet<Integer> waitForLog = new TreeSet<>();
    for (Waiting each : all) {
      if (each.log()) {
        waitForLog.add(each.segment());
      }
      (waitForLog.contains(each.segment()) ? behindLog : alone).add(each);
    }
  }

  private boolean isIdle() {
    return forLog.isEmpty() && forMetadata.isEmpty() && !woken;
  }

  /** Whether there was room on the disk. */
  private boolean syncMetadata(List<Waiting> waiting) {
    if (waiting.isEmpty()) {
      return true;
    }
    try {
      waiting.forEach(each -> each.put().run());
      timed(disk::syncMetadata);
      tell(waiting);
      return true;
    } catch (StoreFullException full) {
      return false;
    }
  }

  /** Those who wait go on waiting, before all who have come since. */
  private void awaitRoom(List<Waiting> waiting) throws InterruptedException {
    lock.lock();
    try {
      forMetadata.addAll(0, waiting);
    } finally {
      lock.unlock();
    }
    TimeUnit.NANOSECONDS.sleep(idleNanos);
  }

  /** The longest sync that has ended since the last call, or is still running; any thread. */
  public long takeLongestSyncNanos() {
    long running = syncing ? System.nanoTime() - syncingSinceNanos : 0;
    return Math.max(running, longestNanos.getAndSet(0));
  }

  /** Whether syncs are slow for the moment; any thread. */
  boolean isBrieflySlow() {
    return slowSyncs.isBrieflySlow(System.nanoTime());
  }

  private void timed(Runnable sync) {
    long start = System.nanoTime();
    slowSyncs.begin(start);
    try {
      watched(sync);
    } finally {
      slowSyncs.end(System.nanoTime());
    }
    lock.lock();
    try {
      workingNanos += System.nanoTime() - start;
      syncs++;
    } finally {
      lock.unlock();
    }
  }

  private void watched(Runnable work) {
    long start = System.nanoTime();
    syncingSinceNanos = start;
    syncing = true;
    try {
      work.run();
    } finally {
      longestNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
      syncing = false;
    }
  }

  /** One task for each loop, however many wait there. */
  private static void tell(List<Waiting> waiting) {
    Map<EventExecutor, List<Runnable>> byLoop = new LinkedHashMap<>();
    for (Waiting each : waiting) {
      byLoop.computeIfAbsent(each.loop(), _ -> new ArrayList<>()).add(each.then());
    }
    byLoop.forEach((loop, all) -> loop.execute(() -> runAll(all)));
  }

  /** A bug that one of them runs into must not keep the others from hearing. */
  static void runAll(List<Runnable> all) {
    RuntimeException bug = null;
    for (Runnable each : all) {
      try {
        each.run();
      } catch (RuntimeException thrown) {
        bug = bug == null ? thrown : bug;
      }
    }
    if (bug != null) {
      throw bug;
    }
  }

  /** Syncs a last time and ends. */
  @Override
  public void close() {
    lock.lock();
    try {
      closing = true;
      work.signal();
    } finally {
      lock.unlock();
    }
    try {
      thread.join(CLOSE_MILLIS_MAX);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
