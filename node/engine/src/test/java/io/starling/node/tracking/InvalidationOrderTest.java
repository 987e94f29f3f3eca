package io.starling.node.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InvalidationOrderTest {
  @Test
  void aHeldInvalidationIsSentEarlyOnceForEachReply() {
    List<Invalidation> sent = new ArrayList<>();
    InvalidationOrder order = new InvalidationOrder(sent::add, new LateRepeats());
    order.noteRead(List.of(Key.of("k")), 2);
    order.offer(Invalidation.ALL, 2, 0);
    order.sendEarly();
    order.answered(0);
    assertFalse(order.needsEarlyCopy());
    order.answered(1);
    assertTrue(order.needsEarlyCopy());
    order.answered(2);
    assertEquals(3, sent.size());
  }
}
