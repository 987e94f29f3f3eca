package io.starling.storage.entry;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.record.EntryRecord;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompressionTest {
  private static final Version VERSION = new Version(3, 7);

  private static byte[] noise(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  private static byte[] json(int length) {
    Random random = new Random(length);
    StringBuilder text = new StringBuilder();
    while (text.length() < length) {
      text.append("{\"id\":").append(random.nextInt(100_000)).append(",\"state\":\"shipped\"},");
    }
    return Arrays.copyOf(text.toString().getBytes(US_ASCII), length);
  }

  private static byte[] stored(Compression compression, byte[] string) {
    return compression.apply(string, 0, string.length);
  }

  private static void assertReadsBack(byte[] string, int from, int to) {
    byte[] stored = stored(Compression.ALWAYS, string);
    CompressedString.Ranges ranges = (start, end) -> Arrays.copyOfRange(stored, start, end);
    assertArrayEquals(string, CompressedString.expand(stored));
    assertEquals(string.length, CompressedString.length(ranges, stored.length));
    assertArrayEquals(
        Arrays.copyOfRange(string, from, to),
        CompressedString.range(ranges, stored.length, from, to));
    assertEquals(
        string.length > 16 << 10,
        Entry.of(VERSION, 0, EntryHeader.COMPRESSED, stored).header().hasLargeValue());
  }

  @Property(tries = 200)
  void everyRangeReadsBack(
      @ForAll @IntRange(min = 1, max = 140_000) int length,
      @ForAll boolean random,
      @ForAll long seed) {
    Random choice = new Random(seed);
    int from = choice.nextInt(length);
    assertReadsBack(random ? noise(length) : json(length), from, choice.nextInt(from, length + 1));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 16_384, 16_385, 32_767, 32_768, 32_769, 65_536, Entry.VALUE_LENGTH_MAX})
  void theLastByteReadsBackAtEachBoundary(int length) {
    assertReadsBack(json(length), length - 1, length);
  }

  @Test
  void aShortRangeReadsOnlyItsBlock() {
    byte[] stored = stored(Compression.YES, json(1 << 20));
    int[] read = {0};
    CompressedString.Ranges counted =
        (start, end) -> {
          read[0] += end - start;
          return Arrays.copyOfRange(stored, start, end);
        };
    assertEquals(1, CompressedString.range(counted, stored.length, 500_000, 500_001).length);
    assertTrue(read[0] < stored.length / 16, read[0] + " bytes");
  }

  @Test
  void compressesFrom512BytesOnIfThatSavesAQuarter() {
    assertNull(stored(Compression.YES, json(511)));
    assertNotNull(stored(Compression.YES, json(512)));
    assertNull(stored(Compression.NO, json(100_000)));
    assertNull(stored(Compression.YES, noise(100_000)));
    byte[] text = Base64.getEncoder().encode(noise(3_000));
    Arrays.fill(text, 0, 800, (byte) 'A');
    assertNull(stored(Compression.YES, text));
    Arrays.fill(text, 0, 1_200, (byte) 'A');
    assertNotNull(stored(Compression.YES, text));
  }

  @ParameterizedTest
  @ValueSource(ints = {512, 1_000, 4_096, 100_000})
  void samplesTellRandomDataFromRepeatedData(int length) {
    int recognised = 0;
    for (int period = 40; period < 240; period++) {
      byte[] noise = noise(length + period);
      byte[] token = Base64.getEncoder().encode(noise);
      for (byte[] data : List.of(noise, token)) {
        recognised += RandomData.isLikely(data, period, length) ? 1 : 0;
        byte[] repeated = new byte[length];
        for (int at = 0; at < length; at++) {
          repeated[at] = data[at % period];
        }
        assertNotNull(stored(Compression.YES, repeated), "period " + period);
      }
      assertFalse(RandomData.isLikely(json(length + period), period, length));
    }
    assertTrue(recognised >= 390, recognised + " of 400");
  }

  @Test
  void aStringThatWouldOutgrowAnEntryStaysAsItIs() {
    assertNull(stored(Compression.ALWAYS, noise(Entry.VALUE_LENGTH_MAX)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, EntryHeader.BATCH})
  void theFlagSurvivesARecordAndMeansNothingElse(int batch) {
    byte[] string = json(600);
    Entry entry =
        Entry.of(VERSION, 5_000, EntryHeader.COMPRESSED | batch, stored(Compression.YES, string));
    EntryRecord record = EntryRecord.of(Key.of(new byte[] {'k'}), entry);
    assertTrue(EntryRecord.isWellFormed(record.keyBytes, 0, record.end));
    assertEquals(entry, record.entry());
    EntryHeader header = record.header();
    assertTrue(header.isCompressed() && header.isHead());
    assertFalse(header.hasExpiringFields());
    assertEquals(ValueType.STRING.flags(), header.valueFlags());
    Entry expanded = CompressedString.expand(entry);
    assertEquals(batch, expanded.header().flags());
    assertArrayEquals(string, expanded.value());
  }
}
