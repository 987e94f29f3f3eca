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
    int keys = random.nextBoolean() ? 30 : 300;
    ChangeTable table = new ChangeTable();
    Map<Key, Change> model = new LinkedHashMap<>();
    for (int step = 0; step < 400; step++) {
      int number = random.nextInt(keys);
      // Some keys share a bucket, and some their whole hash.
      Key key = Key.of(Key.of("k" + number).bytes(), number / 2 * 8L);
      Change change = new Change(null, step, 0);
      assertEquals(model.get(key), table.get(key));
      assertEquals(model.put(key, change), table.put(key, change));
      if (random.nextInt(keys / 2) == 0) {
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
