package io.starling.storage.buffer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.segment.HeapSegmentStore;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreFullException;
import io.starling.storage.segment.StoreUnavailableException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteBehindTest implements WriteBehind.Disk {
  private static final Key KEY = Key.of("k");

  private final Map<Key, Entry> model = new TreeMap<>();
  private final HeapSegmentStore map = new HeapSegmentStore();
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final WriteBehind buffer =
      new WriteBehind(this, new WriteBehind.Limits(1 << 20, Long.MAX_VALUE, 2 << 20, 4 << 20), 0);
  private final SegmentStore store = buffer.open(0, new CheckedMap());
  private long position;
  private long synced;
  private long nanos;
  private int mapWrites;
  private int syncRequests;
  private boolean full;
  private boolean alwaysResizes;
  private int stepsBehind;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void readsLikeAPlainMapWhateverIsBuffered(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    for (int step = 0; step < 20_000; step++) {
      Key key = Key.of("k" + random.nextInt(300));
      switch (random.nextInt(200)) {
        case 0 -> {
          position++;
          store.clear();
          model.clear();
        }
        case 1, 2 -> synced = position;
        case 3, 4, 5 -> tick();
        case 6 -> full = !full;
        case 7, 8 -> {
          assertEquals(model, content(store));
          assertEquals(model, contentOfImages());
        }
        case 9, 10, 11, 12, 13, 14, 15, 16 -> {
          position++;
          store.remove(key);
          model.remove(key);
        }
        default -> put(key, random.nextInt(1 << random.nextInt(17)));
      }
      Key other = Key.of("k" + random.nextInt(300));
      assertEquals(model.get(other), store.get(other));
      assertEquals(model.size(), store.entryCount());
    }
    long bytes = store.usedBytes();
    full = false;
    synced = position;
    buffer.flush(List.of(0));
    assertEquals(List.of(), buffer.backlog());
    assertEquals(model, content(map));
    assertEquals(map.usedBytes(), bytes);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void hotPagesFollowEveryChangeOfTheirOwnStore(boolean writesThrough) {
    SplittableRandom random = new SplittableRandom(1);
    List<SegmentStore> stores =
        List.of(buffer.open(1, new HeapSegmentStore()), buffer.open(2, new HeapSegmentStore()));
    stores.forEach(each -> each.writeThrough(writesThrough));
    for (int step = 0; step < 20_000; step++) {
      SegmentStore changed = stores.get(random.nextInt(2));
      Key key = StoredKeys.page(1, random.nextInt(100));
      Version version = new Version(1, ++position);
      switch (random.nextInt(100)) {
        case 0 -> changed.clear();
        case 1 -> syncAndDrain();
        case 2, 3, 4, 5 -> changed.remove(key);
        case 6, 7, 8, 9 -> changed.put(key, Entry.tombstone(version, 0));
        default -> changed.put(key, page(version));
      }
      for (SegmentStore each : stores) {
        Entry held = each.get(key);
        assertArrayEquals(
            held == null || held.isTombstone() ? null : held.value(), each.hotPage(key));
      }
    }
  }

  @Test
  void aHotPageIsCopiedOnceUntilItIsDisplaced() {
    Entry page = page(new Version(1, ++position));
    Key first = StoredKeys.page(1, 0);
    store.put(first, page);
    byte[] kept = store.hotPage(first);

    assertSame(kept, store.hotPage(first));
    for (int number = 1; number < 8 * PageCache.SLOTS; number++) {
      store.put(StoredKeys.page(1, number), page(new Version(1, number)));
      assertArrayEquals(
          page(new Version(1, number)).value(), store.hotPage(StoredKeys.page(1, number)));
    }
    assertNotSame(kept, store.hotPage(first));
    assertArrayEquals(kept, store.hotPage(first));
  }

  private static Entry page(Version version) {
    return Entry.of(
        version, EntryHeader.NEVER, ValueType.PAGE.flags(), Key.of("of " + version).bytes());
  }

  @Test
  void aHotKeyIsWrittenOncePerSync() {
    for (int length = 1; length <= 1000; length++) {
      put(KEY, length);
    }
    tick();
    assertEquals(0, buffer.appliedPosition());
    syncAndDrain();
    assertEquals(1, mapWrites);
    assertEquals(position, buffer.appliedPosition());
  }

  @Test
  void aSlowDiskDelaysWritersAndThenRefusesThem() {
    put(KEY, 1 << 20);
    tasks.remove().run();
    assertEquals(1, syncRequests);
    assertFalse(buffer.isBacklogged());
    put(Key.of("b"), 1 << 20);
    assertTrue(buffer.isBacklogged());
    assertTrue(store.admit(1, 1));
    put(Key.of("c"), 2 << 20);
    assertThrows(StoreUnavailableException.class, () -> store.admit(1, 1));
    syncAndDrain();
    assertFalse(buffer.isBacklogged());
  }

  @Test
  void bulkWritersWaitBeforeOthersAndOnlyUntilTheNextRound() {
    assertFalse(buffer.isRoundFull());
    put(KEY, 1 << 20);
    assertTrue(buffer.isRoundFull());
    assertFalse(buffer.isBacklogged());

    buffer.tick(0);
    assertFalse(buffer.isRoundFull());
  }

  @Test
  void whatTheMapRefusesKeepsItsJournalUntilItIsDeleted() {
    put(KEY, 10);
    full = true;
    syncAndDrain();
    assertEquals(model, content(store));
    assertEquals(0, buffer.appliedPosition());
    assertThrows(StoreFullException.class, () -> store.admit(1, 1));
    assertTrue(buffer.lacksSpace());
    assertTrue(store.admit(-10, 0));
    put(KEY, 0);
    syncAndDrain();
    assertEquals(position, buffer.appliedPosition());
  }

  @Test
  void aStepEndsAfterAFewResizes() {
    alwaysResizes = true;
    put(KEY, 1);
    Entry entry = model.get(KEY);
    for (int segment = 1; segment < 20; segment++) {
      buffer.open(segment, new CheckedMap()).put(KEY, entry);
    }
    synced = position;

    buffer.tick(1_000_000_000);

    assertEquals(4, mapWrites);
  }

  @Test
  void aMapThatIsBehindWithAResizeGetsOneStepATurnAndNoChanges() {
    put(KEY, 1);
    synced = position;
    stepsBehind = 2;

    buffer.tick(1_000_000_000);
    assertEquals(1, stepsBehind);
    assertEquals(0, mapWrites);

    buffer.flush(List.of(0));
    assertEquals(List.of(), buffer.backlog());
    assertEquals(model, content(map));
  }

  @Test
  void aStepCountsTheValuesThatItDeletes() {
    for (int length : new int[] {4 << 10, 0}) {
      syncAndDrain();
      for (int i = 0; i < 400; i++) {
        put(Key.of("k" + i), length);
      }
    }
    synced = position;
    mapWrites = 0;

    tasks.clear();
    buffer.tick(nanos + 1_000_000_000);

    assertEquals(128, mapWrites);
  }

  /** Length 0 deletes. */
  private void put(Key key, int length) {
    Version version = new Version(1, ++position);
    byte[] value = new byte[length];
    Arrays.fill(value, (byte) position);
    Entry entry = length == 0 ? Entry.tombstone(version, 0) : Entry.of(version, position, 0, value);
    store.put(key, entry);
    model.put(key, entry);
  }

  private void tick() {
    nanos += 1_000_000_000;
    buffer.tick(nanos);
  }

  private void syncAndDrain() {
    synced = position;
    tick();
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private Map<Key, Entry> contentOfImages() {
    Map<Key, Entry> found = new TreeMap<>();
    for (int slice = 0; slice < store.sliceCount(); slice++) {
      store.image(slice).read(found::put, key -> found.computeIfAbsent(key, store::get));
    }
    return found;
  }

  private static Map<Key, Entry> content(SegmentStore store) {
    Map<Key, Entry> found = new TreeMap<>();
    for (int slice = 0; slice < store.sliceCount(); slice++) {
      store.scan(
          slice,
          (key, header, value) -> {
            assertNull(found.put(key, new Entry(header, value.get())));
            return true;
          });
    }
    return found;
  }

  @Override
  public long journalPosition() {
    return position;
  }

  @Override
  public long syncedPosition() {
    return synced;
  }

  @Override
  public void sync(Runnable then) {
    syncRequests++;
    tasks.add(then);
  }

  @Override
  public void later(Runnable task) {
    tasks.add(task);
  }

  @Override
  public long spareBytes() {
    return Long.MAX_VALUE;
  }

  @Override
  public void usingReserve(Runnable write) {
    write.run();
  }

  /** Has four slices, can be full, and accepts no entry ahead of the journal. */
  private final class CheckedMap implements SegmentStore {
    @Override
    public boolean catchUp() {
      return stepsBehind-- > 0;
    }

    @Override
    public long resizeCount() {
      return alwaysResizes ? mapWrites : 0;
    }

    @Override
    public void put(Key key, Entry entry) {
      assertTrue(entry.version().sequence() <= synced);
      if (full && !entry.isTombstone()) {
        throw new StoreFullException("full");
      }
      mapWrites++;
      map.put(key, entry);
    }

    @Override
    public Entry get(Key key) {
      return map.get(key);
    }

    @Override
    public EntryHeader header(Key key) {
      return map.header(key);
    }

    @Override
    public void remove(Key key) {
      map.remove(key);
    }

    @Override
    public void clear() {
      map.clear();
    }

    @Override
    public long entryCount() {
      return map.entryCount();
    }

    @Override
    public long usedBytes() {
      return map.usedBytes();
    }

    @Override
    public int sliceCount() {
      return 4;
    }

    @Override
    public void scan(int slice, EntryVisitor visitor) {
      map.scan(
          0,
          (key, header, value) ->
              (key.placementHash() & 3) != slice || visitor.visit(key, header, value));
    }

    @Override
    public void sync() {}

    @Override
    public void close() {}
  }
}
