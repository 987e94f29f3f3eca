package io.starling.node.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.gossip.agreement.ChainState;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.storage.directory.BootId;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Missing and truncated segment files, after each kind of stop. */
final class FileLossesTest {
  private static final NodeId SELF = new NodeId(7, 7);
  private static final CopyMarks SOUND = CopyMarks.EMPTY.equalTo(1);

  enum Stop {
    CLEAN,
    KILLED,
    NEW_CONTAINER,
    FAILED_START,
    POWER_LOSS
  }

  @TempDir private Path data;

  @ParameterizedTest
  @EnumSource
  void truncatedEntriesAreLost(Stop stop) throws IOException {
    fillAndStop(stop);
    truncate(".entries", 4096);
    assertEquals(CopyMarks.LOST, marksAtStart());
    assertEquals(CopyMarks.LOST, marksAtStart());
  }

  @ParameterizedTest
  @EnumSource
  void truncatedPartsAreLost(Stop stop) throws IOException {
    fillAndStop(stop);
    truncate(".parts", 8192);
    assertEquals(CopyMarks.LOST, marksAtStart());
  }

  @ParameterizedTest
  @EnumSource
  void missingPartsAreLost(Stop stop) throws IOException {
    fillAndStop(stop);
    Files.delete(file(".parts"));
    assertEquals(CopyMarks.LOST, marksAtStart());
  }

  @ParameterizedTest
  @EnumSource
  void anEmptyFileIsLostUnlessAPowerLossExplainsIt(Stop stop) throws IOException {
    assumeTrue(BootId.ofThisMachine().current().isPresent());
    fillAndStop(stop);
    truncate(".entries", 0);
    assertEquals(stop == Stop.POWER_LOSS ? SOUND.asDamaged() : CopyMarks.LOST, marksAtStart());
  }

  @Test
  void cuttingOnlyTheCopyOfTheHeaderLosesNothing() throws IOException {
    fillAndStop(Stop.CLEAN);
    truncate(".entries", Files.size(file(".entries")) - 4096);
    assertEquals(SOUND, marksAtStart());
  }

  @Test
  void missingPartsThatTheJournalRestoresAreNotLost(@TempDir Path live) throws IOException {
    long root;
    try (DataDisk disk = open(live)) {
      root = fill(disk);
      TestDisk.copyLive(disk, live, data);
    }
    Files.writeString(data.resolve("boot"), "another");
    Files.delete(file(".parts"));
    try (DataDisk disk = open(data)) {
      assertEquals(root, disk.openCopy(0, Version.ZERO).root());
    }
    assertEquals(SOUND, marksAtStart());
  }

  /** Leaves the data in the segment files only, as a checkpoint does. */
  private void fillAndStop(Stop stop) throws IOException {
    try (DataDisk disk = open(data)) {
      fill(disk);
    }
    try (Stream<Path> journal = Files.list(data.resolve("journal"))) {
      for (Path path : journal.toList()) {
        Files.delete(path);
      }
    }
    if (stop != Stop.CLEAN) {
      Files.delete(data.resolve("clean-stop"));
    }
    switch (stop) {
      case CLEAN, KILLED -> {}
      case NEW_CONTAINER -> Files.writeString(data.resolve("shm"), "another");
      case FAILED_START -> Files.writeString(data.resolve("sync-failed"), "start");
      case POWER_LOSS -> Files.writeString(data.resolve("boot"), "another");
    }
  }

  private static long fill(DataDisk disk) {
    disk.put(new SegmentRecord(ChainState.of(new Configuration(0, 1, SELF, List.of(SELF))), SOUND));
    disk.metadata().sync();
    SegmentCopy copy = disk.openCopy(0, Version.ZERO);
    Version version = new Version(1, 1);
    Entry entry = Entry.of(version, EntryHeader.NEVER, 0, new byte[50_000]);
    long _ = copy.apply(new Write.Put(version, List.of(new KeyedEntry(Key.of("large"), entry))));
    return copy.root();
  }

  private CopyMarks marksAtStart() {
    try (DataDisk disk = open(data)) {
      return disk.segmentRecords().firstEntry().getValue().marks();
    }
  }

  private static DataDisk open(Path path) {
    return TestDisk.open(DiskSettings.of(path, true, 0), SELF);
  }

  private void truncate(String suffix, long length) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(file(suffix).toFile(), "rw")) {
      file.setLength(length);
    }
  }

  private Path file(String suffix) throws IOException {
    try (Stream<Path> paths = Files.list(data.resolve("segments"))) {
      return paths.filter(path -> path.toString().endsWith(suffix)).findFirst().orElseThrow();
    }
  }
}
