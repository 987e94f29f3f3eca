package io.starling.storage.chronicle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.directory.PreviousStop;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.mapfile.SliceCursor;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.Lookup;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreExtent;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
final class ResizeTest {
  private static final long TICK_NANOS = 10_000_000;

  @TempDir private Path directory;
  private final Map<Key, Entry> model = new HashMap<>();
  private final ArrayDeque<Runnable> background = new ArrayDeque<>();
  private final Random random = new Random(1);
  private StoreCatalogue catalogue;
  private StoreMaintenance maintenance;
  private SegmentStore store;
  private long nowNanos;
  private long sequence;

  @BeforeEach
  void create() {
    open(PreviousStop.NONE);
  }

  @AfterEach
  void close() {
    catalogue.close();
    runBackground();
  }

  @Test
  void filesShrinkAfterDeletesAndGrowAgain() {
    for (int length : new int[] {200, 4_000, 100_000}) {
      int count = 8_000_000 / length;
      fill(count, length);
      removeFrom(count / 20, count);
      settle();
      assertTrue(diskBytes() < 2_000_000, diskBytes() + " bytes");
      assertMatchesModel();
      removeFrom(0, count);
      settle();
      assertTrue(diskBytes() < 400_000, diskBytes() + " bytes");
    }
    put(0, Entry.VALUE_LENGTH_MAX);
    assertMatchesModel();
  }

  @Test
  void shrinkingTakesManyStepsAndKeepsConcurrentChanges() {
    startShrinking();
    int steps = 0;
    for (; isResizing(); steps++) {
      tick();
      put(random.nextInt(2_000), random.nextInt(6_000));
      int key = random.nextInt(2_000);
      removeFrom(key, key + 20);
    }
    assertTrue(steps >= 5, steps + " steps");
    assertEquals(2, store.sliceCount());
    assertMatchesModel();
  }

  @Test
  void overwritesAtRememberedPlacesSurviveAShrink() {
    startShrinking();
    List<Runnable> overwrites = IntStream.range(0, 2_000).mapToObj(this::overwriteLater).toList();
    int done = 0;
    for (; isResizing(); done += 20) {
      tick();
      overwrites.subList(done, done + 20).forEach(Runnable::run);
    }
    overwrites.subList(done, overwrites.size()).forEach(Runnable::run);

    assertTrue(done >= 100, done + " overwrites during the shrink");
    assertMatchesModel();
  }

  @Test
  void resizesThatNoWriteDrivesAdvanceTogether() {
    List<SegmentStore> growing = List.of(store, catalogue.create(7), catalogue.create(14));
    for (SegmentStore each : growing) {
      store = each;
      int count = 0;
      for (; count < 20_000 || each.fits(50, 50 * 250, 0); count++) {
        put(count, 200);
      }
      each.growIfNearlyFull();
    }
    runBackground();
    List<Long> before = growing.stream().map(SegmentStore::resizeCount).toList();
    for (int i = 0; i < 1_000 && growing.getFirst().resizeCount() == before.getFirst(); i++) {
      tick();
    }
    tick();
    tick();
    assertEquals(
        before.stream().map(count -> count + 1).toList(),
        growing.stream().map(SegmentStore::resizeCount).toList());
  }

  private Runnable overwriteLater(int number) {
    Lookup held = new Lookup().of(key(number));
    assertTrue(store.find(held, /* withValue= */ false));
    Entry entry =
        Entry.of(new Version(1, ++sequence), EntryHeader.NEVER, 0, new byte[held.valueLength]);
    EntryRecord record = EntryRecord.of(key(number), entry);
    long place = held.placeFor(record);
    assertNotEquals(Lookup.NO_PLACE, place);
    return () -> {
      store.put(record, place);
      model.put(key(number), entry);
    };
  }

  @Test
  void entriesThatARemovalShiftsBehindTheCursorAreCopied() {
    TableFiles files =
        new TableFiles(
            directory, 1, TableFiles.ENTRIES, new AtomicLong(), new MapHeads(), Runnable::run);
    FixedTable source = FixedTable.create(files, bytes -> true, TableShape.ENTRIES);
    for (int i = 0; i < 500; i++) {
      assertTrue(
          source.put(key(i).bytes(), key(i).placementHash(), new HeapBytes().set(new byte[8])));
    }
    Resize resize =
        new Resize(source, PendingTable.start(files, bytes -> true, TableShape.ENTRIES));
    FixedTable target = resize.target().get();
    while (!resize.isComplete()) {
      SliceCursor copied = target.cursor(0);
      if (copied.next()) {
        byte[] key = copied.key();
        source.remove(key);
        resize.remove(key);
      }
      assertTrue(resize.advance(100));
    }
    assertTrue(source.entryCount() > 0);
    assertEquals(source.entryCount(), target.entryCount());
    source.discard();
    target.discard();
  }

  @Test
  void aFileThatIsDiscardedWhileItIsCreatedIsDeletedBeforeLaterOperations() {
    TableFiles files =
        new TableFiles(
            directory, 1, TableFiles.ENTRIES, new AtomicLong(), new MapHeads(), background::add);
    List<PendingTable> pending = new ArrayList<>();
    List<Boolean> fileLeft = new ArrayList<>();
    DiskSpace discardsMeanwhile =
        bytes -> {
          pending.getFirst().discard();
          background.add(() -> fileLeft.add(isResizing()));
          return true;
        };
    TableShape large = TableShape.holding(new StoreExtent(20_000, 4_000_000));
    pending.add(PendingTable.start(files, discardsMeanwhile, large));
    runBackground();
    assertEquals(List.of(false), fileLeft);
  }

  @Test
  void aKillDuringAShrinkLosesNothing() {
    startShrinking();
    tick();
    put(1, 10);
    crash(PreviousStop.PROCESS_DIED);
    assertFalse(isResizing());
    assertMatchesModel();
  }

  @Test
  void powerLossBeforeTheSmallerFileIsSyncedFallsBackToTheLargerOne() {
    startShrinking();
    int slices = store.sliceCount();
    IntStream.range(0, 100).forEach(i -> tick());
    assertTrue(store.sliceCount() < slices);
    crash(PreviousStop.MACHINE_STOPPED);
    assertEquals(slices, store.sliceCount());
    assertMatchesModel();
  }

  @Test
  void aStoreThatIsRefilledWithinEachWindowKeepsItsFile() {
    fill(500, 4_000);
    settle();
    Set<String> before = Set.of(directory.toFile().list());
    for (int round = 0; round < 5; round++) {
      removeFrom(0, 500);
      IntStream.range(0, 400).forEach(i -> tick());
      fill(500, 4_000);
    }
    assertEquals(before, Set.of(directory.toFile().list()));
  }

  @Test
  void aStoreThatIsSizedForAnIncomingCopyDoesNotShrink() {
    store = catalogue.prepare(1, new StoreExtent(20_000, 2_000_000)).add();
    int slices = store.sliceCount();
    fill(100, 100);
    settle();
    assertEquals(slices, store.sliceCount());
  }

  @Test
  void growthUnderLargeValuesIsSpreadOverManyWrites() {
    fill(100, 100_000);
    settle();
    int growths = 0;
    int writesInGrowth = 0;
    for (int i = 100; i < 500; i++) {
      put(i, 100_000);
      runBackground();
      if (catalogue.stores().get(0).hasReplacedFiles()) {
        assertTrue(writesInGrowth >= i / 10, i + " values copied in " + writesInGrowth + " writes");
        store.sync();
        growths++;
      }
      writesInGrowth = isResizing() ? writesInGrowth + 1 : 0;
    }
    assertTrue(growths >= 3);
    assertMatchesModel();
  }

  private void startShrinking() {
    fill(10_000, 4_000);
    settle();
    removeFrom(2_000, 10_000);
    store.sync();
    for (int i = 0; i < 1_100 && !isResizing(); i++) {
      tick();
    }
    assertTrue(isResizing());
  }

  private void open(PreviousStop stop) {
    var hooks = new StoreCatalogue.Hooks((segment, key) -> {}, segment -> {}, background::add);
    catalogue = StoreCatalogue.open(directory, stop, bytes -> true, hooks);
    maintenance = catalogue.maintenance(segment -> true);
    store = catalogue.find(0).orElseGet(() -> catalogue.create(0));
  }

  private void crash(PreviousStop stop) {
    store.close();
    catalogue.close();
    open(stop);
    // Only now, so that the opening saw the files that were still to be deleted.
    runBackground();
  }

  /** The background thread does not run meanwhile: growth must not depend on it. */
  private void fill(int count, int length) {
    IntStream.range(0, count).forEach(i -> put(i, length));
  }

  private void put(int number, int length) {
    byte[] value = new byte[length];
    Arrays.fill(value, (byte) ++sequence);
    Entry entry = Entry.of(new Version(1, sequence), EntryHeader.NEVER, 0, value);
    store.put(key(number), entry);
    model.put(key(number), entry);
  }

  private void removeFrom(int first, int end) {
    for (int i = first; i < end; i++) {
      store.remove(key(i));
      model.remove(key(i));
    }
  }

  private static Key key(int number) {
    return Key.of("key " + number);
  }

  private void tick() {
    nowNanos += TICK_NANOS;
    maintenance.step(nowNanos);
    runBackground();
  }

  private void runBackground() {
    while (!background.isEmpty()) {
      background.remove().run();
    }
  }

  private void settle() {
    for (long i = 0; i < 3 * ShrinkPolicy.WINDOW_NANOS / TICK_NANOS; i++) {
      tick();
    }
    catalogue.stores().values().forEach(ChronicleSegmentStore::deleteReplacedFiles);
  }

  private boolean isResizing() {
    return Stream.of(directory.toFile().list())
        .anyMatch(name -> name.endsWith(TableFiles.UNFINISHED));
  }

  private long diskBytes() {
    return Stream.of(directory.toFile().listFiles()).mapToLong(File::length).sum();
  }

  private void assertMatchesModel() {
    assertEquals(model.size(), store.entryCount());
    model.forEach((key, entry) -> assertEquals(entry, store.get(key)));
  }
}
