package io.starling.node.command.paged;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.FakeSegment;
import io.starling.node.command.Words;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class TreeLawsTest {
  private static final Key KEY = Key.of("k");

  private static PagedValue open(FakeSegment segment) {
    return PagedValue.openOrEmpty(segment, KEY, ValueType.LIST);
  }

  /** Some are long and share a prefix, so that keys and separators overflow. */
  private static byte[] element(Random random) {
    return Words.bytes(
        "x".repeat(random.nextInt(4) == 0 ? 20 * random.nextInt(4) : 0) + random.nextInt(400));
  }

  @Property(tries = 30)
  void behavesLikeASortedMap(@ForAll long seed) {
    Random random = new Random(seed);
    FakeSegment segment = new FakeSegment(0);
    segment.pages().setPageBytes(64 << random.nextInt(3));
    TreeMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);
    PagedValue value = open(segment);
    for (int step = 0; step < 3_000; step++) {
      Tree tree = value.tree(0);
      byte[] key = element(random);
      assertArrayEquals(model.get(key), tree.get(key));
      assertEquals(model.headMap(key).size(), tree.rankOf(key));
      Cursor cursor = tree.seek(key);
      assertArrayEquals(model.ceilingKey(key), cursor.isValid() ? cursor.key() : null);
      cursor.previous();
      assertArrayEquals(model.lowerKey(key), cursor.isValid() ? cursor.key() : null);
      if (random.nextInt(10) < (step % 2_000 < 800 ? 8 : 1)) {
        byte[] mapped = element(random);
        assertEquals(model.put(key, mapped) == null, tree.put(key, mapped));
      } else {
        assertEquals(model.remove(key) != null, tree.remove(key));
      }
      if (random.nextBoolean()) {
        value.save();
        value = open(segment);
      }
    }
    assertHoldsAndFrees(List.copyOf(model.values()), value, segment);
  }

  /** A search pads short keys with zeros, and a change may reuse the position of the last read. */
  @Property(tries = 30)
  void ordersKeysOfExtremeBytesWhateverWasReadBefore(@ForAll long seed) {
    Random random = new Random(seed);
    FakeSegment segment = new FakeSegment(0);
    TreeMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);
    PagedValue value = open(segment);
    Tree tree = value.tree(0);
    byte[] read = Tree.EMPTY;
    for (int step = 0; step < 2_000; step++) {
      byte[] key = new byte[random.nextInt(11)];
      for (int i = 0; i < key.length; i++) {
        key[i] = (byte) (random.nextInt(3) > 0 ? 0 : random.nextBoolean() ? 1 : 0xff);
      }
      assertEquals(model.headMap(key).size(), tree.rankOf(key));
      byte[] changed = random.nextBoolean() ? key : read;
      switch (random.nextInt(4)) {
        case 0 -> {
          read = key;
          assertArrayEquals(model.get(key), tree.get(key));
        }
        case 1 -> assertEquals(model.remove(changed) != null, tree.remove(changed));
        default -> {
          byte[] mapped = element(random);
          assertEquals(model.put(changed, mapped) == null, tree.put(changed, mapped));
        }
      }
    }
    assertHoldsAndFrees(List.copyOf(model.values()), value, segment);
  }

  @Property(tries = 30)
  void behavesLikeAList(@ForAll long seed) {
    Random random = new Random(seed);
    FakeSegment segment = new FakeSegment(0);
    List<byte[]> model = new ArrayList<>();
    for (int step = 0; step < 2_000; step++) {
      PagedValue value = open(segment);
      int rank = Math.clamp(random.nextLong(-model.size(), 2L * model.size() + 1), 0, model.size());
      if (step > 1_900 || random.nextInt(100) > 0) {
        model.add(rank, element(random));
        value.tree(0).insert(value.tree(0).at(rank), Tree.EMPTY, model.get(rank));
      } else {
        int count = random.nextInt(model.size() - rank + 1);
        model.subList(rank, rank + count).clear();
        value.tree(0).removeRange(rank, count);
      }
      value.save();
    }
    assertHoldsAndFrees(model, open(segment), segment);
  }

  @Property(tries = 30)
  void aSequenceBehavesLikeAListAcrossItsBuffers(@ForAll long seed) {
    Random random = new Random(seed);
    FakeSegment segment = new FakeSegment(0);
    List<byte[]> model = new ArrayList<>();
    for (int step = 0; step < 4_000; step++) {
      if (step % 700 == 0) {
        segment.pages().setPageBytes(64 << random.nextInt(4));
      }
      PagedValue value = open(segment);
      Sequence sequence = new Sequence(value);
      int near = Math.clamp(random.nextInt(-30, 30), 0, model.size());
      int gap = random.nextBoolean() ? near : model.size() - near;
      int rank = Math.min(gap, model.size() - 1);
      int count = Math.min(random.nextInt(12), model.size() - gap);
      byte[] element = element(random);
      List<byte[]> read = new ArrayList<>();
      sequence.forEach(gap, count, read::add);
      assertArrayEquals(model.subList(gap, gap + count).toArray(), read.toArray());
      if (model.isEmpty() || random.nextInt(10) < (step % 2_000 < 800 ? 8 : 2)) {
        model.add(gap, element);
        sequence.insert(gap, element);
        assertTrue(ranksOf(sequence, element, random.nextBoolean()).contains(gap));
      } else if (random.nextInt(20) == 0) {
        model.subList(gap, gap + count).clear();
        sequence.removeRange(gap, count);
      } else if (random.nextInt(5) == 0) {
        assertArrayEquals(model.set(rank, element), sequence.get(rank));
        sequence.set(rank, element);
      } else {
        assertArrayEquals(model.remove(rank), sequence.remove(rank));
      }
      assertEquals(model.size(), value.size());
      value.save();
    }
    PagedValue value = open(segment);
    new Sequence(value).removeRange(0, model.size());
    assertHoldsAndFrees(List.of(), value, segment);
  }

  /** Large enough that the batch is applied, and the buffer of pages is emptied, several times. */
  @Property(tries = 1)
  void aBatchBehavesLikeItsChangesInTurn(@ForAll long seed) {
    Random random = new Random(seed);
    FakeSegment segment = new FakeSegment(0);
    TreeMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);
    PagedValue value = open(segment);
    TreeBatch batch = new TreeBatch(value.tree(0));
    for (int step = 0; step < 40_000; step++) {
      byte[] key =
          Words.bytes(
              step < 10_000
                  ? "z" + (100_000 + step)
                  : Words.text(element(random)) + random.nextInt(20));
      if (random.nextInt(3) == 0) {
        model.remove(key);
        batch.remove(key);
      } else {
        model.put(key, element(random));
        batch.put(key, model.get(key));
      }
    }
    batch.finish();
    assertTrue(segment.pages().count() > 1_000, "pages are passed on before the value is saved");
    model.forEach((key, mapped) -> assertArrayEquals(mapped, value.tree(0).get(key)));
    assertHoldsAndFrees(List.copyOf(model.values()), value, segment);
  }

  private static List<Integer> ranksOf(Sequence sequence, byte[] element, boolean forward) {
    List<Integer> ranks = new ArrayList<>();
    sequence.findRanks(element, forward, sequence.size(), ranks::add);
    return ranks;
  }

  private static void assertHoldsAndFrees(
      List<byte[]> expected, PagedValue value, FakeSegment segment) {
    Cursor cursor = value.tree(0).at(0);
    for (byte[] element : expected) {
      assertArrayEquals(element, cursor.value());
      cursor.next();
    }
    assertFalse(cursor.isValid());
    value.tree(0).removeRange(0, expected.size());
    value.save();
    PageExtent extent = PageExtent.ofHead(segment.get(KEY).value());
    assertEquals(segment.pages().count(), extent.pageCount());
    assertEquals(segment.pages().storedBytes(), extent.bytes());
    assertEquals(extent.lastPage() / 33, extent.pageCount(), "only the free list remains");
  }
}
