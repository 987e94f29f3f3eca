package io.starling.storage.buffer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.chronicle.StoreCatalogue;
import io.starling.storage.directory.PreviousStop;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.Lookup;
import io.starling.storage.segment.SegmentStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A buffered overwrite remembers where its entry lies in a real map, until that may be wrong. */
final class RememberedPlacesTest implements WriteBehind.Disk {
  private static final int SHORT = 20;
  private static final int LONG = 600;

  @TempDir private Path directory;
  private final Map<Key, Entry> model = new HashMap<>();
  private StoreCatalogue catalogue;
  private SegmentStore map;
  private WriteBehind buffer;
  private SegmentStore store;
  private long position;
  private long synced;
  private long nanos;
  private int remembered;

  @BeforeEach
  void open() {
    catalogue =
        StoreCatalogue.open(directory, PreviousStop.NONE, bytes -> true, (segment, key) -> {});
    map = catalogue.create(0);
    buffer = new WriteBehind(this, WriteBehind.Limits.forOneOf(1, Long.MAX_VALUE), 0);
    store = buffer.open(0, map);
    IntStream.range(0, 30).forEach(number -> put(number, SHORT));
    drain();
  }

  @AfterEach
  void close() {
    catalogue.close();
  }

  @Test
  void overwritesOfTheSameLengthGoToTheirPlace() {
    put(1, SHORT);
    put(1, SHORT);
    put(2, SHORT + 1);

    assertEquals(2, remembered);
    assertMapMatchesModel();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRemovedEntryIsNotOverwritten(boolean sealed) {
    put(1, SHORT);
    remove(1);
    put(99, SHORT);
    sealIf(sealed);
    put(1, SHORT);

    assertMapMatchesModel();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEntryThatHasMovedIsLookedUpAgain(boolean sealed) {
    put(1, SHORT);
    put(1, LONG);
    sealIf(sealed);
    put(1, SHORT);
    put(1, SHORT);

    assertMapMatchesModel();
  }

  @Test
  void placesDoNotOutlastTheGrowthOfTheMap() {
    long resizes = map.resizeCount();
    IntStream.range(100, 3_000).forEach(number -> put(number, SHORT));
    IntStream.range(0, 30).forEach(number -> put(number, SHORT));

    assertEquals(30, remembered);
    assertMapMatchesModel();
    assertTrue(map.resizeCount() > resizes);
  }

  /** Readying a map makes the disk write it, which only scattered overwrites would do anyway. */
  @ParameterizedTest
  @CsvSource({"0, 20000, 5, true", "0, 20000, 50, false", "20000, 24000, 1, false"})
  void aLargeMapIsReadiedOnlyForManyOverwrites(int from, int to, int step, boolean readied) {
    for (int number = 0; number < 20_000; number++) {
      put(number, LONG);
    }
    drain();
    List<Object> steps = new ArrayList<>();
    InvocationHandler watching =
        (proxy, method, arguments) -> {
          if (method.getName().equals("expectWrites")) {
            steps.add(arguments[2]);
          }
          return method.invoke(map, arguments);
        };
    Class<?>[] types = {SegmentStore.class};
    buffer.drop(0);
    store =
        buffer.open(
            0, (SegmentStore) Proxy.newProxyInstance(getClass().getClassLoader(), types, watching));
    for (int number = from; number < to; number += step) {
      put(number, LONG);
    }
    assertMapMatchesModel();
    assertEquals(readied, !steps.isEmpty());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void theMapGetsTheLatestChangeOfEveryKey(long seed) {
    Random random = new Random(seed);
    for (int step = 0; step < 10_000; step++) {
      int number = random.nextInt(12);
      int choice = random.nextInt(200);
      if (choice == 0) {
        position++;
        store.clear();
        model.clear();
      } else if (choice < 4) {
        assertMapMatchesModel();
      } else if (choice < 20) {
        synced = random.nextBoolean() ? position : synced;
        tick();
      } else if (choice < 40) {
        remove(number);
      } else {
        put(number, List.of(0, SHORT, SHORT, SHORT, LONG).get(random.nextInt(5)));
      }
      assertEquals(model.get(key(number)), store.get(key(number)));
    }
    assertMapMatchesModel();
    assertTrue(remembered > 100, remembered + " places were remembered");
  }

  /** As a copy writes: it looks the key up, and replaces what it found. Length 0 deletes. */
  private void put(int number, int length) {
    Version version = new Version(1, ++position);
    byte[] value = new byte[length];
    Arrays.fill(value, (byte) position);
    Entry entry =
        length == 0 ? Entry.tombstone(version, 0) : Entry.of(version, EntryHeader.NEVER, 0, value);
    Lookup held = new Lookup().of(key(number));
    EntryRecord record = EntryRecord.of(key(number), entry);
    if (store.find(held, /* withValue= */ false) && held.placeFor(record) != Lookup.NO_PLACE) {
      remembered++;
    }
    store.replace(held, record);
    model.put(key(number), entry);
  }

  private void remove(int number) {
    position++;
    store.remove(key(number));
    model.remove(key(number));
  }

  private static Key key(int number) {
    return Key.of("key " + number);
  }

  /** The journal is not synced, so the sealed changes stay out of the map. */
  private void sealIf(boolean wanted) {
    if (wanted) {
      tick();
    }
  }

  private void tick() {
    nanos += 1_000_000_000;
    buffer.tick(nanos);
  }

  private void drain() {
    synced = position;
    buffer.flush(List.of(0));
    assertEquals(List.of(), buffer.backlog());
  }

  private void assertMapMatchesModel() {
    drain();
    model.forEach((key, entry) -> assertEquals(entry, map.get(key), key.toString()));
    assertEquals(model.size(), map.entryCount());
    assertEquals(map.usedBytes(), store.usedBytes());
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
  public void sync(Runnable then) {}

  @Override
  public void later(Runnable task) {}

  @Override
  public long spareBytes() {
    return Long.MAX_VALUE;
  }

  @Override
  public void usingReserve(Runnable write) {
    write.run();
  }
}
