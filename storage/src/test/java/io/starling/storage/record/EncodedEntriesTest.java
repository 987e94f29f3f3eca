package io.starling.storage.record;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class EncodedEntriesTest {
  private static final Version VERSION = new Version(3, 17);
  private static final int KEY_LENGTH = 0;
  private static final int STORED_LENGTH = 4;
  private static final int KEY = 8;

  @Property(tries = 300)
  void parsesWhatItEncoded(@ForAll long seed) {
    Random random = new Random(seed);
    Version version = new Version(random.nextLong(1L << 32), random.nextLong(Long.MAX_VALUE));
    List<KeyedEntry> entries = entries(random, version);

    EncodedEntries encoded = EncodedEntries.of(entries);
    EncodedEntries parsed = parse(encoded.bytes().clone(), entries.size(), version);

    assertEquals(entries, parsed);
    for (EncodedEntries each : List.of(encoded, parsed)) {
      assertEquals(
          entries.stream().mapToInt(it -> it.key().length() + it.entry().value().length).sum(),
          each.contentBytes());
      assertEquals(
          new Write.Put(version, entries).setsValue(),
          EncodedEntries.setsValue(new Write.Put(version, each)));
      assertEquals(
          entries.stream().anyMatch(it -> it.entry().header().type() == ValueType.SYSTEM),
          each.hasSystemEntry());
      entries.forEach(it -> assertTrue(EncodedEntries.hasKey(each, it.key())));
      assertFalse(EncodedEntries.hasKey(each, Key.of(new byte[30])));
    }
  }

  @Property(tries = 300)
  void allEncodersMakeTheSameRecordAndAMapAcceptsItsHead(@ForAll long seed) {
    KeyedEntry only = entries(new Random(seed), VERSION).getFirst();
    Key key = only.key();
    byte[] value = only.entry().value();
    ByteBuffer request = ByteBuffer.allocate(5 + key.length() + value.length);
    request.position(3).put(key.bytes()).put(value);
    Lookup lookup = new Lookup().of(request.array(), 3, key.length(), key.placementHash());

    EntryRecord record = EntryRecord.of(key, only.entry());

    assertArrayEquals(record.keyBytes, EncodedEntries.of(List.of(only)).bytes());
    assertArrayEquals(
        record.keyBytes,
        EncodedEntries.ofOne(lookup, only.entry().header(), request.array(), 3 + key.length())
            .bytes());
    assertEquals(only, new KeyedEntry(record.key(), record.entry()));
    assertEquals(key.placementHash(), EntryRecord.keyHashAt(record.keyBytes, 0));
    assertEquals(record.keyBytes.length, EntryRecord.endOf(record.keyBytes, 0));
    int headLength = record.valueOffset() - record.headOffset;
    System.arraycopy(record.keyBytes, record.headOffset, lookup.head, 0, headLength);
    assertTrue(lookup.decodeHead(record.end - record.headOffset));
    assertEquals(only.entry().header(), lookup.header());
  }

  @Property(tries = 2_000)
  void refusesDamageOrReadsItWithinItsBounds(@ForAll long seed) {
    Random random = new Random(seed);
    List<KeyedEntry> entries = entries(random, VERSION);
    byte[] bytes = EncodedEntries.of(entries).bytes();
    for (int left = 1 + random.nextInt(3); left > 0; left--) {
      bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
    }
    EncodedEntries parsed;
    try {
      parsed = parse(bytes, entries.size(), VERSION);
    } catch (IllegalArgumentException refused) {
      return;
    }

    for (KeyedEntry each : parsed) {
      assertEquals(VERSION, each.entry().version());
      assertTrue(!each.entry().isTombstone() || each.entry().value().length == 0);
    }
    assertEquals(
        parsed, parse(EncodedEntries.of(List.copyOf(parsed)).bytes(), parsed.size(), null));
  }

  @Example
  void refusesAWrongLengthCountOrVersion() {
    byte[] bytes = sample();
    assertEquals(1, parse(bytes, 1, VERSION).size());
    for (int length = 0; length <= bytes.length + KEY; length++) {
      if (length != bytes.length) {
        assertRefused(Arrays.copyOf(bytes, length), 1, VERSION);
      }
    }
    for (int count : new int[] {-1, 0, 2, Integer.MAX_VALUE}) {
      assertRefused(bytes, count, VERSION);
    }
    assertRefused(new byte[0], 0, VERSION);
    assertRefused(bytes, 1, new Version(3, 18));
    assertRefused(bytes, 1, new Version(4, 17));
  }

  @Example
  void refusesImpossibleFields() {
    for (int field : new int[] {KEY_LENGTH, STORED_LENGTH}) {
      for (int length : new int[] {-1, Integer.MIN_VALUE, Integer.MAX_VALUE, 24, 1 << 20}) {
        byte[] bytes = sample();
        RecordLayout.putInt(bytes, field, length);
        assertRefused(bytes, 1, VERSION);
      }
    }
    // The value is too short to hold a deadline, and too long for a tombstone.
    for (int flag :
        new int[] {RecordLayout.IN_PARTS, RecordLayout.EXPIRES, EntryHeader.TOMBSTONE}) {
      byte[] bytes = sample();
      bytes[KEY + 1 + RecordLayout.FLAGS] |= (byte) flag;
      assertRefused(bytes, 1, VERSION);
    }
  }

  @Example
  void takesTheLargestKeyAndValueAndNoMore() {
    assertEquals(
        1, parse(record(Key.STORED_LENGTH_MAX, Entry.VALUE_LENGTH_MAX), 1, VERSION).size());
    assertRefused(record(Key.STORED_LENGTH_MAX + 1, 0), 1, VERSION);
    assertRefused(record(0, Entry.VALUE_LENGTH_MAX + 1), 1, VERSION);
  }

  private static byte[] sample() {
    return record(1, 5);
  }

  private static byte[] record(int keyLength, int valueLength) {
    byte[] bytes = new byte[EntryRecord.length(keyLength, valueLength, EntryHeader.NEVER)];
    RecordLayout.putInt(bytes, KEY_LENGTH, keyLength);
    RecordLayout.putInt(bytes, STORED_LENGTH, RecordLayout.FIXED_LENGTH + valueLength);
    EntryHeader header = new EntryHeader(VERSION, EntryHeader.NEVER, 0, valueLength, 0);
    assertEquals(RecordLayout.FIXED_LENGTH, RecordLayout.writeHead(header, bytes, KEY + keyLength));
    return bytes;
  }

  private static void assertRefused(byte[] bytes, int count, Version version) {
    assertThrows(IllegalArgumentException.class, () -> parse(bytes, count, version));
  }

  private static EncodedEntries parse(byte[] bytes, int count, Version version) {
    return EncodedEntries.parse(bytes, count, version, new EntryRecord());
  }

  private static List<KeyedEntry> entries(Random random, Version version) {
    return Stream.generate(() -> new KeyedEntry(Key.of(bytes(random, 20)), entry(random, version)))
        .limit(1 + random.nextInt(4))
        .toList();
  }

  private static Entry entry(Random random, Version version) {
    int batch = random.nextBoolean() ? EntryHeader.BATCH : 0;
    int passing = random.nextBoolean() ? EntryHeader.PASSING : 0;
    if (random.nextInt(4) == 0) {
      return Entry.tombstone(version, batch | passing);
    }
    List<ValueType> types = List.of(ValueType.values());
    ValueType type = types.get(random.nextInt(types.size()));
    int more = type == ValueType.SYSTEM ? passing : random.nextInt(2) * EntryHeader.PAGED;
    long deadline = random.nextBoolean() ? EntryHeader.NEVER : random.nextLong(1, Long.MAX_VALUE);
    return Entry.of(version, deadline, type.flags() | batch | more, bytes(random, 40));
  }

  private static byte[] bytes(Random random, int lengthBound) {
    byte[] bytes = new byte[random.nextInt(lengthBound)];
    random.nextBytes(bytes);
    return bytes;
  }
}
