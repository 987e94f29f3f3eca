package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.status.LoopLoad;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.load.KeyShares;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes of four loops. Each uses one core, so only their loops tell them apart. */
final class LoopReliefTest extends BalancerFixture {
  private static final int SEGMENTS = 96;
  private static final double THRESHOLD = 0.65;

  private final World world = three(SEGMENTS, 1.0 / 32);

  LoopReliefTest() {
    world.nodes.forEach(node -> world.loopCounts.put(node, 4));
  }

  /** Puts all of a node's load on so many segments of its loop 0. */
  private void concentrate(int node, int segments, double cores) {
    int left = segments;
    for (int segment = node - 1; segment < SEGMENTS; segment += 3) {
      world.cores.put(segment, segment % 4 == 0 && left-- > 0 ? cores / segments : 0);
    }
  }

  private int moves(int seconds) {
    int moves = 0;
    for (int second = 0; second < seconds; second++) {
      decide(world);
      for (var move : pending(world, MoveKind.BALANCE).entrySet()) {
        comesTrue(world, move.getKey(), move.getValue());
        moves++;
      }
    }
    return moves;
  }

  private void assertNoLoopIsFull() {
    world.nodes.forEach(node ->
        assertTrue(
            LoopLoad.busiest(world.loops(node)) <= THRESHOLD, node + ": " + world.loops(node)));
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 5, 8, 0})
  void relievesAFullLoopWhateverLoopsThePeersHave(int peerLoops) {
    world.loopCounts.put(id(2), peerLoops);
    world.loopCounts.put(id(3), peerLoops);
    concentrate(1, 8, 1);
    assertEquals(0, moves(5), "a burst may pass");
    moves(10);
    assertNoLoopIsFull();
    assertEquals(0, moves(600));
  }

  @Test
  void movesCopiesWhereThereAreNoBackups() {
    for (int segment = 0; segment < SEGMENTS; segment++) {
      world.place(segment, 1, 1.0 / 32, 1 + segment % 3, 1 + segment % 3);
    }
    concentrate(1, 4, 1);
    moves(40);
    assertNoLoopIsFull();
  }

  @Test
  void partsHotKeysThatShareALoop() {
    world.keyShares = new KeyShares(1, 1);
    concentrate(1, 2, 0.78);
    assertEquals(1, moves(30));
    assertNoLoopIsFull();
  }

  @Test
  void avoidsAPeerWhoseLoopIsBusy() {
    concentrate(1, 8, 1);
    concentrate(2, 8, 0.6);
    moves(30);
    assertNoLoopIsFull();
  }

  @Test
  void eveningOutNodesFillsNoLoop() {
    for (int segment = 0; segment < SEGMENTS; segment += 3) {
      world.cores.put(segment, segment % 4 == 0 ? 0.075 : 0.05);
    }
    concentrate(2, 8, 0.55);
    concentrate(3, 8, 0.55);
    assertTrue(moves(600) > 0);
    assertNoLoopIsFull();
  }

  @Test
  void keepsASegmentThatWouldFillAnyLoopAndSaysSo() {
    concentrate(1, 1, 1);
    assertEquals(0, moves(120));
    assertEquals(
        "on event loop 0, the best move of segment 0 is ruled out: the move would overload the target",
        balancer.stallWarning());
  }

  @Test
  void aLoopThatStaysFullDoesNotStopTheOthersFromEveningOut() {
    for (int segment = 0; segment < SEGMENTS; segment += 3) {
      world.cores.put(segment, segment % 4 == 0 ? 0 : 0.05);
    }
    world.cores.put(0, 0.9);
    assertTrue(moves(120) > 0);
    assertEquals(id(1), world.configurations.get(0).primary());
  }

  @Test
  void saysWhenSegmentsAreNotTheCause() {
    concentrate(1, 0, 0);
    world.backgroundCpu.put(id(1), 0.9);
    assertEquals(0, moves(30));
    assertTrue(balancer.stallWarning().contains("busy connection"), balancer.stallWarning());
  }
}
