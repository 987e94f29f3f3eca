package io.starling.storage.chronicle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.directory.PreviousStop;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreFullException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;

/**
 * A large store that grows little by little holds all the while what it was given, in any order.
 */
@Tag("long")
final class GrowthLawsTest {
  private static final int KEYS = 40_000;
  private static final int STEPS = 80_000;

  /** Files stay below this many times the used bytes, beyond those of an empty store. */
  private static final int SPACE_FACTOR_MAX = 6;

  private static final int EMPTY_BYTES_MAX = 1 << 20;

  /** In which order keys come or go, by their hashes. */
  enum Order {
    SCAN(hash -> Long.reverse(hash) >>> 1),
    REVERSE_SCAN(hash -> ~Long.reverse(hash) >>> 1),
    SLICE_NUMBER(hash -> hash & 63),
    CLUSTERED(hash -> (hash & 31) * 13 % 32),
    ONE_SLICE_FIRST(hash -> Math.min(1, hash & 15)),
    ONE_SLICE_LAST(hash -> -Math.min(1, hash & 15));

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final LongUnaryOperator rank;

    Order(LongUnaryOperator rank) {
      this.rank = rank;
    }

    List<Key> keys(String prefix, int count) {
      return IntStream.range(0, count)
          .mapToObj(number -> Key.of(prefix + number))
          .sorted(Comparator.comparingLong(key -> rank.applyAsLong(key.placementHash())))
          .toList();
    }
  }

  private Path root;
  private Path directory;
  private StoreCatalogue catalogue;
  private boolean diskFull;
  private long nowNanos;

  @BeforeTry
  void makeADirectory() {
    root = TemporaryDirectory.make();
    directory = root;
    diskFull = false;
  }

  @AfterTry
  void deleteIt() {
    catalogue.close();
    TemporaryDirectory.delete(root);
  }

  @Property(tries = 5)
  void holdsWhatAPlainMapHolds(@ForAll long seed) {
    Random random = new Random(seed);
    Map<Key, Entry> model = new HashMap<>();
    SegmentStore store = open().create(0);
    int removals = random.nextInt(40);
    int lengthMax = 1 + random.nextInt(120);
    int stepsInGrowth = 0;
    for (int step = 1; step <= STEPS; step++) {
      Key key = Key.of("key " + random.nextInt(KEYS));
      if (random.nextInt(100) < removals) {
        store.remove(key);
        model.remove(key);
      } else {
        Entry entry = entry(step, random.nextInt(lengthMax));
        store.put(key, entry);
        model.put(key, entry);
      }
      if (step % 100 == 0 && isGrowing()) {
        stepsInGrowth++;
        if (random.nextInt(20) == 0) {
          store = killed().find(0).orElseThrow();
        }
      }
    }
    assertSame(model, store);
    assertTrue(model.size() < KEYS / 2 || stepsInGrowth > 0, "it has never been seen to grow");
  }

  /** What was begun ahead of time is finished at once, or done without. */
  @Property(tries = 2)
  void holdsItAllWhenTheDiskIsFullNowAndThen(@ForAll long seed) {
    Random random = new Random(seed);
    Map<Key, Entry> model = new HashMap<>();
    SegmentStore store = open().create(0);
    for (int step = 1; step <= STEPS; step++) {
      diskFull = step / 5_000 % 2 == 1;
      Key key = Key.of("key " + random.nextInt(KEYS));
      Entry entry = entry(step, random.nextInt(200));
      try {
        store.put(key, entry);
        model.put(key, entry);
      } catch (StoreFullException full) {
        assertTrue(diskFull, "there is room");
      }
    }
    assertSame(model, store);
  }

  @Property
  void takesKeysInAnyOrderInSpaceProportionalToThem(@ForAll Order order) {
    Map<Key, Entry> model = new HashMap<>();
    SegmentStore store = open().create(0);
    for (Key key : order.keys("key ", 60_000)) {
      put(model, store, key, 100);
      if (model.size() % 1_000 == 0) {
        assertProportional(store, SPACE_FACTOR_MAX);
      }
      if (model.size() == 15_000) {
        store = killed().find(0).orElseThrow();
        assertSame(model, store);
      }
    }
    assertSame(model, store);
    assertProportional(store, 3);
  }

  @Property
  void shrinksWhenKeysAreRemovedInAnyOrder(@ForAll Order order) {
    Map<Key, Entry> model = new HashMap<>();
    SegmentStore store = open().create(0);
    List<Key> keys = order.keys("key ", KEYS);
    List<Key> shuffled = new ArrayList<>(keys);
    Collections.shuffle(shuffled, new Random(1));
    shuffled.forEach(key -> put(model, store, key, 400));
    for (Key key : keys) {
      store.remove(key);
      model.remove(key);
      if (model.size() == KEYS / 4 || model.size() == KEYS / 32) {
        settle();
        assertProportional(store, SPACE_FACTOR_MAX);
        assertSame(model, store);
      }
    }
  }

  @Example
  void keysOfOneSliceTakeLittleSpaceAndAreScannedInParts() {
    Map<Key, Entry> model = new HashMap<>();
    SegmentStore store = open().create(0);
    Random random = new Random(1);
    List<Key> keys =
        IntStream.range(0, 64 * KEYS)
            .mapToObj(number -> Key.of("key " + number))
            .filter(key -> (key.placementHash() & 63) == 5)
            .toList();
    for (int i = 0; i < keys.size(); i++) {
      put(model, store, keys.get(i), random.nextInt(200));
      Key earlier = keys.get(random.nextInt(i + 1));
      if (i % 4 == 0) {
        store.remove(earlier);
        model.remove(earlier);
      } else {
        put(model, store, earlier, random.nextInt(200));
      }
    }
    assertProportional(store, 3);
    assertSame(model, store);
  }

  @Example
  void takesLargeValuesInScanOrder() {
    Map<Key, Entry> model = new HashMap<>();
    SegmentStore store = open().create(0);
    for (Key key : Order.SCAN.keys("key ", 8_000)) {
      put(model, store, key, model.size() % 5 == 0 ? 20_000 : model.size() % 3_000);
    }
    assertProportional(store, 3);
    assertSame(model, store);
  }

  /** As in a merge: the new keys crowd into one slice after the other of a table that is large. */
  @Property
  void noPutCopiesALargeStoreIfItsOwnerCatchesUp(@ForAll Order order) {
    Map<Key, Entry> model = new HashMap<>();
    SegmentStore store = open().create(0);
    IntStream.range(0, KEYS).forEach(number -> put(model, store, Key.of("old " + number), 100));
    int steps = 0;
    for (Key key : order.keys("new ", KEYS)) {
      while (store.catchUp()) {
        steps++;
      }
      long resizes = store.resizeCount();
      put(model, store, key, 100);
      assertTrue(steps > 0 || store.resizeCount() == resizes, "a put has copied the store");
      steps = store.resizeCount() == resizes ? steps : 0;
    }
    assertProportional(store, SPACE_FACTOR_MAX);
    assertSame(model, store);
  }

  private static void put(Map<Key, Entry> model, SegmentStore store, Key key, int length) {
    Entry entry = entry(model.size() + 1, length);
    store.put(key, entry);
    model.put(key, entry);
  }

  /** Lets three windows of the shrink policy pass, and ends each resize. */
  private void settle() {
    StoreMaintenance maintenance = catalogue.maintenance(segment -> true);
    for (int window = 0; window < 3; window++) {
      nowNanos += ShrinkPolicy.WINDOW_NANOS;
      int steps = 0;
      while (maintenance.step(nowNanos)) {
        assertTrue(++steps < 1_000, "the resize does not end");
      }
    }
  }

  /** Of the newest file of each kind: a replaced one stays until the next sync. */
  private void assertProportional(SegmentStore store, int factor) {
    long bytes = 0;
    for (String kind : List.of(TableFiles.ENTRIES, TableFiles.PARTS)) {
      bytes +=
          Stream.of(directory.toFile().listFiles())
              .filter(file -> file.getName().endsWith(kind))
              .max(Comparator.naturalOrder())
              .map(File::length)
              .orElse(0L);
    }
    assertTrue(
        bytes <= factor * store.usedBytes() + EMPTY_BYTES_MAX,
        bytes + " bytes of files for " + store.usedBytes());
  }

  private static void assertSame(Map<Key, Entry> model, SegmentStore store) {
    assertEquals(model.size(), store.entryCount());
    model.forEach((key, entry) -> assertEquals(entry, store.get(key)));
    int[] seen = new int[1];
    for (int slice = 0; slice < store.sliceCount(); slice++) {
      int before = seen[0];
      int scanned = slice;
      store.scan(
          slice,
          (key, header, value) -> {
            assertEquals(scanned, key.placementHash() & (store.sliceCount() - 1));
            return seen[0]++ >= 0;
          });
      assertTrue(seen[0] - before <= 8_192, seen[0] - before + " entries in one slice");
    }
    assertEquals(model.size(), seen[0]);
  }

  private static Entry entry(int step, int length) {
    byte[] value = new byte[length];
    new Random(step).nextBytes(value);
    return Entry.of(new Version(1, step), EntryHeader.NEVER, 0, value);
  }

  private boolean isGrowing() {
    try (Stream<Path> paths = Files.list(directory)) {
      return paths.anyMatch(path -> path.toString().endsWith(TableFiles.UNFINISHED));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The files as a process leaves them that is killed now, opened by the next one. */
  private StoreCatalogue killed() {
    Path live = directory;
    directory = live.resolve("left");
    try (Stream<Path> paths = Files.list(live)) {
      List<Path> files = paths.toList();
      Files.createDirectory(directory);
      for (Path path : files) {
        Files.copy(path, directory.resolve(path.getFileName()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    catalogue.close();
    return open();
  }

  private StoreCatalogue open() {
    catalogue =
        StoreCatalogue.open(
            directory,
            PreviousStop.PROCESS_DIED,
            bytes -> !diskFull && bytes < 256 << 20,
            (segment, key) -> {
              throw new AssertionError("damaged: " + key);
            });
    return catalogue;
  }
}
