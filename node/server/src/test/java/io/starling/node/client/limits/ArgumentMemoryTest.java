package io.starling.node.client.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.client.limits.ArgumentMemory.Reservation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ArgumentMemoryTest {
  private static final long MIB = 1 << 20;

  private final ArgumentMemory memory = new ArgumentMemory(80 * MIB);

  private Reservation reservation() {
    return memory.new Reservation(() -> {});
  }

  @Test
  void grantsLargeRequestsInOrderAndLetsSmallOnesPass() {
    Reservation first = reservation();
    Reservation second = reservation();
    Reservation third = reservation();
    assertTrue(first.growTo(40 * MIB, true));
    assertFalse(second.growTo(60 * MIB, true));
    assertFalse(third.growTo(20 * MIB, true));
    assertTrue(reservation().growTo(5 * MIB, true));

    first.release();
    assertFalse(second.isWaiting());
    assertTrue(third.isWaiting());
  }

  @Test
  void requestsThatGrowInAnyOrderAllFinishWithinTheBudget() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      Map<Reservation, Long> sizes = new LinkedHashMap<>();
      for (int i = 0; i < 12; i++) {
        sizes.put(
            reservation(), 1 + random.nextLong(memory.requestBytesMax() >> random.nextInt(4)));
      }
      while (!sizes.isEmpty()) {
        List<Reservation> ready =
            sizes.keySet().stream().filter(each -> !each.isWaiting()).toList();
        assertFalse(ready.isEmpty(), "deadlock with seed " + seed);
        Reservation next = ready.get(random.nextInt(ready.size()));
        long size = sizes.get(next);
        if (next.bytes() >= size) {
          next.release();
          sizes.remove(next);
        } else {
          long wanted = Math.min(size, next.bytes() + 1 + random.nextLong(15 * MIB));
          boolean _ = next.growTo(wanted, wanted == size && random.nextBoolean());
        }
        assertTrue(memory.usedBytes() <= 80 * MIB, "seed " + seed);
      }
      assertEquals(0, memory.usedBytes());
    }
  }
}
