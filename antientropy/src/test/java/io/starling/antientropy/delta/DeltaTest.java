package io.starling.antientropy.delta;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.starling.antientropy.copy.FakeLog;
import io.starling.antientropy.copy.FakeStore;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class DeltaTest {
  private static final Version OLD = new Version(2, 8);
  private static final Version NEW = new Version(2, 9);

  private final Random random = new Random(1);
  private final DeltaEncoder encoder = new DeltaEncoder(/* forced= */ false);

  private static ByteString noise(Random random, int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return ByteString.copyFrom(bytes);
  }

  private static KeyedEntry entry(String key, Version version, ValueType type, ByteString value) {
    int flags = type.flags() | EntryHeader.BATCH;
    return new KeyedEntry(
        Key.of(key.getBytes(US_ASCII)),
        Entry.of(version, version.sequence() * 1_000, flags, value.toByteArray()));
  }

  private static SegmentCopy holding(List<KeyedEntry> entries) {
    SegmentCopy copy = SegmentCopy.open(0, new FakeStore(), new FakeLog(), Version.ZERO);
    long _ = copy.apply(new Write.Put(entries.getFirst().entry().version(), entries));
    return copy;
  }

  /** The size of a delta that another copy turns into the same write. */
  private int deltaBytes(List<KeyedEntry> before, List<KeyedEntry> write) {
    ByteString delta = encoder.encode(write, holding(before));
    assertEquals(new Write.Put(NEW, write), DeltaDecoder.decode(delta, NEW, holding(before)));
    return delta.size();
  }

  @Test
  void aNewDeadlineCostsNothingOfTheValue() {
    ByteString value = noise(random, 1 << 20);
    int bytes =
        deltaBytes(
            List.of(entry("k", OLD, ValueType.STRING, value)),
            List.of(entry("k", NEW, ValueType.STRING, value)));
    assertTrue(bytes < 30, bytes + " bytes");
  }

  @Test
  void aSplitPageTakesItsCellsFromTheOldOne() {
    ByteString page = noise(random, 1_000);
    ByteString added = noise(random, 30);
    ByteString left = page.substring(0, 203).concat(added).concat(page.substring(203, 501));
    int bytes =
        deltaBytes(
            List.of(entry("a", OLD, ValueType.PAGE, page)),
            List.of(
                entry("a", NEW, ValueType.PAGE, left),
                entry("b", NEW, ValueType.PAGE, page.substring(501))));
    assertTrue(bytes < 85, bytes + " bytes");
  }

  @Test
  void aReplacedValueTravelsWhole() {
    for (ValueType type : List.of(ValueType.STRING, ValueType.HASH)) {
      SegmentCopy copy = holding(List.of(entry("k", OLD, type, noise(random, 1_000))));
      assertNull(encoder.encode(List.of(entry("k", NEW, type, noise(random, 1_000))), copy));
      assertNull(encoder.encode(List.of(entry("new", NEW, type, noise(random, 1_000))), copy));
    }
  }

  @Test
  void needsTheVersionAndTheBytesOfItsBase() {
    ByteString value = noise(random, 200);
    ByteString delta =
        encoder.encode(
            List.of(entry("k", NEW, ValueType.HASH, value)),
            holding(List.of(entry("k", OLD, ValueType.HASH, value))));
    for (KeyedEntry held :
        List.of(
            entry("other", OLD, ValueType.HASH, value),
            entry("k", new Version(2, 7), ValueType.HASH, value),
            entry("k", OLD, ValueType.HASH, noise(random, 200)),
            entry("k", OLD, ValueType.HASH, value.substring(1)))) {
      assertNull(DeltaDecoder.decode(delta, NEW, holding(List.of(held))));
    }
  }

  /** Inserts, removes or replaces a few short ranges. */
  private static ByteString edited(ByteString value, Random random) {
    ByteString result = value;
    for (int edits = random.nextInt(4); edits > 0; edits--) {
      int from = random.nextInt(result.size() + 1);
      int to = Math.min(result.size(), from + random.nextInt(20));
      result =
          result
              .substring(0, from)
              .concat(noise(random, random.nextInt(20)))
              .concat(result.substring(to));
    }
    return result;
  }

  @Property(tries = 300)
  void editsAreRebuiltAndDamageIsNot(@ForAll long seed) {
    Random choice = new Random(seed);
    List<KeyedEntry> before = new ArrayList<>();
    List<KeyedEntry> write = new ArrayList<>();
    for (int i = choice.nextInt(1, 5); i > 0; i--) {
      int length = choice.nextInt(600, 3_000);
      ByteString value =
          choice.nextBoolean() ? noise(choice, length) : ByteString.copyFrom(new byte[length]);
      before.add(entry("k" + i, OLD, ValueType.LIST, value));
      write.add(entry("k" + i, NEW, ValueType.LIST, edited(value, choice)));
    }
    write.add(new KeyedEntry(Key.of(new byte[1]), Entry.tombstone(NEW, EntryHeader.BATCH)));
    int bytes = deltaBytes(before, write);
    assertTrue(bytes < 30 + 150 * before.size(), bytes + " bytes");

    byte[] delta = encoder.encode(write, holding(before)).toByteArray();
    ByteString cut = ByteString.copyFrom(delta, 0, choice.nextInt(delta.length));
    assertNull(DeltaDecoder.decode(cut, NEW, holding(before)));
    delta[choice.nextInt(delta.length)] = (byte) choice.nextInt();
    Write.Put other = DeltaDecoder.decode(ByteString.copyFrom(delta), NEW, holding(before));
    assertTrue(other == null || hashesOf(other.entries()).equals(hashesOf(write)));
  }

  private static List<Long> hashesOf(List<KeyedEntry> entries) {
    return entries.stream().map(each -> each.entry().header().valueHash()).toList();
  }
}
