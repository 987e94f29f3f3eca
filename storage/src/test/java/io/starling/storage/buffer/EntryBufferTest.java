package io.starling.storage.buffer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EntryBufferTest {
  private final EntryBuffer buffer = new EntryBuffer();
  private final List<Key> keys = IntStream.range(0, 64).mapToObj(i -> Key.of("key" + i)).toList();
  private final Entry entry = Entry.of(new Version(1, 1), EntryHeader.NEVER, 0, new byte[1_000]);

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
    keys.subList(0, entries).forEach(key -> buffer.put(key, entry));
    buffer.reset();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
