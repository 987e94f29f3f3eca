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
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;

/** A large store that grows little by little holds all the while what it was given. */
final class GrowthLawsTest {
  private static final int KEYS = 40_000;
  private static final int STEPS = 80_000;

  private Path root;
  private Path directory;
  private StoreCatalogue catalogue;
  private boolean diskFull;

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

  @Tag("long")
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

  private static void assertSame(Map<Key, Entry> model, SegmentStore store) {
    assertEquals(model.size(), store.entryCount());
    model.forEach((key, entry) -> assertEquals(entry, store.get(key)));
    int[] seen = new int[1];
    for (int slice = 0; slice < store.sliceCount(); slice++) {
      store.scan(slice, (key, header, value) -> seen[0]++ >= 0);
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
            bytes -> !diskFull,
            (segment, key) -> {
              throw new AssertionError("damaged: " + key);
            });
    return catalogue;
  }
}
