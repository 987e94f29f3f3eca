package io.starling.node.control.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class CapacitySimulationTest {
  private static final long LIMIT = 1L << 30;

  /** Six empty segments of node 1 grow, so that it would be full after a time. */
  private static FillingCluster uneven(
      boolean predictive, int seed, int fullSeconds, double bandwidthPerGrowth, double preload) {
    double growth = (1 - preload) * LIMIT / fullSeconds;
    FillingCluster cluster =
        new FillingCluster(
            Policy.of(Strategy.BALANCED).withBandwidth(bandwidthPerGrowth * growth),
            LIMIT,
            predictive);
    List<Integer> segments = new ArrayList<>(cluster.held(World.id(1)));
    Collections.shuffle(segments, new Random(seed));
    segments.subList(0, 6).forEach(segment -> cluster.rates[segment] = growth / 6);
    cluster.preload(preload);
    return cluster;
  }

  /** The node would be full after 30 minutes, and the cluster after 60. */
  private static FillingCluster run45Minutes(
      boolean predictive, int seed, double bandwidthPerGrowth) {
    return uneven(predictive, seed, 1_800, bandwidthPerGrowth, 0.7).run(2_700);
  }

  @Test
  void withSlowCopiesOnlyTheReactivePolicyRefusesWrites() {
    for (int seed = 1; seed <= 2; seed++) {
      assertTrue(run45Minutes(false, seed, 0.5).refusedBytes > 0, "seed " + seed);
      FillingCluster predictive = run45Minutes(true, seed, 0.5);
      assertEquals(0, predictive.refusedBytes, "seed " + seed);
      for (int segment = 0; segment < FillingCluster.SEGMENTS; segment++) {
        assertTrue(
            predictive.copies[segment] <= (predictive.rates[segment] > 0 ? 1 : 0),
            "copies of segment "
                + segment
                + ", seed "
                + seed
                + ": "
                + Arrays.toString(predictive.copies));
      }
    }
  }

  @Test
  void withFastCopiesReactingIsEnoughAndNothingLeavesEarlier() {
    FillingCluster reactive = run45Minutes(false, 1, 4);
    FillingCluster predictive = run45Minutes(true, 1, 4);
    assertEquals(0, reactive.refusedBytes + predictive.refusedBytes);
    assertEquals(reactive.firstCopySecond, predictive.firstCopySecond);
  }

  @Test
  void movesNothingWhileTheWholeClusterFills() {
    FillingCluster cluster = new FillingCluster(Policy.of(Strategy.BALANCED), LIMIT, true);
    cluster.preload(0.5);
    Random random = new Random(1);
    Arrays.setAll(cluster.rates, segment -> LIMIT / 2.0 / 15 / 600 * random.nextDouble(0.9, 1.1));
    assertTrue(cluster.run(900).refusedBytes > 0);
    assertEquals(-1, cluster.firstCopySecond);
  }

  @Test
  void waitsWhilePausedAndThenGivesItsReason() {
    FillingCluster cluster = uneven(true, 1, 200, 1, 0.7);
    IntStream.rangeClosed(1, 6).forEach(node -> cluster.balancer(node).pause(true, 0));
    assertEquals(-1, cluster.run(60).firstCopySecond);
    cluster.balancer(1).pause(false, 0);
    Reason reason = cluster.run(6).balancer(1).log().entries().getLast().reason();
    assertEquals(Reason.Kind.FORECAST, reason.kind());
    assertTrue(
        reason
            .sentence()
            .matches("Memory .* full in about 2 min.* probability .* is 9\\d\\.\\d%.*"),
        reason.sentence());
  }

  @Test
  void triesOtherSegmentsIfAPrimaryIgnoresARequest() {
    FillingCluster cluster = uneven(true, 3, 300, 4, 0.7);
    cluster.dropsRequests = true;
    assertEquals(0, cluster.run(360).refusedBytes);
    assertTrue(cluster.decisions().stream().anyMatch(each -> each.what().contains("abandoned")));
  }

  @Test
  void givesUpARequestThatThePrimaryIgnores() {
    FillingCluster cluster = uneven(true, 1, 300, 4, 0.7);
    cluster.configurations.replaceAll((segment, known) ->
        cluster.rates[segment] > 0
            ? known.withMembers(known.members().getLast(), known.members())
            : known);
    cluster.dropsRequests = true;
    assertTrue(
        cluster.run(70).decisions().stream().anyMatch(each -> each.what().contains("abandoned")));
    cluster.dropsRequests = false;
    assertEquals(0, cluster.run(290).refusedBytes);
  }

  @Test
  void repeatsItsDecisions() {
    assertEquals(
        uneven(true, 1, 80, 1, 0.5).run(120).decisions(),
        uneven(true, 1, 80, 1, 0.5).run(120).decisions());
  }
}
