package io.starling.node.disk;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.starling.node.heap.HeapSize;
import io.starling.node.loop.DiskThread;
import io.starling.node.loop.LoopBuffers;
import io.starling.node.platform.PageCacheState;
import io.starling.node.shard.Shard.LoopPlace;
import io.starling.storage.buffer.BufferAllowance;
import io.starling.storage.buffer.WriteBehind;
import io.starling.storage.buffer.WriteBehind.Backlog;
import io.starling.storage.chronicle.DiskSpace;
import io.starling.storage.chronicle.StoreCatalogue;
import io.starling.storage.directory.Ballast;
import io.starling.storage.directory.FileErrors;
import io.starling.storage.journal.FileJournal;
import io.starling.storage.journal.JournalBuffer;
import io.starling.storage.journal.JournalSettings;
import io.starling.storage.journal.WriteAheadLog;
import io.starling.storage.segment.SegmentStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/** The {@link LoopBuffers} of each event loop, and the disk space that their stores may take. */
final class WriteBuffers implements DiskSpace {
  private static final long LOOP_WAIT_NANOS_MIN = TimeUnit.SECONDS.toNanos(10);
  private static final long MEMORY_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final DiskSettings settings;
  private final FileJournal journal;
  private final Ballast ballast;
  private final Map<Integer, WriteBehind> byLoop = new ConcurrentHashMap<>();
  private final Map<Integer, JournalBuffer> journals = new ConcurrentHashMap<>();
  private final Map<Integer, EventExecutor> loops = new ConcurrentHashMap<>();
  private final Set<Thread> usingReserve = ConcurrentHashMap.newKeySet();
  private final HeapSize memory = HeapSize.ofProcess();
  private final DirtyStores dirtyStores = DirtyStores.forMemory(memory.memoryBytes());
  private volatile int loopCount = 1;
  private volatile BufferAllowance allowance = BufferAllowance.NONE;
  private volatile boolean memoryScarce;
  private long allowanceDueNanos = System.nanoTime();
  private volatile long spareBytes;

  /** Of the journal, when the disk last had room for an ordinary file. */
  private volatile long positionWithRoom;

  WriteBuffers(DiskSettings settings, FileJournal journal, Ballast ballast) {
    this.settings = settings;
    this.journal = journal;
    this.ballast = ballast;
    measureSpace();
  }

  LoopBuffers attach(LoopPlace place, EventExecutor loop, DiskThread thread, long nowNanos) {
    loopCount = place.loopCount();
    JournalBuffer records = journal.newBuffer();
    WriteBehind buffer =
        new WriteBehind(
            new LoopDisk(loop, thread, records),
            WriteBehind.Limits.forOneOf(loopCount, memory.usableBytes()),
            nowNanos);
    loops.put(place.loop(), loop);
    byLoop.put(place.loop(), buffer);
    journals.put(place.loop(), records);
    return new LoopBuffers(buffer, records);
  }

  /** Where the changes of a segment are recorded, in its loop. */
  WriteAheadLog logOf(int segment) {
    JournalBuffer records = journals.get(segment % loopCount);
    return records == null ? journal : records;
  }

  private Optional<WriteBehind> of(int segment) {
    return Optional.ofNullable(byLoop.get(segment % loopCount));
  }

  /** Tools that run no event loop write to the map directly. */
  SegmentStore open(int segment, SegmentStore map) {
    return of(segment).map(buffer -> buffer.open(segment, map)).orElse(map);
  }

  void drop(int segment) {
    of(segment).ifPresent(buffer -> buffer.drop(segment));
    dirtyStores.drop(segment);
  }

  DirtyStores dirtyStores() {
    return dirtyStores;
  }

  /** In the disk thread, after {@link #measureSpace}. */
  void updateAllowance(long storedBytes) {
    if (System.nanoTime() - allowanceDueNanos >= 0) {
      allowanceDueNanos = System.nanoTime() + MEMORY_PERIOD_NANOS;
      long memoryBytes = memoryBytes();
      long journalBytes = journal.position() - journal.firstPosition();
      allowance = AllowanceRule.of(storedBytes, memoryBytes, spareBytes, journalBytes);
      memoryScarce = AllowanceRule.isMemoryScarce(storedBytes, memoryBytes);
    }
  }

  @Override
  public boolean isMemoryScarce() {
    return memoryScarce;
  }

  /** The memory that can cache the maps, or buffer their changes. */
  long memoryBytes() {
    return PageCacheState.usableBytes(memory.memoryBytes()) + bufferedBytes();
  }

  private long bufferedBytes() {
    return byLoop.values().stream().mapToLong(WriteBehind::bufferedBytes).sum();
  }

  /** A store is written whole when its buffer has reached twice the share. */
  PendingChanges pending() {
    long buffered = bufferedBytes();
    long applied = appliedPosition();
    return new PendingChanges(
        buffered, journal.position() - applied, (long) (buffered / (2 * AllowanceRule.SHARE_MAX)));
  }

  /** Reports damage only in entries that are not about to be replaced. */
  StoreCatalogue.DamageListener filter(StoreCatalogue.DamageListener listener) {
    return (segment, key) -> {
      if (of(segment).filter(buffer -> buffer.supersedes(segment, key)).isEmpty()) {
        listener.damaged(segment, key);
      }
    };
  }

  long appliedPosition() {
    return byLoop.values().stream()
        .mapToLong(WriteBehind::appliedPosition)
        .reduce(journal.position(), Math::min);
  }

  /**
   * Syncs the journal, writes as many buffers to their maps as the deadline allows, and frees all.
   * {@link #appliedPosition} tells how far that got. The last maps are left for the caller to sync.
   */
  void close(StoreCatalogue stores, long deadlineNanos) {
    Queue<Backlog> backlog = new ConcurrentLinkedQueue<>();
    IntConsumer stop =
        loop -> {
          bufferOf(loop).stop();
          Objects.requireNonNull(journals.get(loop)).flush();
          backlog.addAll(bufferOf(loop).backlog());
        };
    await(inEachLoop(stop), deadlineNanos);
    long _ = journal.sync();
    WriteBackPlan plan =
        new WriteBackPlan(
            List.copyOf(backlog), settings.checkpointBytes(), System.nanoTime(), deadlineNanos);
    await(flush(plan.next(System.nanoTime()), stores), deadlineNanos);
    // Earlier drains may have left dirty pages in any store.
    List<Integer> unsynced = List.copyOf(stores.stores().keySet());
    List<Backlog> batch = plan.next(System.nanoTime());
    while (!batch.isEmpty()) {
      List<Future<?>> drains = flush(batch, stores);
      unsynced.forEach(segment -> stores.find(segment).ifPresent(SegmentStore::sync));
      await(drains, deadlineNanos);
      unsynced = batch.stream().map(Backlog::segment).toList();
      batch = plan.next(System.nanoTime());
    }
    await(inEachLoop(loop -> bufferOf(loop).close()), deadlineNanos);
  }

  private WriteBehind bufferOf(int loop) {
    return Objects.requireNonNull(byLoop.get(loop));
  }

  private List<Future<?>> flush(List<Backlog> batch, StoreCatalogue stores) {
    return inEachLoop(loop -> {
      List<Integer> own = new ArrayList<>();
      for (Backlog each : batch) {
        if (each.segment() % loopCount == loop) {
          stores.find(each.segment()).ifPresent(map -> map.expectWrites(each.costBytes()));
          own.add(each.segment());
        }
      }
      bufferOf(loop).flush(own);
    });
  }

  private List<Future<?>> inEachLoop(IntConsumer task) {
    List<Future<?>> running = new ArrayList<>();
    loops.forEach((index, loop) -> {
      if (loop.inEventLoop()) {
        task.accept(index);
      } else {
        running.add(loop.submit(() -> task.accept(index)));
      }
    });
    return running;
  }

  private static void await(List<Future<?>> tasks, long deadlineNanos) {
    for (Future<?> task : tasks) {
      long nanos = Math.max(LOOP_WAIT_NANOS_MIN, deadlineNanos - System.nanoTime());
      if (!task.awaitUninterruptibly(nanos, TimeUnit.NANOSECONDS)) {
        throw new IllegalStateException("an event loop did not write its buffered changes in time");
      }
      if (!task.isSuccess()) {
        throw new IllegalStateException("could not write buffered changes", task.cause());
      }
    }
  }

  boolean lacksSpace() {
    return byLoop.values().stream().anyMatch(WriteBehind::lacksSpace);
  }

  /**
   * While the journal cannot be cut it may use the reserve, for the deletes that end this. It gets
   * short files however full the disk is, until it has grown by two ordinary ones.
   */
  boolean hasRoomForJournal(long bytes) {
    int fileLength = settings.journal().fileLength();
    return DiskSpace.of(settings.directory(), settings.reserveBytes() / (lacksSpace() ? 4 : 1))
            .hasRoomFor(bytes)
        || (bytes <= JournalSettings.shortLength(fileLength)
            && journal.position() - Math.max(journal.firstPosition(), positionWithRoom)
                < 2L * fileLength
            && ballast.makeRoomFor(bytes));
  }

  @Override
  public boolean hasRoomToShrink(long bytes) {
    return ballast.makeRoomFor(bytes);
  }

  @Override
  public boolean isShort() {
    return spareBytes < 0;
  }

  /** What earlier processes left in the journal is no growth on a full disk. */
  void replayed() {
    positionWithRoom = journal.position();
  }

  void measureSpace() {
    spareBytes = FileErrors.usableBytes(settings.directory()) - settings.reserveBytes();
    if (spareBytes >= settings.journal().fileLength()) {
      positionWithRoom = journal.position();
    }
  }

  /** The free space above the reserve, as last measured. */
  long spareBytes() {
    return spareBytes;
  }

  /** Accepted writes may take half of the reserve. */
  @Override
  public boolean hasRoomFor(long bytes) {
    long reserve =
        settings.reserveBytes() / (usingReserve.contains(Thread.currentThread()) ? 2 : 1);
    return DiskSpace.of(settings.directory(), reserve).hasRoomFor(bytes);
  }

  private final class LoopDisk implements WriteBehind.Disk {
    private final EventExecutor loop;
    private final DiskThread thread;
    private final JournalBuffer records;

    LoopDisk(EventExecutor loop, DiskThread thread, JournalBuffer records) {
      this.records = records;
      this.loop = loop;
      this.thread = thread;
    }

    @Override
    public long journalPosition() {
      records.flush();
      return journal.position();
    }

    @Override
    public long syncedPosition() {
      return journal.syncedPosition();
    }

    @Override
    public void sync(Runnable then) {
      thread.whenLogSynced(loop, then);
    }

    /** Unlike an executed task, a scheduled one lets the loop read its sockets first. */
    @Override
    public void later(Runnable task) {
      loop.schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public long spareBytes() {
      return spareBytes;
    }

    @Override
    public BufferAllowance allowance() {
      return allowance;
    }

    @Override
    public boolean isBehind() {
      return dirtyStores.isAtLimit();
    }

    @Override
    public long nanoTime() {
      return System.nanoTime();
    }

    @Override
    public void drained(WriteBehind.Drained store) {
      dirtyStores.add(store);
    }

    @Override
    public void usingReserve(Runnable write) {
      usingReserve.add(Thread.currentThread());
      try {
        write.run();
      } finally {
        usingReserve.remove(Thread.currentThread());
      }
    }
  }
}
