package io.starling.node.transaction.evaluation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.keyspace.Change;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class HeadTableTest {
  private static final int[] LENGTHS = {0, 1, 7, 64, 300, 1_023, 1_024, 1_025, 70_000};

  @Property(tries = 30)
  void behavesAsAnOrderedMap(@ForAll long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    HeadTable table = new HeadTable();
    Map<DatabaseKey, Entry> model = new LinkedHashMap<>();
    for (int step = 0; step < 1_000; step++) {
      DatabaseKey name = drawName(random);
      int found = table.find(name);
      assertEquals(model.get(name), table.hasHead(found) ? table.entryAt(found) : null);
      Entry head = random.nextInt(5) == 0 ? null : drawHead(random);
      table.set(table.add(name), head);
      model.put(name, head);
    }

    assertEquals(model.size(), table.keyCount());
    model.values().removeIf(Objects::isNull);
    List<Map.Entry<DatabaseKey, Entry>> shown = new ArrayList<>();
    table.forEach((name, head) -> shown.add(Map.entry(name, head)));
    assertEquals(List.copyOf(model.entrySet()), shown);
    assertEquals(model.size(), table.headCount());
  }

  @Example
  void keysWithOneHashStayApart() {
    HeadTable table = new HeadTable();
    for (int i = 0; i < 200; i++) {
      assertEquals(
          i % 100, table.add(new DatabaseKey(0, Key.of(new byte[] {(byte) (i % 100)}, -1))));
    }
  }

  private static DatabaseKey drawName(SplittableRandom random) {
    String key = Integer.toString(random.nextInt(10)).repeat(drawLength(random));
    return new DatabaseKey(random.nextInt(-1, 2), Key.of(key));
  }

  private static Entry drawHead(SplittableRandom random) {
    byte[] value = new byte[drawLength(random)];
    random.nextBytes(value);
    return random.nextInt(5) == 0
        ? HeadTable.REMOVED
        : new Change(value, random.nextLong(), random.nextBoolean() ? 0 : EntryHeader.PAGED)
            .preview();
  }

  private static int drawLength(SplittableRandom random) {
    return LENGTHS[random.nextInt(LENGTHS.length)];
  }
}
