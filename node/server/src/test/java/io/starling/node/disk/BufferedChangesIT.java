package io.starling.node.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.gossip.agreement.ChainState;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.loop.LoopBuffers;
import io.starling.node.quota.NodeQuota;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.shard.Shard.LoopPlace;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.id.NodeId;
import io.starling.storage.journal.JournalSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real files, of which some lack changes that have been buffered for long. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
final class BufferedChangesIT {
  private static final NodeId SELF = new NodeId(1, 1);
  private static final int KEYS = 2_000;
  private static final int SEGMENTS = 8;

  @TempDir private Path directory;
  private final EmbeddedChannel loop = new EmbeddedChannel();
  private long sequence;
  private long nanos;

  @Test
  void aKillLosesNeitherAnOldBufferedChangeNorTheStoreWhoseRecordsAreSkipped() throws IOException {
    try (DataDisk disk = open("live")) {
      for (int segment = 0; segment < 2; segment++) {
        write(disk.openCopy(segment, Version.ZERO), KEYS, 200);
      }
    }
    List<Long> roots;
    try (DataDisk disk = open("live")) {
      LoopBuffers buffers = attach(disk);
      SegmentCopy quiet = disk.openCopy(0, Version.ZERO);
      SegmentCopy busy = disk.openCopy(1, Version.ZERO);
      disk.thread().start();
      // Runs until a checkpoint has noted what the busy store holds.
      while (disk.metadata().get("loaded/1") == null) {
        write(quiet, 10, 200);
        write(busy, KEYS, 200);
        settle(buffers);
      }
      write(busy, 10, 200);
      settle(buffers);
      disk.thread().close();

      assertTrue(buffers.stores().bufferedBytes() > 0);
      assertTrue(disk.pendingChanges().journalBytes() > KEYS * 200);
      roots = List.of(quiet.root(), busy.root());
      TestDisk.copyLive(disk, directory.resolve("live"), directory.resolve("killed"));
    }

    try (DataDisk disk = open("killed")) {
      assertEquals(
          roots,
          List.of(disk.openCopy(0, Version.ZERO).root(), disk.openCopy(1, Version.ZERO).root()));
    }
  }

  @Test
  void aStopLeavesLargeBuffersToTheJournalAndIsNoFailure() throws IOException {
    long root;
    try (DataDisk disk = open("live")) {
      disk.put(
          new SegmentRecord(
              ChainState.of(new Configuration(0, 1, SELF, List.of(SELF))), CopyMarks.EMPTY));
      LoopBuffers buffers = attach(disk);
      SegmentCopy copy = disk.openCopy(0, Version.ZERO);
      write(copy, KEYS, 1_000);
      buffers.stores().tick(0);
      root = copy.root();
    }
    assertFalse(Files.exists(directory.resolve("live/clean-stop")));
    Files.writeString(directory.resolve("live/boot"), "another boot");

    try (DataDisk disk = open("live")) {
      assertFalse(disk.failedBefore());
      assertEquals(CopyMarks.EMPTY, disk.segmentRecords().get(0).marks());
      assertNotEquals(0, root);
      assertEquals(root, disk.openCopy(0, Version.ZERO).root());
      TestDisk.copyLive(disk, directory.resolve("live"), directory.resolve("killed"));
    }
    try (DataDisk disk = open("killed")) {
      assertTrue(disk.failedBefore());
    }
  }

  @Test
  void aStopWithTimeWritesAllBuffersBack() {
    DataDisk disk = open("live");
    List<Long> roots = fillBuffers(disk);
    disk.close(System.nanoTime() + TimeUnit.HOURS.toNanos(1));

    assertTrue(Files.exists(directory.resolve("live/clean-stop")));
    try (DataDisk again = open("live")) {
      assertEquals(roots, roots(again));
    }
  }

  @Test
  void aStopWithoutTimeWritesTheOldestBuffersBackAndTheReplaySkipsThem() {
    DataDisk disk = open("live");
    List<Long> roots = fillBuffers(disk);
    disk.close(System.nanoTime());

    assertFalse(Files.exists(directory.resolve("live/clean-stop")));
    try (DataDisk again = open("live")) {
      assertEquals(Set.of("loaded/0", "loaded/1"), again.metadata().withPrefix("loaded/").keySet());
      assertEquals(roots, roots(again));
    }
  }

  /** Two of the buffers fit into one batch of a stop. */
  private List<Long> fillBuffers(DataDisk disk) {
    attach(disk);
    for (int segment = 0; segment < SEGMENTS; segment++) {
      write(disk.openCopy(segment, Version.ZERO), 100, 1_000);
    }
    return roots(disk);
  }

  private static List<Long> roots(DataDisk disk) {
    return IntStream.range(0, SEGMENTS)
        .mapToObj(segment -> disk.openCopy(segment, Version.ZERO).root())
        .toList();
  }

  private LoopBuffers attach(DataDisk disk) {
    return disk.attach(new LoopPlace(SELF, 0, 1, false), loop.eventLoop(), 0);
  }

  /** Ends with a round that began after all writes so far. */
  private void settle(LoopBuffers buffers) {
    do {
      buffers.stores().tick(nanos += TimeUnit.SECONDS.toNanos(1));
      loop.runPendingTasks();
    } while (buffers.stores().hasWork());
  }

  private void write(SegmentCopy copy, int keys, int valueBytes) {
    for (int key = 0; key < keys; key++) {
      Version version = new Version(1, ++sequence);
      Entry entry = Entry.of(version, EntryHeader.NEVER, 0, new byte[valueBytes]);
      copy.apply(new Write.Put(version, List.of(new Write.KeyedEntry(Key.of("k" + key), entry))));
    }
  }

  /** The quota claims enough data for changes to stay buffered. */
  private DataDisk open(String name) {
    NodeQuota quota = NodeQuota.unlimited(1);
    quota.ofLoop(0).measured(64 << 20, 0);
    DiskSettings settings =
        new DiskSettings(
            directory.resolve(name),
            false,
            Duration.ofMillis(20),
            0,
            new JournalSettings(1 << 20),
            1 << 18);
    return TestDisk.open(settings, SELF, quota);
  }
}
