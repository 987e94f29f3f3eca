package io.starling.storage.id;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

final class HashSlotTest {
  @Test
  void agreesWithTheCheckValueOfCrc16Xmodem() {
    assertEquals(0x31C3 % HashSlot.COUNT, slot("123456789"));
  }

  @Test
  void agreesWithWhatRedisClusterAnswersToClusterKeyslot() {
    assertEquals(12_182, slot("foo"));
    assertEquals(5_061, slot("bar"));
    assertEquals(866, slot("hello"));
    assertEquals(0, slot(""));
  }

  @Test
  void hashesOnlyTheFirstHashTag() {
    assertEquals(slot("user1000"), slot("{user1000}.following"));
    assertEquals(slot("bar"), slot("foo{bar}{zap}"));
    assertEquals(slot("{bar"), slot("foo{{bar}}zap"));
  }

  @Test
  void hashesTheWholeKeyWhenTheTagIsEmptyOrOpen() {
    assertEquals(HashSlot.of(bytes("foo{}{bar}")), slot("foo{}{bar}"));
    assertTrue(slot("foo{}{bar}") != slot("bar"));
    assertTrue(slot("foo{bar") != slot("bar"));
    assertTrue(slot("}foo{") != slot("foo"));
  }

  @Property
  void everyKeyHasASlotAndItsTagHasTheSame(@ForAll byte[] prefix, @ForAll byte[] suffix) {
    byte[] tag = bytes("tag");
    byte[] key = concatenate(without(prefix), bytes("{tag}"), suffix);
    assertEquals(HashSlot.of(tag), HashSlot.of(key));
    assertTrue(HashSlot.of(prefix) >= 0 && HashSlot.of(prefix) < HashSlot.COUNT);
  }

  @Property
  void everySlotLiesWithinTheBoundsOfItsSegment(
      @ForAll @IntRange(max = 16_383) int slot, @ForAll @IntRange(max = 14) int bits) {
    SegmentLayout layout = new SegmentLayout(1 << bits);
    int segment = layout.segmentOfSlot(slot);
    assertTrue(layout.firstSlot(segment) <= slot && slot <= layout.lastSlot(segment));
    assertTrue(segment >= 0 && segment < layout.segmentCount());
  }

  @Property
  void agreesWithTheCrcComputedBitByBit(@ForAll byte[] bytes) {
    byte[] key = without(bytes);
    int crc = 0;
    for (byte each : key) {
      crc ^= each << 8;
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc << 1) ^ ((crc & 0x8000) == 0 ? 0 : 0x1021);
      }
    }
    assertEquals(crc & (HashSlot.COUNT - 1), HashSlot.of(key));
  }

  private static byte[] without(byte[] bytes) {
    byte[] copy = bytes.clone();
    for (int i = 0; i < copy.length; i++) {
      copy[i] = copy[i] == '{' ? (byte) 'x' : copy[i];
    }
    return copy;
  }

  private static byte[] concatenate(byte[]... parts) {
    var out = new java.io.ByteArrayOutputStream();
    for (byte[] part : parts) {
      out.writeBytes(part);
    }
    return out.toByteArray();
  }

  private static int slot(String key) {
    return HashSlot.of(bytes(key));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void findsATagAtAnyOffsetAmongAnyBytes() {
    for (int filler = 0; filler < 256; filler++) {
      for (int offset = 0; offset < 20 && filler != '{' && filler != '}'; offset++) {
        String around = Character.toString(filler).repeat(offset);
        assertEquals(
            HashSlot.of((around + "t").getBytes(ISO_8859_1)),
            HashSlot.of((around + "{" + around + "t}" + around).getBytes(ISO_8859_1)));
      }
    }
  }
}
