package io.starling.node.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.starling.storage.entry.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

final class ChangeTableTest {
  @Property(tries = 200)
  void agreesWithALinkedMapThroughRollbacks(@ForAll long seed) {
    Random random = new Random(seed);
    ChangeTable table = new ChangeTable();
    Map<Key, Change> model = new LinkedHashMap<>();
    for (int step = 0; step < 100; step++) {
      Key key = Key.of("k" + random.nextInt(30));
      Change change = new Change(null, step, 0);
      assertEquals(model.get(key), table.get(key));
      assertEquals(model.put(key, change), table.put(key, change));
      if (random.nextInt(12) == 0) {
        for (Key late : model.keySet().stream().skip(random.nextInt(model.size())).toList()) {
          assertEquals(model.remove(late), table.remove(late));
          assertNull(table.remove(late));
        }
      }
      assertEquals(
          List.copyOf(model.entrySet()),
          IntStream.range(0, table.size())
              .mapToObj(at -> Map.entry(table.keyAt(at), table.changeAt(at)))
              .toList());
    }
  }
}
