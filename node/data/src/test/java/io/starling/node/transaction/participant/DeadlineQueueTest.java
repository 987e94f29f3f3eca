package io.starling.node.transaction.participant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.storage.entry.Key;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class DeadlineQueueTest {
  @Property(tries = 50)
  void behavesAsAPriorityQueue(@ForAll long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    DeadlineQueue queue = new DeadlineQueue();
    PriorityQueue<Long> model = new PriorityQueue<>();
    for (int step = 0; step < 500 || !model.isEmpty(); step++) {
      if (model.isEmpty() || (step < 500 && random.nextInt(3) > 0)) {
        long deadline = random.nextLong(200);
        queue.add(deadline, Key.of("at " + deadline));
        model.add(deadline);
      } else {
        assertEquals(Key.of("at " + model.remove()), queue.removeFirst());
      }
      assertEquals(model.isEmpty() ? Long.MAX_VALUE : model.element(), queue.firstMillis());
    }
  }
}
