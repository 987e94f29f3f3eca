package io.starling.node.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.loop.StoreThread;
import io.starling.storage.buffer.WriteBehind.Drained;
import io.starling.storage.chronicle.StoreCatalogue;
import io.starling.storage.directory.PreviousStop;
import io.starling.storage.journal.Checkpoint;
import io.starling.storage.journal.FileJournal;
import io.starling.storage.journal.JournalSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When stores are made durable, so that the journal can be cut. */
@Timeout(value = 30, unit = TimeUnit.SECONDS)
final class CheckpointsTest {
  private static final int GROWTH_MAX = 4_000;
  private static final int RECORD_MAX = 100;
  private static final long DIRTY_BYTES_MAX = 1 << 20;
  private static final long ROOMY = Long.MAX_VALUE;
  private static final Duration A_WHILE = Duration.ofMillis(500);

  /** By the clock alone the last of four stores has its turn after 22 seconds. */
  private static final Duration SOON = Duration.ofSeconds(15);

  @TempDir private Path directory;
  private volatile long dirtyOnMachine = Long.MAX_VALUE;

  private final StoreThread thread =
      new StoreThread(
          "stores",
          failure -> {
            throw failure;
          });

  @AfterEach
  void end() {
    thread.close();
  }

  /** Members of a segment journal the same: at the same length they would all begin at once. */
  @Test
  void eachNodeBeginsAtAnotherLengthOfTheSameJournal() throws InterruptedException {
    TreeSet<Long> lengths = new TreeSet<>();
    for (int node = 0; node < 5; node++) {
      lengths.add(grownUntilTheStoresAreSynced(node));
    }
    assertTrue(lengths.first() >= GROWTH_MAX / 2, lengths::toString);
    assertTrue(lengths.last() <= GROWTH_MAX + RECORD_MAX, lengths::toString);
    assertTrue(lengths.size() >= 4, lengths::toString);
  }

  @Test
  void theLastStoreWaitsUntilTheJournalHasGrown() throws InterruptedException {
    try (Disk disk = new Disk(0, 4)) {
      disk.writeUntilBegun();
      assertFalse(disk.isCutWithin(A_WHILE, ROOMY));

      long grown = disk.checkpoints.grownBytes();
      while (disk.checkpoints.grownBytes() < grown + GROWTH_MAX / 4) {
        disk.write();
      }
      assertTrue(disk.isCutWithin(SOON, ROOMY));
    }
  }

  @Test
  void nothingWaitsOnADiskThatHasBecomeShort() throws InterruptedException {
    try (Disk disk = new Disk(0, 4)) {
      disk.writeUntilBegun();
      assertTrue(disk.isCutWithin(SOON, RECORD_MAX));
    }
  }

  /** A node that is killed again and again would never get rid of it otherwise. */
  @Test
  void nothingWaitsWithTheJournalOfAnEarlierProcess() throws InterruptedException {
    try (Disk earlier = new Disk(0, 0)) {
      earlier.write();
    }
    try (Disk disk = new Disk(0, 4)) {
      disk.writeUntilBegun();
      assertTrue(disk.isCutWithin(SOON, ROOMY));
    }
  }

  @Test
  void anOldFileIsCutHoweverShortTheJournalIsAndThenTheNodeRests() throws InterruptedException {
    try (Disk disk = new Disk(0, 1, new Checkpoints.Limits(sinceLast -> ROOMY, Duration.ZERO))) {
      disk.write();
      assertFalse(disk.isCutWithin(A_WHILE, ROOMY), "there is no file to give up");

      disk.fillAFile();
      assertTrue(disk.isCutWithin(SOON, ROOMY));
      assertFalse(disk.journal.hasFileBefore(Long.MAX_VALUE));
      assertFalse(disk.isCutWithin(A_WHILE, ROOMY));
    }
  }

  @Test
  void aFileThatBufferedChangesNeedStartsNoCheckpoint() throws InterruptedException {
    try (Disk disk = new Disk(0, 1, new Checkpoints.Limits(sinceLast -> ROOMY, Duration.ZERO))) {
      disk.applied = 0;
      disk.fillAFile();
      assertFalse(disk.isCutWithin(A_WHILE, ROOMY));
    }
  }

  @Test
  void manyDirtyPagesHoldDrainsUntilAnUnpacedCheckpointHasSyncedThem() throws InterruptedException {
    try (Disk disk = new Disk(0, 4)) {
      disk.applied = 0;
      disk.dirty.add(new Drained(1, 40, DIRTY_BYTES_MAX, DIRTY_BYTES_MAX / 4));
      disk.dirty.add(new Drained(1, 50, DIRTY_BYTES_MAX, DIRTY_BYTES_MAX / 4));
      assertFalse(disk.isCutWithin(A_WHILE, ROOMY), "a store is written at most once");

      disk.dirty.add(new Drained(2, 60, DIRTY_BYTES_MAX, DIRTY_BYTES_MAX));
      dirtyOnMachine = 0;
      assertFalse(disk.dirty.isPressing(), "the kernel has written them");
      dirtyOnMachine = Long.MAX_VALUE;
      assertTrue(disk.dirty.isAtLimit());
      assertTrue(disk.isCutWithin(SOON, ROOMY));
      assertFalse(disk.dirty.isAtLimit());
      assertEquals(Map.of(1, 50L, 2, 60L), disk.noted);
    }
  }

  /** Its sync does nothing, and its successor may need all of the journal. */
  @Test
  void nothingIsNotedOfAStoreThatIsDroppedDuringACheckpoint() throws InterruptedException {
    try (Disk disk = new Disk(0, 4)) {
      disk.applied = 0;
      disk.dirty.add(new Drained(1, 40, DIRTY_BYTES_MAX, DIRTY_BYTES_MAX));
      disk.checkpoints.goOn(ROOMY, () -> {});
      disk.dirty.drop(1);
      disk.dirty.add(new Drained(1, 90, 1, 1));

      assertTrue(disk.isCutWithin(SOON, ROOMY));
      assertEquals(Map.of(), disk.noted);
    }
  }

  @Test
  void aYoungFileStartsNoCheckpoint() throws InterruptedException {
    Checkpoints.Limits limits = new Checkpoints.Limits(sinceLast -> ROOMY, Duration.ofHours(1));
    try (Disk disk = new Disk(0, 1, limits)) {
      disk.fillAFile();
      assertFalse(disk.isCutWithin(A_WHILE, ROOMY));
    }
  }

  @Test
  void onlyFastWritesLetTheJournalGrowWithTheData() {
    DiskSettings settings = DiskSettings.of(directory, false, 0);
    assertEquals(96L << 20, settings.checkpointBytesFor(0, 500 << 20, Duration.ZERO));
    assertEquals(288L << 20, settings.checkpointBytesFor(0, 1L << 40, Duration.ZERO));
    assertEquals(96L << 20, settings.checkpointBytesFor(0, 1L << 40, Duration.ofSeconds(30)));
    assertEquals(2L << 30, settings.checkpointBytesFor(4L << 30, 1L << 40, Duration.ofSeconds(29)));
    assertEquals(
        192L << 20, settings.checkpointBytesFor(4L << 30, 1L << 40, Duration.ofSeconds(30)));
  }

  private long grownUntilTheStoresAreSynced(int node) throws InterruptedException {
    try (Disk disk = new Disk(node, 1)) {
      disk.writeUntilBegun();
      long grown = disk.checkpoints.grownBytes();
      assertTrue(disk.isCutWithin(SOON, ROOMY));
      assertEquals(0, disk.checkpoints.grownBytes());
      return grown;
    }
  }

  /** The journal and the stores of a node. */
  private final class Disk implements AutoCloseable {
    private final CountDownLatch begun = new CountDownLatch(1);
    private final FileJournal journal;
    private final StoreCatalogue stores;
    private final Checkpoints checkpoints;
    private final DirtyStores dirty = new DirtyStores(DIRTY_BYTES_MAX, () -> dirtyOnMachine);
    private final Map<Integer, Long> noted = new TreeMap<>();
    private volatile long applied = Long.MAX_VALUE;

    Disk(int node, int segments) {
      this(node, segments, new Checkpoints.Limits(sinceLast -> GROWTH_MAX, Duration.ofHours(1)));
    }

    Disk(int node, int segments, Checkpoints.Limits limits) {
      Path own = directory.resolve("node" + node);
      journal =
          FileJournal.open(own.resolve("journal"), new JournalSettings(1 << 20), bytes -> true);
      stores =
          StoreCatalogue.open(
              own.resolve("segments"), PreviousStop.CLEAN, bytes -> true, (segment, key) -> {});
      var _ = journal.replay((position, record) -> {});
      for (int segment = 0; segment < segments; segment++) {
        stores.create(segment).sync();
      }
      checkpoints =
          new Checkpoints(
              journal,
              new Checkpoints.Stores(
                  new Checkpoint(
                      journal,
                      stores,
                      begun::countDown,
                      () -> Math.min(applied, journal.position())),
                  dirty,
                  noted::put),
              thread,
              new SplittableRandom(node),
              limits);
    }

    void write() {
      long position = journal.appendReset(0);
      assertTrue(journal.sync() >= position);
    }

    void fillAFile() {
      while (!journal.hasFileBefore(Long.MAX_VALUE)) {
        long _ = journal.appendReset(0);
      }
    }

    void writeUntilBegun() throws InterruptedException {
      while (begun.getCount() > 0) {
        write();
        checkpoints.goOn(ROOMY, () -> {});
        awaitThread();
      }
    }

    boolean isCutWithin(Duration time, long lengthMax) throws InterruptedException {
      long deadline = System.nanoTime() + time.toNanos();
      CountDownLatch cut = new CountDownLatch(1);
      while (cut.getCount() > 0 && System.nanoTime() - deadline < 0) {
        awaitThread();
        checkpoints.goOn(lengthMax, cut::countDown);
      }
      return cut.getCount() == 0;
    }

    @Override
    public void close() {
      stores.close();
      journal.close();
    }
  }

  /** What the thread was given before is done then. */
  private void awaitThread() throws InterruptedException {
    CountDownLatch done = new CountDownLatch(1);
    thread.execute(done::countDown);
    done.await();
  }
}
