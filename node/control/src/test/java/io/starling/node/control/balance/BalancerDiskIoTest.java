package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.control.migration.MoveKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Four nodes with equal counts. Node 1 has slower disks, and node 4 lacks the written segments. */
class BalancerDiskIoTest extends BalancerFixture {
  private static final double CAPACITY = 100e6;
  private static final int WRITTEN = 8;
  private final World world = new World(4);

  BalancerDiskIoTest() {
    for (int segment = 0; segment < 4 * WRITTEN; segment++) {
      int first = segment / WRITTEN;
      world.place(segment, 1, 0, 1 + first, 1 + first, 1 + (first + 1) % 4, 1 + (first + 2) % 4);
    }
    world.nodes.forEach(node -> world.diskIoCapacity.put(node, 2 * CAPACITY));
    world.diskIoCapacity.put(id(1), CAPACITY);
  }

  private void utilisation(double now, double inAnHour) {
    for (int segment = 0; segment < WRITTEN; segment++) {
      world.diskIo.put(segment, now * CAPACITY / WRITTEN);
      world.diskIoAhead.put(segment, inAnHour * CAPACITY / WRITTEN);
    }
  }

  /** Carries out the moves of ten minutes, each of which must take a written copy away. */
  private int moves() {
    int moves = 0;
    for (int second = 0; second < 600; second++) {
      decide(world);
      for (var move : pending(world, MoveKind.BALANCE).entrySet()) {
        assertTrue(move.getKey() < WRITTEN, move::toString);
        assertFalse(
            comesTrue(world, move.getKey(), move.getValue()).hasMember(id(1)), move::toString);
        moves++;
      }
    }
    return moves;
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.8, 1.1})
  void movesCopiesOffABusyOrSaturatedDisk(double utilisation) {
    utilisation(utilisation, utilisation);
    world.cores.replaceAll((segment, cores) -> segment < WRITTEN ? 0.01 : 0);
    assertTrue(moves() > 0);
    assertTrue(world.diskIoOf(id(1), false) < 0.65 * CAPACITY);
  }

  @Test
  void movesCopiesBeforeForecastWrites() {
    assertRelievedOfForecastWrites();
  }

  private void assertRelievedOfForecastWrites() {
    utilisation(0.05, 0.9);
    assertTrue(moves() > 0);
    assertTrue(world.diskIoOf(id(1), true) < 0.65 * CAPACITY);
  }

  @Test
  void anEvenSurgeOfCpuLoadHidesNoForecastOfWrites() {
    for (int node = 0; node < 4; node++) {
      int segment = 4 * WRITTEN + node;
      world.place(segment, 1, 0, 1 + node, 1 + node, 1 + (node + 1) % 4, 1 + (node + 2) % 4);
      world.coresAhead.put(segment, 2.7);
    }
    assertRelievedOfForecastWrites();
  }

  @Test
  void leavesLightWritesAlone() {
    utilisation(0.05, 0.05);
    assertEquals(0, moves());
  }

  @Test
  void doesNotTakeAnOlderNodeForIdle() {
    utilisation(0.8, 0.9);
    world.diskIoCapacity.remove(id(4));
    assertEquals(0, moves());
  }
}
