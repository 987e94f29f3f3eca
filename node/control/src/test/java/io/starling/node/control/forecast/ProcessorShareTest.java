package io.starling.node.control.forecast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** In virtual time: a step takes as much as the test says. */
class ProcessorShareTest {
  private static final long SECOND = 1_000_000_000;
  private static final double PART = 0.02;

  private long used;

  private final ProcessorShare share = new ProcessorShare(PART, () -> used, 0);

  @Property(tries = 50)
  void neverTakesMoreThanItsPartButForTheLastStep(@ForAll long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    long stepMax = random.nextLong(1_000, 100_000_000);
    used = 0;
    ProcessorShare any = new ProcessorShare(PART, () -> used, 0);
    long now = 0;
    for (int call = 0; call < 1_000; call++) {
      now += random.nextLong(2 * SECOND);
      any.spend(now, () -> takes(random.nextLong(stepMax)));
      assertTrue(used <= PART * now + stepMax, used + " ns of " + now);
    }
  }

  private boolean takes(long nanos) {
    used += nanos;
    return true;
  }

  @Test
  void takesItsPartWhileThereIsSomethingToDo() {
    for (int second = 1; second <= 3_600; second++) {
      share.spend(second * SECOND, () -> takes(100_000));
    }
    assertEquals(3_600 * PART, used / 1e9, 0.01);
  }

  @Test
  void makesUpForLittleOfWhatItHasNotUsed() {
    share.spend(3_600 * SECOND, () -> takes(100_000));
    assertTrue(used >= 50_000_000 && used <= 50_100_000, "used " + used);
  }

  @Test
  void stopsWhenThereIsNothingToDo() {
    share.spend(SECOND, () -> !takes(100_000));
    assertEquals(100_000, used);
  }
}
