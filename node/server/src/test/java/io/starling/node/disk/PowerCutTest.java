package io.starling.node.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.gossip.agreement.ChainState;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.loop.LoopBuffers;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A data directory of which any subset of the unsynced pages, journal included, reached the disk.
 */
class PowerCutTest {
  private static final NodeId SELF = new NodeId(1, 1);
  private static final int PAGE = 4096;
  private static final int CUTS = 12;

  @TempDir private Path directory;
  private final SplittableRandom random = new SplittableRandom(7);

  /** The root after each write. */
  private final List<Long> roots = new ArrayList<>();

  private int syncedWrites;

  @Test
  void aSingleCopyComesBackAsAPrefixWithAllThatWasSynced() throws Exception {
    runNode(/* buffered= */ true);
    Set<Integer> lengths = new TreeSet<>();
    for (int cut = 0; cut < CUTS; cut++) {
      int writes = recover(cut);
      assertTrue(writes >= syncedWrites, "cut " + cut + " left a prefix of " + writes);
      lengths.add(writes);
    }
    assertTrue(lengths.size() > 2, "the cuts lose different suffixes");
  }

  @Test
  void withoutTheBufferItDoesNot() throws Exception {
    runNode(/* buffered= */ false);
    assertEquals(0, recover(0));
  }

  @Test
  void aGapInTheSyncedJournalIsDamageAndCutsNothing() throws Exception {
    runNode(/* buffered= */ true);
    Path first = files(directory.resolve("last/journal")).getFirst();
    byte[] bytes = Files.readAllBytes(first);
    bytes[100] ^= 1;
    Files.write(first, bytes);
    Files.writeString(directory.resolve("last/boot"), "another boot");
    try (DataDisk disk = open("last")) {
      assertEquals(roots.size(), disk.openCopy(0, Version.ZERO).highestVersion().sequence());
      assertFalse(disk.segmentRecords().get(0).marks().isComplete());
    }
  }

  @Test
  void aGapInTheSyncedPartOfTheLastFileIsDamageToo() throws Exception {
    runNode(/* buffered= */ true);
    Path last =
        files(directory.resolve("synced/journal")).stream()
            .filter(file -> file.toString().endsWith(".journal"))
            .toList()
            .getLast();
    byte[] bytes = Files.readAllBytes(last);
    bytes[100] ^= 1;
    Files.write(last, bytes);
    Files.writeString(directory.resolve("synced/boot"), "another boot");
    try (DataDisk disk = open("synced")) {
      assertFalse(disk.segmentRecords().get(0).marks().isComplete());
    }
  }

  /** Leaves the files as of a checkpoint, of the journal's last sync, and of the last write. */
  private void runNode(boolean buffered) throws Exception {
    try (DataDisk disk = open("live")) {
      disk.put(
          new SegmentRecord(
              ChainState.of(new Configuration(0, 1, SELF, List.of(SELF))), CopyMarks.EMPTY));
      write(disk.openCopy(0, Version.ZERO), 300);
    }
    copy("live", "checkpoint");
    EmbeddedChannel loop = new EmbeddedChannel();
    try (DataDisk disk = open("live")) {
      Optional<LoopBuffers> buffers =
          buffered
              ? Optional.of(disk.attach(new LoopPlace(SELF, 0, 1, false), loop.eventLoop(), 0))
              : Optional.empty();
      LongConsumer tick = nanos -> buffers.ifPresent(each -> each.stores().tick(nanos));
      SegmentCopy copy = disk.openCopy(0, Version.ZERO);
      write(copy, 100);
      // As a loop does before it asks for a sync.
      buffers.ifPresent(each -> each.journal().flush());
      disk.thread().start();
      CompletableFuture<Void> synced = new CompletableFuture<>();
      disk.thread().whenLogSynced(ImmediateEventExecutor.INSTANCE, () -> synced.complete(null));
      synced.get(30, TimeUnit.SECONDS);
      disk.thread().close();

      syncedWrites = roots.size();
      tick.accept(TimeUnit.SECONDS.toNanos(1));
      copyLive(disk, "live", "synced");
      write(copy, 100);
      tick.accept(TimeUnit.SECONDS.toNanos(2));
      copyLive(disk, "live", "last");
    }
  }

  private void write(SegmentCopy copy, int count) {
    for (int i = 0; i < count; i++) {
      Version version = new Version(1, roots.size() + 1L);
      List<Write.KeyedEntry> entries = new ArrayList<>();
      for (int key : random.ints(0, 200).distinct().limit(4).toArray()) {
        byte[] value = new byte[random.nextInt(600)];
        random.nextBytes(value);
        entries.add(
            new Write.KeyedEntry(
                Key.of("k" + key), Entry.of(version, 0, EntryHeader.BATCH, value)));
      }
      copy.apply(new Write.Put(version, entries));
      roots.add(copy.root());
    }
  }

  /** How many writes the copy holds after a cut, and after a crash that follows; 0 if no prefix. */
  private int recover(int cut) throws IOException {
    String name = "cut" + cut;
    copy("last", name);
    revertPages(name, "segments", "checkpoint", 2);
    revertPages(name, "journal", "synced", 2 + 3 * cut);
    Files.writeString(directory.resolve(name).resolve("boot"), "another boot");
    long root;
    try (DataDisk disk = open(name)) {
      root = disk.openCopy(0, Version.ZERO).root();
      assertTrue(disk.segmentRecords().get(0).marks().isComplete());
      copyLive(disk, name, name + "-crashed");
    }
    try (DataDisk disk = open(name + "-crashed")) {
      assertEquals(root, disk.openCopy(0, Version.ZERO).root());
    }
    return roots.indexOf(root) + 1;
  }

  private void revertPages(String name, String part, String durable, int oneOf) throws IOException {
    for (Path file : files(directory.resolve(name).resolve(part))) {
      Path before = directory.resolve(durable).resolve(part).resolve(file.getFileName());
      byte[] bytes = Files.readAllBytes(file);
      byte[] old = Files.exists(before) ? Files.readAllBytes(before) : new byte[bytes.length];
      for (int at = 0; at < bytes.length; at += PAGE) {
        if (random.nextInt(oneOf) == 0) {
          System.arraycopy(old, at, bytes, at, Math.min(PAGE, bytes.length - at));
        }
      }
      Files.write(file, bytes);
    }
  }

  private DataDisk open(String name) {
    DataDisk disk =
        TestDisk.open(
            new DiskSettings(
                directory.resolve(name),
                false,
                Duration.ofHours(1),
                0,
                new JournalSettings(64 << 10),
                1L << 30),
            SELF);
    // Checkpoints and the deletion of replaced files would sync behind the back of the test.
    disk.storeThread().close();
    return disk;
  }

  private void copyLive(DataDisk disk, String from, String to) throws IOException {
    TestDisk.copyLive(disk, directory.resolve(from), directory.resolve(to));
  }

  private void copy(String from, String to) throws IOException {
    Path source = directory.resolve(from);
    for (Path file : files(source)) {
      Path target = directory.resolve(to).resolve(source.relativize(file));
      Files.createDirectories(target.getParent());
      Files.copy(file, target);
    }
  }

  private static List<Path> files(Path root) throws IOException {
    try (Stream<Path> paths = Files.walk(root)) {
      return paths.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
