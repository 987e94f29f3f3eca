package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.starling.node.control.migration.MoveKind;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SurgeReliefTest extends BalancerFixture {
  /** Nodes 1 to 3 each expect this many cores, on six segments that only they hold. */
  private static World evenSurge(int nodes, double cores) {
    World world = new World(nodes);
    for (int segment = 0; segment < 18; segment++) {
      world.place(segment, 1, 0.01, 1 + segment % 3, 1, 2, 3);
      world.coresAhead.put(segment, cores / 6);
    }
    return world;
  }

  private Set<Integer> leaving(World world) {
    return pending(world, MoveKind.BALANCE).keySet();
  }

  @Test
  void aPeerThatPricesTheSameSurgeLowerGetsNoMoreOfIt() {
    World world = evenSurge(3, 4.4);
    world.workPrices.put(id(2), 0.35f);
    decide(world, 20);
    assertEquals(Set.of(), leaving(world));
  }

  @Test
  void aPeerThatExpectsLessWorkDoes() {
    World world = evenSurge(3, 4.4);
    for (int segment = 1; segment < 18; segment += 3) {
      world.coresAhead.put(segment, 0.35 * 4.4 / 6);
    }
    decide(world, 20);
    assertNotEquals(Set.of(), leaving(world));
  }

  @ParameterizedTest
  @CsvSource({"3.6, 120, true", "3.6, 10, false", "4.8, 10, false"})
  void noCopyStartsShortlyBeforeAnEvent(double cores, int secondsAhead, boolean copies) {
    World world = evenSurge(4, cores);
    for (int segment = 18; segment < 42; segment++) {
      world.place(
          segment,
          1,
          0.005,
          segment % 2 == 0 ? 4 : 1 + segment % 3,
          4,
          1 + segment % 3,
          1 + (segment + 1) % 3);
    }
    balancer.outlook().setUntilEvent(Duration.ofSeconds(secondsAhead));
    decide(world, 20);
    assertEquals(copies, leaving(world).stream().anyMatch(segment -> segment < 18));
  }
}
