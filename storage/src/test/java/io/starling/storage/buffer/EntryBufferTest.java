package io.starling.storage.buffer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.Lookup;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EntryBufferTest {
  private final EntryBuffer buffer = new EntryBuffer();
  private final Entry entry = Entry.of(new Version(1, 1), EntryHeader.NEVER, 0, new byte[8_000]);
  private final List<EntryRecord> records =
      IntStream.range(0, 64).mapToObj(i -> EntryRecord.of(Key.of("key" + i), entry)).toList();

  @Test
  void keepsItsArrayThroughAShortRoundButNotThroughMany() {
    allocatedInRound(64);
    allocatedInRound(1);
    assertTrue(allocatedInRound(64) < 32_000);

    IntStream.range(0, 50).forEach(round -> allocatedInRound(1));
    assertTrue(allocatedInRound(64) > 64_000);
  }

  @Test
  void freesItsArrayAfterThreeEmptyRounds() {
    IntStream.of(64, 0, 0, 0).forEach(this::allocatedInRound);
    assertTrue(allocatedInRound(64) > 64_000);
  }

  private long allocatedInRound(int entries) {
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    EntryBuffer.Chain chain = buffer.newChain();
    records.subList(0, entries).forEach(record -> buffer.put(chain, record, Lookup.NO_PLACE));
    buffer.reset();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
