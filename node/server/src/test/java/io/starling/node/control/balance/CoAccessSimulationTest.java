package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.chains.ChainSampler;
import io.starling.node.chains.CoAccessExchange;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.wire.CoAccessCodec;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A client of node 3 uses two segments together. Its samples travel through the real exchange and
 * codec, over a network that loses, delays and duplicates, to the real balancer of node 1.
 */
class CoAccessSimulationTest {
  private static final long SECOND = 1_000_000_000L;
  private static final int SEGMENTS = 48;
  private static final double LOSS = 0.3;

  static LongStream seeds() {
    return LongStream.range(0, 10);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theBalancerMovesOtherSegmentsOnlyIfTheReportsArrive(long seed) {
    List<Integer> usual = new Run(seed, 0, 0, 3).firstMoves();
    int first = usual.getFirst();
    int second = (first + 3) % SEGMENTS;

    assertEquals(usual, new Run(seed, 1, first, second).pass(40).firstMoves());

    List<Integer> informed = new Run(seed, LOSS, first, second).pass(40).firstMoves();
    assertFalse(informed.contains(first) || informed.contains(second), informed::toString);
    assertEquals(informed, new Run(seed, LOSS, first, second).pass(40).firstMoves());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aPromotedBackupKnowsAtOnce(long seed) {
    Run run = new Run(seed, LOSS, 1, 4).pass(40);
    run.world.place(1, 2, 0.1, 1, 1, 2, 3);
    assertEquals(List.of(4), run.partnersAtPrimary(1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aPrimaryThatHadNoCopyLearnsWithTheNextReport(long seed) {
    Run run = new Run(seed, LOSS, 0, 3).pass(40);
    run.world.place(0, 2, 0.1, 4, 2, 3, 4);
    assertEquals(List.of(), run.partnersAtPrimary(0));
    run.loss = 0;
    assertEquals(List.of(3), run.pass(5 + Run.DELAY_SECONDS_MAX).partnersAtPrimary(0));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void reportsExpireInAPartitionAndReturnAfterIt(long seed) {
    Run run = new Run(seed, LOSS, 0, 3).pass(40);
    assertEquals(List.of(3), run.partnersAtPrimary(0));
    run.loss = 1;
    assertEquals(List.of(), run.pass(30 + Run.DELAY_SECONDS_MAX).partnersAtPrimary(0));
    run.loss = 0;
    assertEquals(List.of(3), run.pass(5 + Run.DELAY_SECONDS_MAX).partnersAtPrimary(0));
  }

  private static final class Run extends BalancerFixture {
    static final int DELAY_SECONDS_MAX = 7;
    static final int CHAINS_PER_SECOND = 300;

    final World world = three(SEGMENTS, 0.1);
    final SortedMap<NodeId, CoAccessExchange> nodes = new TreeMap<>();
    final SortedMap<Long, List<Runnable>> deliveries = new TreeMap<>();
    final ChainSampler sampler = new ChainSampler();
    final ChainSampler.Connection client = sampler.connect();
    final SplittableRandom random;
    final List<Integer> chain;
    double loss;
    long nowNanos;

    Run(long seed, double loss, int first, int second) {
      this.random = new SplittableRandom(seed);
      this.loss = loss;
      this.chain = List.of(first, second);
      for (NodeId node : World.ids(1, 2, 3, 4)) {
        nodes.put(
            node,
            new CoAccessExchange(
                node,
                segment -> world.configurations.get(segment).members(),
                (to, pairs) -> send(node, to, CoAccessCodec.encode(pairs))));
      }
    }

    void send(NodeId from, NodeId to, byte[] bytes) {
      int copies = random.nextDouble() < loss ? 0 : 1 + random.nextInt(2);
      for (int i = 0; i < copies; i++) {
        long at = nowNanos + random.nextInt(DELAY_SECONDS_MAX + 1) * SECOND;
        deliveries
            .computeIfAbsent(at, _ -> new ArrayList<>())
            .add(() -> nodes.get(to).receive(from, CoAccessCodec.decode(bytes), at));
      }
    }

    Run pass(int seconds) {
      for (int second = 0; second < seconds; second++) {
        nowNanos += SECOND;
        for (int i = 0; i < CHAINS_PER_SECOND; i++) {
          chain.forEach(client::accessed);
          random.ints(random.nextInt(8), 0, SEGMENTS).forEach(client::accessed);
        }
        nodes.forEach((node, exchange) ->
            exchange.tick(node.equals(id(3)) ? List.of(sampler.endSecond()) : List.of(), nowNanos));
        deliveries.getOrDefault(nowNanos, List.of()).forEach(Runnable::run);
        for (int segment = 0; segment < SEGMENTS; segment++) {
          List<Integer> partners = partnersAtPrimary(segment);
          assertTrue(chain.containsAll(partners), "invented a partner of segment " + segment);
          world.coAccessed.put(segment, partners);
        }
      }
      return this;
    }

    List<Integer> partnersAtPrimary(int segment) {
      return nodes
          .get(world.configurations.get(segment).primary())
          .related()
          .of(segment, CHAINS_PER_SECOND);
    }

    /** Overloads node 1, and returns the segments that it sheds first. */
    List<Integer> firstMoves() {
      for (int segment = 0; segment < SEGMENTS; segment += 3) {
        world.cores.put(segment, 0.22);
      }
      for (int i = 0; i < 300 && pending(world, MoveKind.BALANCE).isEmpty(); i++) {
        decide(world);
      }
      List<Integer> moved = List.copyOf(pending(world, MoveKind.BALANCE).keySet());
      assertFalse(moved.isEmpty(), "the overloaded node shed nothing");
      return moved;
    }
  }
}
