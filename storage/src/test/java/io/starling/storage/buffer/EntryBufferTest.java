package io.starling.storage.buffer;

import static io.starling.storage.buffer.EntryBuffer.ABSENT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.Lookup;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class EntryBufferTest {
  private final RecordCopy copy = new RecordCopy();

  @Property(tries = 40)
  void holdsTheLatestChangeOfEachKeyUntilItIsRemoved(
      @ForAll long seed, @ForAll @IntRange(max = 4) int chainBits) {
    Random random = new Random(seed);
    EntryBuffer buffer = new EntryBuffer(1 << chainBits, random.nextInt(500), new RecordCopy());
    Map<Key, Entry> model = new TreeMap<>();
    for (int step = 1; step <= 1_500; step++) {
      Key key = Key.of("k" + random.nextInt(600));
      byte[] value = new byte[random.nextInt(1 << random.nextInt(15))];
      random.nextBytes(value);
      model.put(key, Entry.of(new Version(1, step), EntryHeader.NEVER, 0, value));
      buffer.put(EntryRecord.of(key, model.get(key)), Lookup.NO_PLACE);
    }

    while (!model.isEmpty()) {
      assertEquals(model, scanned(buffer, 1 << random.nextInt(6)));
      EntryBuffer.Group group = new EntryBuffer.Group(1 + random.nextInt(100));
      buffer.peek(group);
      for (int i = 0; i < group.count; i++) {
        EntryRecord record = copy.load(group.records[i], group.keyHashes[i]);
        Key key = record.key();
        assertEquals(group.addresses[i], buffer.find(new Lookup().of(key)));
        assertEquals(model.remove(key), record.entry());
        buffer.removeBefore(group.addresses[i + 1]);
        assertEquals(ABSENT, buffer.find(new Lookup().of(key)));
      }
    }
    assertTrue(buffer.isEmpty());
    buffer.free();
  }

  @Test
  void givesMemoryBackWhileItIsEmptied() {
    EntryBuffer buffer = new EntryBuffer(1, 0, new RecordCopy());
    for (int i = 0; i < 10_000; i++) {
      Entry entry =
          Entry.of(new Version(1, 1), EntryHeader.NEVER, 0, new byte[i % 100 == 0 ? 9_000 : 200]);
      buffer.put(EntryRecord.of(Key.of("key" + i), entry), Lookup.NO_PLACE);
    }
    long full = buffer.bytes();

    buffer.removeBefore(buffer.find(new Lookup().of(Key.of("key7500"))));

    assertTrue(buffer.bytes() < full / 3, buffer.bytes() + " of " + full);
    buffer.free();
  }

  private EntryRecord read(EntryBuffer buffer, int at) {
    return copy.load(buffer.recordOf(at), buffer.keyHash(at));
  }

  private Map<Key, Entry> scanned(EntryBuffer buffer, int sliceCount) {
    Map<Key, Entry> found = new TreeMap<>();
    for (int slice = 0; slice < sliceCount; slice++) {
      int wanted = slice;
      buffer.scan(
          slice,
          sliceCount,
          at -> {
            EntryRecord record = read(buffer, at);
            assertEquals(wanted, record.keyHash & (sliceCount - 1));
            assertNull(found.put(record.key(), record.entry()));
            return true;
          });
    }
    return found;
  }
}
