package io.starling.node.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.gossip.agreement.ChainState;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replay.FloorRecords;
import io.starling.node.replay.LoadRecords;
import io.starling.node.replay.ReplayPasses;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.storage.chronicle.DiskSpace;
import io.starling.storage.chronicle.StoreCatalogue;
import io.starling.storage.directory.DataDirectory;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.id.NodeId;
import io.starling.storage.journal.FileJournal;
import io.starling.storage.metadata.FileMetadataStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a start makes of what the last stop left. */
final class RecoveryTest {
  private static final NodeId SELF = new NodeId(1, 1);
  private static final int SEGMENTS = 3;

  /** Of them a new store holds four, but not eight. */
  private static final int VALUE_LENGTH = 16_000;

  private static final long MORE_THAN_THERE_IS = 1L << 60;

  @TempDir private Path directory;

  @Test
  void bringsBackOnADiskWithoutRoomWhatTheJournalHolds() throws IOException {
    DataDisk disk = open("live", 0);
    SegmentCopy copy = disk.openCopy(0, Version.ZERO);
    fill(copy, "a", 1);
    for (int i = 0; i < 4; i++) {
      copy.forget(Key.of("a" + i));
    }
    fill(copy, "b", 5);
    long root = copy.root();
    TestDisk.copyLive(disk, directory.resolve("live"), directory.resolve("left"));
    disk.close();
    DataDisk again = open("left", MORE_THAN_THERE_IS);
    assertEquals(root, again.openCopy(0, Version.ZERO).root());
    again.close();
  }

  @Test
  void whatWasFlushedOrPurgedStaysAwayAfterAKill() throws IOException {
    try (DataDisk disk = open("live", 0)) {
      fill(disk.openCopy(0, Version.ZERO), "flushed", 1);
    }
    DataDisk disk = open("live", 0);
    SegmentCopy copy = disk.openCopy(0, Version.ZERO);
    TestDisk.copyLive(disk, directory.resolve("live"), directory.resolve("earlier"));
    copy.apply(new Write.Floor(new Version(1, 5)));
    fill(copy, "a", 6);
    for (int i = 0; i < 3; i++) {
      Version deleted = new Version(1, 10 + 2 * i);
      KeyedEntry tombstone = new KeyedEntry(Key.of("a" + i), Entry.tombstone(deleted, 0));
      copy.apply(new Write.Put(deleted, List.of(tombstone)));
      copy.apply(new Write.Purge(new Version(1, 11 + 2 * i), new Version(1, 10)));
    }
    copy.finishPurge();
    long root = copy.root();
    TestDisk.copyLive(disk, directory.resolve("live/journal"), directory.resolve("journal"));
    disk.close();
    // The stores are as they were before the flush.
    Files.move(directory.resolve("earlier/journal"), directory.resolve("outdated"));
    Files.move(directory.resolve("journal"), directory.resolve("earlier/journal"));
    try (DataDisk again = open("earlier", 0)) {
      SegmentCopy found = again.openCopy(0, Version.ZERO);
      assertEquals(List.of(1L, 2L), List.of(found.keyCount(), found.tombstoneCount()));
      assertEquals(root, found.root());
    }
  }

  /** A write that comes again is found to be held, and acknowledged without another record. */
  @Test
  void whoSyncsBeforeAcknowledgingSyncsWhatADeadProcessLeftInTheJournal() throws IOException {
    DataDisk disk = open("live", 0);
    fill(disk.openCopy(0, Version.ZERO), "a", 1);
    TestDisk.copyLive(disk, directory.resolve("live"), directory.resolve("left"));
    disk.close();
    recover(
        "left",
        MORE_THAN_THERE_IS,
        (journal, stores) -> {
          assertTrue(journal.position() > 0);
          assertEquals(journal.position(), journal.syncedPosition());
        });
  }

  @Test
  void storesThatExceedTheMemoryAreReplayedInSeveralPasses() throws IOException {
    try (DataDisk disk = open("live", 0)) {
      IntStream.range(0, SEGMENTS).forEach(at -> fill(disk.openCopy(at, Version.ZERO), "a", 1));
    }
    try (DataDisk disk = open("live", 0)) {
      TestDisk.copyLive(disk, directory.resolve("live"), directory.resolve("earlier"));
      IntStream.range(0, SEGMENTS).forEach(at -> fill(disk.openCopy(at, Version.ZERO), "b", 5));
      TestDisk.copyLive(disk, directory.resolve("live/journal"), directory.resolve("journal"));
    }
    Files.move(directory.resolve("earlier/journal"), directory.resolve("outdated"));
    Files.move(directory.resolve("journal"), directory.resolve("earlier/journal"));
    recover(
        "earlier",
        VALUE_LENGTH,
        (journal, stores) -> {
          assertEquals(SEGMENTS, ReplayPasses.of(stores.stores(), VALUE_LENGTH).size());
          assertEquals(1, ReplayPasses.of(stores.stores(), MORE_THAN_THERE_IS).size());
          stores.stores().values().forEach(store -> assertEquals(8, store.entryCount()));
        });
  }

  private void recover(String name, long memoryBytes, BiConsumer<FileJournal, StoreCatalogue> check)
      throws IOException {
    DiskSettings settings = DiskSettings.of(directory.resolve(name), true, 0);
    DiskSpace space = bytes -> true;
    try (DataDirectory data = DataDirectory.open(settings.directory(), SELF, Optional::empty);
        FileMetadataStore records = FileMetadataStore.open(data.metadata());
        FileJournal journal = FileJournal.open(data.journal(), settings.journal(), space);
        StoreCatalogue stores =
            StoreCatalogue.open(
                data.segments(), data.previousStop(), space, (segment, key) -> {})) {
      FailureMark failure = new FailureMark(settings.directory(), SELF);
      new Recovery(data, records, new RecordedSegments(records), settings, failure)
          .replay(
              journal,
              stores,
              new Recovery.Notes(new FloorRecords(journal, records), new LoadRecords(records)),
              memoryBytes);
      check.accept(journal, stores);
    }
  }

  @Test
  void countsMadeInTheBackgroundDescribeTheStoreAndAreDroppedWithIt() {
    long root;
    try (DataDisk disk = open("live", 0)) {
      SegmentCopy copy = disk.openCopy(0, Version.ZERO);
      fill(copy, "a", 1);
      fill(disk.openCopy(1, Version.ZERO), "b", 1);
      root = copy.root();
    }
    try (DataDisk disk = open("live", 0)) {
      disk.startCounting();
      disk.finishCounting();
      SegmentCopy copy = disk.openCopy(0, Version.ZERO);
      assertEquals(root, copy.root());
      assertEquals(4, copy.keyCount());
      assertEquals(new Version(1, 4), copy.highestVersion());
      disk.dropCopy(1);
      assertEquals(0, disk.openCopy(1, Version.ZERO).keyCount());
    }
  }

  private static void fill(SegmentCopy copy, String stem, int sequence) {
    for (int i = 0; i < 4; i++) {
      Version version = new Version(1, sequence + i);
      Entry entry = Entry.of(version, EntryHeader.NEVER, 0, new byte[VALUE_LENGTH]);
      long _ = copy.apply(new Write.Put(version, List.of(new KeyedEntry(Key.of(stem + i), entry))));
    }
  }

  private DataDisk open(String name, long reserveBytes) {
    return TestDisk.open(DiskSettings.of(directory.resolve(name), true, reserveBytes), SELF);
  }

  /** The second start syncs before it acknowledges; but it has not synced what was there. */
  @Test
  void whatPowerLossMadeSuspectIsSuspectWhereverTheNextOneCutsTheStart() throws IOException {
    Path used = directory.resolve("used");
    FileMetadataStore records = FileMetadataStore.open(used);
    RecordedSegments segments = new RecordedSegments(records);
    for (int segment = 0; segment < SEGMENTS; segment++) {
      Configuration first = new Configuration(segment, 1, SELF, List.of(SELF));
      segments.put(new SegmentRecord(ChainState.of(first), CopyMarks.EMPTY));
    }
    long synced = records.sync();
    assertTrue(synced > 0);
    int lengthBefore = content(used).length;
    startAfterPowerLoss(records);
    records.close();
    byte[] after = content(used);
    for (int length = lengthBefore; length <= after.length; length += 8) {
      Path cut = Files.createDirectories(directory.resolve("cut-" + length));
      Files.write(cut.resolve("metadata"), Arrays.copyOf(after, length));
      FileMetadataStore found = FileMetadataStore.open(cut);
      startAfterPowerLoss(found);
      boolean suspect =
          new RecordedSegments(found)
              .all().values().stream().allMatch(each -> each.marks().suspect());
      assertTrue(suspect, "cut at " + length + " of " + after.length);
      found.close();
    }
  }

  private static byte[] content(Path metadata) throws IOException {
    return Files.readAllBytes(metadata.resolve("metadata"));
  }

  private void startAfterPowerLoss(FileMetadataStore records) {
    Path path = directory.resolve("data");
    DataDirectory.open(path, SELF, Optional::empty).close();
    try (DataDirectory data = DataDirectory.open(path, SELF, Optional::empty)) {
      new Recovery(
              data,
              records,
              new RecordedSegments(records),
              DiskSettings.of(path, true, 0),
              new FailureMark(path, SELF))
          .markSuspects();
    }
  }
}
