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

  /** Gives the further nodes a share of quiet segments, so that they are not filled. */
  private static World withSpareNodes(World world) {
    int segment = 18;
    for (int spare = 4; spare <= world.nodes.size(); spare++) {
      for (int end = segment + 24; segment < end; segment++) {
        int other = 1 + segment % 3;
        world.place(
            segment, 1, 0.005, segment % 2 == 0 ? spare : other, spare, other, 1 + other % 3);
      }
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

  /** Four cores have a threshold of three, and a forecast of 2.6 may be a quarter too low. */
  @ParameterizedTest
  @CsvSource({"2.0, 6", "2.6, 2", "3.2, 2"})
  void aSurgeIsSharedEvenlyAndNotOnlyDownToTheThreshold(double cores, int kept) {
    World world = withSpareNodes(evenSurge(5, cores));
    for (int second = 0; second < 120; second++) {
      decide(world);
      pending(world, MoveKind.BALANCE).forEach((segment, move) -> comesTrue(world, segment, move));
    }
    assertEquals(
        kept,
        world.configurations.headMap(18).values().stream()
            .filter(each -> each.primary().equals(id(1)))
            .count());
  }

  @ParameterizedTest
  @CsvSource({"3.6, 120, true", "3.6, 10, false", "4.8, 10, false"})
  void noCopyStartsShortlyBeforeAnEvent(double cores, int secondsAhead, boolean copies) {
    World world = withSpareNodes(evenSurge(4, cores));
    balancer.outlook().setUntilEvent(Duration.ofSeconds(secondsAhead));
    decide(world, 20);
    assertEquals(copies, leaving(world).stream().anyMatch(segment -> segment < 18));
  }
}
