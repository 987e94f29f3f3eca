package io.starling.node.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.antientropy.copy.DetachedCopy;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.copy.SliceWalk;
import io.starling.node.replication.protocol.PreparedLoad;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.id.NodeId;
import io.starling.storage.segment.SliceImage;
import io.starling.storage.segment.StoreExtent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy that is filled past the journal, and what a killed process leaves of it. */
final class FilledPastTheJournalTest {
  private static final int SEGMENT = 5;
  private static final int ENTRIES = 3000;
  private static final StoreExtent EXPECTED = new StoreExtent(ENTRIES, 100 * ENTRIES);

  @TempDir private Path directory;

  @Test
  void whatIsFilledIsNotJournalled() {
    DataDisk disk = open("live");
    SegmentCopy copy = disk.prepareLoad(SEGMENT, EXPECTED).begin();
    long before = disk.journalPosition();
    fill(copy);
    assertEquals(before, disk.journalPosition());
    copy.endLoad();
    copy.apply(put("later", 1));
    assertTrue(disk.journalPosition() > before);
    disk.close();
  }

  /** A node that lost its disk gets hundreds of them: no sync of each file is waited for. */
  @Test
  void aCopyOfNextToNothingIsJournalledAndThereAfterAKill() throws IOException {
    DataDisk disk = open("live");
    SegmentCopy copy = disk.prepareLoad(SEGMENT, new StoreExtent(1, 100)).begin();
    assertFalse(copy.needsStoring());
    copy.apply(put("one", 1));
    DataDisk killed = killed(disk);
    assertEquals(1, killed.openCopy(SEGMENT, Version.ZERO).keyCount());
    killed.close();
  }

  @Test
  void whatWasStoredIsThereAfterAKillWhateverTheJournalSaysOfEarlierCopies() throws IOException {
    DataDisk disk = open("live");
    SegmentCopy copy = filledAfterAnother(disk);
    copy.endLoad();
    disk.store(SEGMENT, disk.journalPosition());
    disk.metadata().sync();
    copy.apply(put("later", 1));
    copy.apply(new Write.Put(new Version(2, 2), List.of(new KeyedEntry(key(3), tombstone(2)))));
    long root = copy.root();
    DataDisk killed = killed(disk);
    SegmentCopy found = killed.openCopy(SEGMENT, Version.ZERO);
    assertEquals(root, found.root());
    assertFalse(found.needsStoring());
    killed.close();
  }

  @Test
  void theFloorThatCameWithWhatWasStoredIsThereToo() throws IOException {
    DataDisk disk = open("live");
    SegmentCopy copy = filledAfterAnother(disk);
    copy.replaceFloor(new Version(1, 10));
    copy.endLoad();
    disk.store(SEGMENT, disk.journalPosition());
    disk.metadata().sync();
    long root = copy.root();
    DataDisk killed = killed(disk);
    SegmentCopy found = killed.openCopy(SEGMENT, Version.ZERO);
    assertEquals(new Version(1, 10), found.floor());
    assertEquals(root, found.root());
    killed.close();
  }

  /** Which is why nothing may rely on it before: the end of the earlier copy is replayed. */
  @Test
  void whatWasNotStoredIsEmptiedByTheEndOfAnEarlierCopy() throws IOException {
    DataDisk disk = open("live");
    SegmentCopy copy = filledAfterAnother(disk);
    copy.endLoad();
    DataDisk killed = killed(disk);
    assertEquals(0, killed.openCopy(SEGMENT, Version.ZERO).keyCount());
    killed.close();
  }

  @Test
  void aCopyThatDoesNotBeginEmptyIsJournalled() {
    DataDisk disk = open("live");
    disk.openCopy(SEGMENT, Version.ZERO).apply(put("held", 1));
    SegmentCopy copy = disk.prepareLoad(SEGMENT, EXPECTED).begin();
    assertFalse(copy.isLoading());
    assertEquals(1, copy.keyCount());
    disk.close();
  }

  /** It is younger than the copy that is in use, which must not be taken for an older state. */
  @Test
  void ofAFileThatWasOnlyPreparedNothingIsFoundAfterAKill() throws IOException {
    DataDisk disk = open("live");
    disk.openCopy(SEGMENT, Version.ZERO).apply(put("held", 1));
    DataDisk killed = killed(disk, disk.prepareLoad(SEGMENT, EXPECTED));
    assertEquals(1, killed.openCopy(SEGMENT, Version.ZERO).keyCount());
    killed.close();
  }

  @Test
  void aDropEndsWhatWasNotedOfAnEarlierLoad() throws IOException {
    DataDisk disk = open("live");
    SegmentCopy copy = filledAfterAnother(disk);
    copy.endLoad();
    disk.store(SEGMENT, disk.journalPosition());
    disk.metadata().sync();
    disk.dropCopy(SEGMENT);
    disk.openCopy(SEGMENT, Version.ZERO).apply(put("of the next copy", 1));
    DataDisk killed = killed(disk);
    SegmentCopy found = killed.openCopy(SEGMENT, Version.ZERO);
    assertEquals(1, found.keyCount());
    assertNull(found.get(key(1)));
    killed.close();
  }

  @Test
  void aDetachedCopyLeavesNothingAfterAKillHoweverItHasGrown() throws IOException {
    DataDisk disk = open("live");
    PreparedLoad load = disk.prepareLoad(SEGMENT, StoreExtent.UNKNOWN);
    DetachedCopy _ = fillElsewhere(load, original(disk));
    DataDisk killed = killed(disk, load);
    assertFalse(killed.hasStore(SEGMENT));
    killed.close();
  }

  @Test
  void aDiscardedCopyLeavesNoFile() throws IOException {
    DataDisk disk = open("live");
    PreparedLoad load = disk.prepareLoad(SEGMENT, StoreExtent.UNKNOWN);
    DetachedCopy _ = fillElsewhere(load, original(disk));
    load.discard();
    TestDisk.awaitFileOperations(disk);
    assertEquals(List.of(), filesOfTheSegment());
    disk.close();
  }

  @Test
  void aStopDeletesWhatTheFileThreadHasNotGotTo() throws IOException {
    DataDisk disk = open("live");
    PreparedLoad load = disk.prepareLoad(SEGMENT, StoreExtent.UNKNOWN);
    disk.fileThread().close();
    DetachedCopy _ = fillElsewhere(load, original(disk));
    load.discard();
    fill(disk.openCopy(SEGMENT, Version.ZERO));
    disk.dropCopy(SEGMENT);
    disk.close();
    assertEquals(List.of(), filesOfTheSegment());
  }

  private List<Path> filesOfTheSegment() throws IOException {
    try (Stream<Path> paths = Files.list(directory.resolve("live/segments"))) {
      return paths.filter(path -> path.getFileName().toString().startsWith("00005-")).toList();
    }
  }

  @Test
  void aCopyFromSliceImagesIsWholeAfterAKillOnceItIsAdoptedAndStored() throws IOException {
    DataDisk disk = open("live");
    SegmentCopy original = original(disk);
    PreparedLoad load = disk.prepareLoad(SEGMENT, StoreExtent.UNKNOWN);
    SegmentCopy copy = load.adopt(fillElsewhere(load, original));
    assertEquals(original.root(), copy.root());
    assertEquals(original.usedBytes(), copy.usedBytes());
    copy.endLoad();
    disk.store(SEGMENT, disk.journalPosition());
    disk.metadata().sync();
    Entry large = original.get(key(1000));
    DataDisk killed = killed(disk);
    SegmentCopy found = killed.openCopy(SEGMENT, Version.ZERO);
    assertEquals(copy.root(), found.root());
    assertEquals(large, found.get(key(1000)));
    killed.close();
  }

  /** Has several slices, a floor, a tombstone, deadlines, and values inline and in parts. */
  private static SegmentCopy original(DataDisk disk) {
    SegmentCopy copy = disk.openCopy(SEGMENT + 1, Version.ZERO);
    copy.replaceFloor(new Version(1, 10));
    for (int i = 1; i < 3 * ENTRIES; i++) {
      byte[] value = new byte[i % 1000 == 0 ? 300_000 : i % 1200];
      copy.replace(new KeyedEntry(key(i), Entry.of(new Version(2, i), i % 2, 0, value)), null);
    }
    copy.replace(new KeyedEntry(key(0), tombstone(1)), null);
    return copy;
  }

  private static DetachedCopy fillElsewhere(PreparedLoad load, SegmentCopy original) {
    DetachedCopy copy = new DetachedCopy(load.store(), original.floor());
    for (SliceWalk slices = original.slices(); slices.hasNext(); ) {
      SliceImage image = slices.next();
      CompletableFuture.runAsync(
              () -> image.read(copy::merge, key -> copy.merge(key, original.get(key))))
          .join();
    }
    return copy;
  }

  private static SegmentCopy filledAfterAnother(DataDisk disk) {
    disk.openCopy(SEGMENT, Version.ZERO).apply(put("of an earlier copy", 1));
    disk.dropCopy(SEGMENT);
    SegmentCopy copy = disk.prepareLoad(SEGMENT, EXPECTED).begin();
    assertTrue(copy.isLoading());
    fill(copy);
    return copy;
  }

  private static void fill(SegmentCopy copy) {
    for (int i = 0; i < ENTRIES; i++) {
      KeyedEntry entry = new KeyedEntry(key(i), value(1, i + 1L));
      copy.replace(entry, copy.header(entry.key()));
    }
  }

  private static Key key(int number) {
    return Key.of("key:" + number);
  }

  private static Entry value(long epoch, long sequence) {
    return Entry.of(new Version(epoch, sequence), EntryHeader.NEVER, 0, new byte[50]);
  }

  private static Entry tombstone(long sequence) {
    return Entry.tombstone(new Version(2, sequence), 0);
  }

  private static Write put(String key, long sequence) {
    Entry entry = value(2, sequence);
    return new Write.Put(entry.version(), List.of(new KeyedEntry(Key.of(key), entry)));
  }

  private DataDisk open(String name) {
    return TestDisk.open(DiskSettings.of(directory.resolve(name), true, 0), new NodeId(1, 1));
  }

  /** The files as a process leaves them that is killed now, opened by the next one. */
  private DataDisk killed(DataDisk disk, PreparedLoad... abandoned) throws IOException {
    TestDisk.copyLive(disk, directory.resolve("live"), directory.resolve("left"));
    Stream.of(abandoned).forEach(PreparedLoad::discard);
    disk.close();
    return open("left");
  }
}
