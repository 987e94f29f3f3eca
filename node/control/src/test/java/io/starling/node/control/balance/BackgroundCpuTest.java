package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Node 1 takes a core for itself, beside two for its segment. */
class BackgroundCpuTest {
  private static final long SECOND = 1_000_000_000;

  private final World world = new World(2);
  private final BackgroundCpu backgroundCpu = new BackgroundCpu();
  private long now = 1000 * SECOND;

  BackgroundCpuTest() {
    world.place(0, 1, 2, 1, 1, 2);
    world.backgroundCpu.put(id(1), 1.0);
  }

  private double after(int seconds) {
    for (int i = 0; i < seconds; i++) {
      now += SECOND;
      backgroundCpu.observe(world.around().statuses(), now);
    }
    return backgroundCpu.cores(id(1));
  }

  @Test
  void isWhatANodeTakesBesideItsSegments() {
    assertEquals(0, after(60), "a node that has just begun still compiles");
    assertEquals(1, after(65), 1e-9);
    assertEquals(0, backgroundCpu.cores(id(2)));
  }

  @Test
  void isNotWhatPasses() {
    after(125);
    world.backgroundCpu.put(id(1), 3.0);
    assertEquals(1, after(120), 1e-9);
    assertEquals(3, after(240), 1e-9);
  }
}
