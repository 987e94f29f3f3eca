package io.starling.storage.buffer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.chronicle.StoreCatalogue;
import io.starling.storage.directory.PreviousStop;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.segment.HeapSegmentStore;
import io.starling.storage.segment.SegmentStore;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes stay buffered as long as the allowance says. Journal positions count records. */
final class DeferredDrainTest implements WriteBehind.Disk {
  private static final int SEGMENTS = 32;
  private static final int KEYS = 32_000;
  private static final int VALUE_BYTES = 200;
  private static final long DELAY_AT = 256 << 10;

  /** A null entry forgets its key, and a null key all keys. */
  private record Change(int segment, Key key, Entry entry) {}

  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Change> journal = new ArrayList<>();
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final List<SegmentStore> maps = new ArrayList<>();
  private final List<SegmentStore> stores = new ArrayList<>();
  private final long[] noted = new long[SEGMENTS];
  private final WriteBehind buffer =
      new WriteBehind(
          this, new WriteBehind.Limits(64 << 10, Long.MAX_VALUE, DELAY_AT, 3 * DELAY_AT), 0);
  private BufferAllowance allowance = new BufferAllowance(1.0 / 6, KEYS / 2);
  private boolean behind;
  private long synced;
  private long nanos;
  private long rewrittenBytes;
  private long waitedNanos;
  private long pageReadNanos;

  @AfterEach
  void close() {
    buffer.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void mapsAreRewrittenRarelyWithinTheMemoryAndTheJournalThatAreAllowed(boolean skewed) {
    IntSupplier keys = () -> (int) (KEYS * Math.pow(random.nextDouble(), skewed ? 12 : 1));
    load(KEYS);
    long stored = maps.stream().mapToLong(SegmentStore::usedBytes).sum();
    overwrite(keys, KEYS);

    rewrittenBytes = 0;
    for (int round = 0; round < 100; round++) {
      overwrite(keys, KEYS / 50);
      assertTrue(buffer.bufferedBytes() <= stored / 6);
      assertTrue(journal.size() - buffer.appliedPosition() <= KEYS * 2 / 3);
    }

    double times = rewrittenBytes / (2.0 * KEYS * VALUE_BYTES);
    assertTrue(times > 1 && times < 4.5, times + " times the values");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aReplayFromTheReportedPositionsRestoresEveryStore(long seed) {
    SplittableRandom chance = new SplittableRandom(seed);
    allowance = new BufferAllowance(0.5, 3_000);
    load(2_000);
    int replayedStores = 0;
    for (int step = 0; step < 30_000; step++) {
      int number = chance.nextInt(2_000);
      int choice = chance.nextInt(2_000);
      if (choice == 0) {
        apply(new Change(number % SEGMENTS, null, null));
      } else if (choice < 8) {
        replayedStores += checkReplay();
      } else if (choice < 30) {
        behind = chance.nextInt(3) == 0;
        synced = chance.nextBoolean() ? journal.size() : synced;
        buffer.tick(nanos += 1_000_000_000);
      } else if (choice < 200) {
        apply(new Change(number % SEGMENTS, Key.of("k" + number), null));
      } else {
        put(number, chance.nextInt(1 << chance.nextInt(14)));
      }
    }
    assertTrue(replayedStores > 1_000, "the maps lagged " + replayedStores + " times");
  }

  /** A round that is late takes all the time that it needs. */
  @ParameterizedTest
  @ValueSource(longs = {100_000, 500_000})
  void aLargeDrainLeavesMostTimeToRequestsAndEndsInTime(long nanosPerPage) {
    allowance = new BufferAllowance(100, 100);
    load(0);
    for (int number = 0; number < 16_000; number++) {
      put(number * SEGMENTS, 1_000);
    }
    synced = journal.size();
    nanos += 1_000_000_000;
    pageReadNanos = nanosPerPage;
    long began = waitedNanos;
    long busy = 0;
    for (int tick = 1; buffer.appliedPosition() < journal.size(); tick++) {
      long before = waitedNanos;
      buffer.tick(nanos += 10_000_000);
      while (!tasks.isEmpty()) {
        tasks.remove().run();
      }
      busy += waitedNanos - before;
      waitedNanos += 10_000_000;
      assertTrue(tick > 20 || busy < 30_000_000, busy + " ns in " + tick + " ticks");
      assertTrue(waitedNanos - began < 12_000_000_000L);
    }
  }

  @Test
  void aStepEndsEarlyWhenPagesAreSlowToCome() {
    allowance = BufferAllowance.NONE;
    load(0);
    for (int number = 0; number < 10 * SEGMENTS; number++) {
      put(number, VALUE_BYTES);
    }
    pageReadNanos = 100_000_000;
    synced = journal.size();
    buffer.tick(nanos += 1_000_000_000);
    assertEquals(1, maps.stream().filter(map -> map.usedBytes() > 0).count());
    settle();
    assertEquals(journal.size(), buffer.appliedPosition());
  }

  /** Returns the number of maps that lacked something. */
  private int checkReplay() {
    int lagging = 0;
    for (int segment = 0; segment < SEGMENTS; segment++) {
      Map<Key, Entry> restored = content(maps.get(segment));
      Map<Key, Entry> expected = content(stores.get(segment));
      lagging += restored.equals(expected) ? 0 : 1;
      int from = (int) Math.max(noted[segment], buffer.appliedPosition());
      for (Change change : journal.subList(from, journal.size())) {
        if (change.segment() != segment) {
          continue;
        }
        if (change.key() == null) {
          restored.clear();
        } else {
          restored.compute(change.key(), (key, old) -> change.entry());
        }
      }
      assertEquals(expected, restored);
    }
    return lagging;
  }

  @Test
  void buffersGiveWayWithoutDelayingWriters() {
    load(KEYS);
    overwrite(() -> random.nextInt(KEYS), KEYS);
    assertTrue(buffer.bufferedBytes() > 3 * DELAY_AT);

    allowance = BufferAllowance.NONE;
    behind = true;
    settle();
    assertFalse(buffer.isBacklogged());
    assertTrue(stores.getFirst().admit(1, 1));

    behind = false;
    settle();
    assertEquals(0, buffer.bufferedBytes());
    assertEquals(journal.size(), buffer.appliedPosition());
  }

  @Test
  void whileTheDiskIsBehindNoMapIsTouchedAndWritersWait() {
    load(KEYS);
    behind = true;
    rewrittenBytes = 0;
    overwrite(() -> random.nextInt(KEYS), KEYS / 4);
    assertEquals(0, rewrittenBytes);
    assertTrue(buffer.isBacklogged());

    behind = false;
    settle();
    settle();
    assertFalse(buffer.isBacklogged());
  }

  @Test
  void anIdleLoopWithBufferedChangesHasNoWork() {
    load(KEYS);
    overwrite(() -> random.nextInt(KEYS), 100);
    settle();

    assertTrue(buffer.bufferedBytes() > 0);
    assertFalse(buffer.hasWork());
  }

  @Test
  void deletesThatFreeMuchOfAMapDoNotWait() {
    load(KEYS);
    for (int number = 0; number < KEYS / 2; number += SEGMENTS) {
      apply(new Change(0, Key.of("k" + number), null));
    }
    settle();

    assertEquals(KEYS / SEGMENTS / 2, maps.getFirst().entryCount());
  }

  @Test
  void whatStaysBufferedFitsIntoItsFile(@TempDir Path directory) {
    allowance = new BufferAllowance(100, Long.MAX_VALUE);
    try (StoreCatalogue files =
        StoreCatalogue.open(directory, PreviousStop.NONE, bytes -> true, (segment, key) -> {})) {
      SegmentStore map = files.create(0);
      stores.add(buffer.open(0, map));
      int deferred = 0;
      for (int round = 0; round < 200; round++) {
        for (int i = 0; i < 200; i++) {
          put((200 * round + i) * SEGMENTS, VALUE_BYTES);
        }
        settle();
        files.maintenance(segment -> true).step(nanos);
        long entries = stores.getFirst().entryCount() - map.entryCount();
        long bytes = stores.getFirst().usedBytes() - map.usedBytes();
        assertTrue(entries == 0 || map.fits(entries, bytes, 0));
        deferred += entries > 0 ? 1 : 0;
      }
      assertTrue(deferred > 130, deferred + " rounds left changes");
    }
  }

  @Test
  void deletingALargeValueMakesNoRoomForSmallOnes(@TempDir Path directory) {
    allowance = new BufferAllowance(100, Long.MAX_VALUE);
    try (StoreCatalogue files =
        StoreCatalogue.open(directory, PreviousStop.NONE, bytes -> true, (segment, key) -> {})) {
      SegmentStore map = files.create(0);
      stores.add(buffer.open(0, map));
      put(0, 1 << 20);
      settle();
      assertEquals(1, map.entryCount());

      put(0, 1);
      for (int number = 1; number <= 20; number++) {
        put(number * SEGMENTS, 10_000);
      }
      settle();
      assertEquals(21, map.entryCount());
    }
  }

  private void load(int keys) {
    for (int segment = 0; segment < SEGMENTS; segment++) {
      maps.add(new HeapSegmentStore());
      stores.add(buffer.open(segment, maps.getLast()));
    }
    for (int number = 0; number < keys; number++) {
      put(number, VALUE_BYTES);
    }
    settle();
  }

  private void overwrite(IntSupplier keys, int count) {
    for (int i = 1; i <= count; i++) {
      put(keys.getAsInt(), VALUE_BYTES);
      if (i % 80 == 0) {
        settle();
      }
    }
  }

  private void put(int number, int length) {
    Version version = new Version(1, journal.size() + 1L);
    Entry entry = Entry.of(version, EntryHeader.NEVER, 0, new byte[length]);
    apply(new Change(number % SEGMENTS, Key.of("k" + number), entry));
  }

  private void apply(Change change) {
    journal.add(change);
    SegmentStore store = stores.get(change.segment());
    if (change.key() == null) {
      store.clear();
    } else if (change.entry() == null) {
      store.remove(change.key());
    } else {
      store.put(change.key(), change.entry());
    }
  }

  private void settle() {
    synced = journal.size();
    buffer.tick(nanos += 1_000_000_000);
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
    buffer.tick(nanos);
  }

  private static Map<Key, Entry> content(SegmentStore store) {
    Map<Key, Entry> found = new TreeMap<>();
    for (int slice = 0; slice < store.sliceCount(); slice++) {
      store.scan(
          slice, (key, header, value) -> found.put(key, new Entry(header, value.get())) == null);
    }
    return found;
  }

  @Override
  public long journalPosition() {
    return journal.size();
  }

  @Override
  public long syncedPosition() {
    return synced;
  }

  @Override
  public void sync(Runnable then) {
    tasks.add(then);
  }

  @Override
  public void later(Runnable task) {
    tasks.add(task);
  }

  @Override
  public long nanoTime() {
    return waitedNanos += pageReadNanos;
  }

  @Override
  public long spareBytes() {
    return Long.MAX_VALUE;
  }

  @Override
  public void usingReserve(Runnable write) {
    write.run();
  }

  @Override
  public BufferAllowance allowance() {
    return allowance;
  }

  @Override
  public boolean isBehind() {
    return behind;
  }

  @Override
  public void drained(WriteBehind.Drained store) {
    assertTrue(store.position() <= synced);
    noted[store.segment()] = store.position();
    rewrittenBytes += store.storedBytes();
  }
}
