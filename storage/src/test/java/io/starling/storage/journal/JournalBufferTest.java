package io.starling.storage.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.journal.JournalRecord.Removed;
import io.starling.storage.journal.JournalRecord.Reset;
import io.starling.storage.journal.JournalRecord.Written;
import io.starling.storage.record.EncodedEntries;
import io.starling.storage.segment.StoreFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JournalBufferTest {
  private static final JournalSettings SMALL = new JournalSettings(64 * 1024);
  private static final int LARGER_THAN_A_BUFFER = 200_000;

  /** The kinds of records that release 0.2.0 reads. */
  private static final Set<Integer> OLD_KINDS = Set.of(1, 2, 3, 4, 5);

  private static final int RECORDS_KIND = 6;

  @TempDir private Path directory;
  private boolean diskFull;
  private int level = FeatureLevel.LATEST;
  private int sequence;
  private FileJournal journal;

  @BeforeEach
  void open() {
    journal = FileJournal.open(directory, SMALL, bytes -> !diskFull, () -> level);
  }

  @AfterEach
  void close() {
    journal.close();
  }

  @Test
  void putsReachTheJournalOnlyWhenTheyAreFlushed() {
    JournalBuffer buffer = journal.newBuffer();
    List<Written> flushed = List.of(append(buffer, 1, 10), append(buffer, 2, 0));
    assertEquals(0, journal.position());

    buffer.flush();
    long position = journal.position();
    buffer.flush();
    append(buffer, 1, 10);

    assertEquals(position, journal.position());
    assertEquals(flushed, replayed());
  }

  @Test
  void whatRemovesDataIsWrittenAtOnceBehindThePutsBeforeIt() {
    Version version = new Version(2, 1);
    List<JournalRecord> expected = new ArrayList<>();
    for (JournalRecord removal :
        List.of(
            new Written(1, new Write.Floor(version)),
            new Written(1, new Write.Purge(version, Version.ZERO)),
            new Removed(1, Key.of("gone")),
            new Reset(1))) {
      JournalBuffer buffer = journal.newBuffer();
      expected.add(append(buffer, 1, 10));
      expected.add(removal);
      append(buffer, removal);
      assertEquals(expected, replayed());
    }
  }

  @Test
  void reservationsMoveIntoTheNextFile() throws IOException {
    JournalBuffer waiting = journal.newBuffer();
    JournalBuffer busy = journal.newBuffer();
    Written early = append(waiting, 1, 20_000);
    List<Written> expected = new ArrayList<>();
    while (files().size() < 3) {
      expected.add(append(busy, 2, 3_000));
      busy.flush();
    }
    diskFull = true;
    expected.addAll(fill(busy, 2));

    busy.flush();
    waiting.flush();

    expected.add(early);
    assertEquals(expected, replayed());
    assertNoFileHasGrown();
  }

  @Test
  void aFullDiskRefusesAppendsButNeverAFlush() throws IOException {
    JournalBuffer buffer = journal.newBuffer();
    diskFull = true;
    List<Written> expected = new ArrayList<>(fill(buffer, 1));
    assertTrue(expected.size() > 50, "the first file is used up");
    buffer.flush();
    assertNoFileHasGrown();

    diskFull = false;
    expected.add(append(buffer, 1, 1_000));
    buffer.flush();

    assertEquals(expected, replayed());
  }

  @Test
  void aRecordLargerThanTheBufferIsWrittenAtOnceAndInOrder() {
    JournalBuffer buffer = journal.newBuffer();
    JournalBuffer other = journal.newBuffer();
    Written aside = append(other, 2, 10_000);
    Written before = append(buffer, 1, 10);
    diskFull = true;
    assertThrows(StoreFullException.class, () -> append(buffer, 1, LARGER_THAN_A_BUFFER));
    diskFull = false;

    Written large = append(buffer, 1, LARGER_THAN_A_BUFFER);
    assertTrue(journal.position() > LARGER_THAN_A_BUFFER);
    Written after = append(buffer, 1, 10);
    other.flush();
    buffer.flush();

    assertEquals(List.of(before, large, aside, after), replayed());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void eachOfSeveralBuffersKeepsAllThatItAcceptedInOrder(long seed) throws IOException {
    Random random = new Random(seed);
    List<JournalBuffer> buffers = Stream.generate(journal::newBuffer).limit(4).toList();
    List<JournalRecord> accepted = new ArrayList<>();
    int refused = 0;
    for (int step = 0; step < 600; step++) {
      int segment = random.nextInt(buffers.size());
      diskFull ^= random.nextInt(40) == 0;
      if (random.nextInt(4) == 0) {
        buffers.get(segment).flush();
        continue;
      }
      try {
        accepted.add(
            append(buffers.get(segment), segment, random.nextInt(1 << random.nextInt(16))));
      } catch (StoreFullException full) {
        assertTrue(diskFull);
        refused++;
      }
    }
    diskFull = true;
    buffers.forEach(JournalBuffer::flush);

    assertTrue(refused > 0);
    assertEquals(bySegment(accepted), bySegment(replayed()));
    assertNoFileHasGrown();
  }

  @ParameterizedTest
  @ValueSource(ints = {FeatureLevel.STRINGS, FeatureLevel.DATA_TYPES})
  void writesOnlyTheOldKindsOfRecordsUntilTheUpgradeIsFinalized(int oldLevel) throws IOException {
    level = oldLevel;
    JournalBuffer buffer = journal.newBuffer();
    Write.Put put = put(10);
    List<JournalRecord> expected =
        new ArrayList<>(
            List.of(
                new Written(1, put),
                new Written(1, new Write.Put(put.version(), EncodedEntries.of(put.entries()))),
                new Written(1, new Write.Floor(put.version())),
                new Written(1, new Write.Purge(put.version(), Version.ZERO)),
                new Removed(1, Key.of("gone")),
                new Reset(1)));
    for (WriteAheadLog log : List.of(buffer, journal)) {
      expected.forEach(record -> append(log, record));
    }
    expected.addAll(List.copyOf(expected));
    assertEquals(OLD_KINDS, Set.copyOf(kinds()));

    level = FeatureLevel.ELASTIC;
    expected.add(append(buffer, 1, 10));
    buffer.flush();

    assertEquals(RECORDS_KIND, kinds().getLast());
    assertEquals(expected, replayed());
  }

  /** The kind is the highest byte of the first number of a record. */
  private List<Integer> kinds() throws IOException {
    ByteBuffer file =
        ByteBuffer.wrap(Files.readAllBytes(files().getFirst())).order(ByteOrder.LITTLE_ENDIAN);
    List<Integer> kinds = new ArrayList<>();
    for (int at = JournalFile.HEAD_LENGTH;
        at < journal.position();
        at += (int) Frame.length(file.getInt(at))) {
      kinds.add(file.getInt(at + Frame.HEAD_LENGTH) >>> 24);
    }
    return kinds;
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 100_000})
  void aStalledWriterHoldsNobodyUpAndLeavesNoGap(int valueLength) {
    journal.close();
    journal = FileJournal.open(directory, JournalSettings.DEFAULT, bytes -> true);
    List<Written> expected = new ArrayList<>();
    for (int segment = 1; segment <= 3; segment++) {
      expected.add(new Written(segment, put(valueLength)));
      stall(expected.getLast());
    }
    assertEquals(0, journal.position());

    JournalBuffer other = journal.newBuffer();
    expected.add(append(other, 4, 10));
    other.flush();

    assertEquals(expected, replayed());
  }

  @Test
  void aFileIsCompleteBeforeTheNextBegins() {
    Written stalled = new Written(1, put(10));
    stall(stalled);

    append(journal.newBuffer(), 2, 100_000);

    assertEquals(List.of(stalled), replayed());
  }

  @Test
  void aFileIsNeitherClosedNorUsedAgainUnderAStalledWriter() throws IOException {
    FileJournal.WriteTurn stalled = stall(new Written(1, put(10)));
    Path first = files().getFirst();
    JournalBuffer other = journal.newBuffer();
    append(other, 2, 100_000);
    other.flush();

    journal.cutBefore(journal.sync());
    assertTrue(Files.exists(first));
    long position = journal.position();
    journal.finishWrite(stalled);

    assertEquals(position, journal.position());
    journal.cutBefore(position);
    assertTrue(Files.notExists(first));
  }

  @Test
  void threadsThatWriteAtOnceKeepTheirRecordsInOrder() {
    List<Written> records =
        IntStream.range(0, 8_000).mapToObj(i -> new Written(i % 4, put(i % 300))).toList();

    bySegment(List.copyOf(records)).values().stream()
        .map(own -> CompletableFuture.runAsync(() -> flushEach(own), it -> new Thread(it).start()))
        .toList()
        .forEach(CompletableFuture::join);

    assertEquals(bySegment(List.copyOf(records)), bySegment(replayed()));
  }

  private void flushEach(List<JournalRecord> records) {
    JournalBuffer buffer = journal.newBuffer();
    for (JournalRecord record : records) {
      append(buffer, record);
      buffer.flush();
    }
  }

  /** Gives a record its place, as a thread does that then stands still. */
  private FileJournal.WriteTurn stall(Written record) {
    int payloadLength = (int) JournalCodec.length(record);
    byte[] frame = new byte[(int) Frame.length(payloadLength)];
    JournalCodec.encode(
        record,
        ByteBuffer.wrap(frame, Frame.HEAD_LENGTH, payloadLength).order(ByteOrder.LITTLE_ENDIAN));
    Frame.close(frame, 0, payloadLength, new CRC32C());
    return journal.beginWrite(frame, frame.length, journal.reserve(0, frame.length, 0), 0);
  }

  /** Appends until that is refused. */
  private List<Written> fill(JournalBuffer buffer, int segment) {
    List<Written> accepted = new ArrayList<>();
    assertThrows(
        StoreFullException.class,
        () -> {
          for (int i = 0; i < 100; i++) {
            accepted.add(append(buffer, segment, 1_000));
          }
        });
    return accepted;
  }

  private Written append(JournalBuffer buffer, int segment, int valueLength) {
    Written record = new Written(segment, put(valueLength));
    append(buffer, record);
    return record;
  }

  private static void append(WriteAheadLog log, JournalRecord record) {
    long position =
        switch (record) {
          case Written(int segment, Write write) -> log.append(segment, write);
          case Removed(int segment, Key key) -> log.appendRemoval(segment, key);
          case Reset(int segment) -> log.appendReset(segment);
        };
    assertTrue(position > 0);
  }

  private Write.Put put(int valueLength) {
    Version version = new Version(1, ++sequence);
    byte[] value = new byte[valueLength];
    Arrays.fill(value, (byte) sequence);
    Entry entry = Entry.of(version, EntryHeader.NEVER, 0, value);
    return new Write.Put(version, List.of(new KeyedEntry(Key.of("key " + sequence), entry)));
  }

  /** What the next process finds if this one dies now. */
  private List<JournalRecord> replayed() {
    journal.close();
    open();
    List<JournalRecord> records = new ArrayList<>();
    ReplaySummary summary = journal.replay((position, record) -> records.add(record));
    assertEquals(ReplaySummary.whole(records.size(), false), summary);
    return records;
  }

  private static Map<Integer, List<JournalRecord>> bySegment(List<JournalRecord> records) {
    return records.stream().collect(Collectors.groupingBy(JournalRecord::segment));
  }

  /** A write beyond the end of a file would take space that nobody has reserved. */
  private void assertNoFileHasGrown() throws IOException {
    long base = 0;
    for (Path file : files()) {
      assertEquals("%016x.journal".formatted(base), file.getFileName().toString());
      assertEquals(0, Files.size(file) % 4096, file.toString());
      base += Files.size(file);
    }
  }

  private List<Path> files() throws IOException {
    return FileJournal.sorted(directory).stream()
        .filter(path -> JournalFile.isName(path.getFileName().toString()))
        .toList();
  }
}
