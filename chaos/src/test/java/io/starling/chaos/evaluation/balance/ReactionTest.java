package io.starling.chaos.evaluation.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.model.ShortTermModel.Prediction;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The server's balancers, deciding every second, under sudden, noisy and forecast load. */
@Tag("long")
class ReactionTest {
  private final Cluster cluster =
      new InitialPlacement(1).node(8, "a").node(8, "b").node(8, "c").node(8, "d").cluster(48, 0.1);
  private final BalanceRun run =
      new BalanceRun(
          cluster,
          Policy.of(Strategy.BALANCED),
          StatusAges.measured(4, 1),
          new Conduct(1, 1, List.of(Duration.ofMinutes(5)), 1, 300),
          1);
  private final ModelNode first = cluster.nodes().getFirst();
  private int second;

  private void run(int seconds, ToDoubleFunction<ModelSegment> cores) {
    run.run(
        second,
        second + seconds,
        at ->
            cluster
                .segments()
                .forEach(segment -> segment.measure(cores.applyAsDouble(segment), 1)));
    second += seconds;
  }

  private void settle(double cores) {
    cluster.segments().forEach(segment -> segment.setSteadyLoad(cores));
    run(900, segment -> cores);
  }

  private List<ModelSegment> ledByFirst() {
    return first.held.stream().filter(segment -> segment.isLedBy(first.id)).toList();
  }

  private int moves() {
    return run.traffic().ledger().roles + run.traffic().ledger().copies;
  }

  private long movesForBalance() {
    return cluster.nodes().stream()
        .mapToLong(node -> run.driver(node.id).balancer.counts().moves().get("shed"))
        .sum();
  }

  @Test
  void aLevelShiftIsRelievedWithinSeconds() {
    settle(0.22);
    List<ModelSegment> hot = ledByFirst();
    run(8, segment -> hot.contains(segment) ? 0.55 : 0.22);
    assertTrue(ledByFirst().size() < hot.size());
    run(20, segment -> hot.contains(segment) ? 0.55 : 0.22);
    for (ModelNode node : cluster.nodes()) {
      assertTrue(run.driver(node.id).balancer.outlook().total().mean(0, 0) < 0.78 * 8);
    }
  }

  @Test
  void noiseCausesFewMovesForBalanceAndNoneOutlastsIt() {
    settle(0.27);
    SplittableRandom random = new SplittableRandom(1);
    long inFirstHour = 0;
    for (int minute = 0; minute < 180; minute++) {
      double[] cores = random.doubles(48, 0.02, 0.52).toArray();
      run(60, segment -> cores[segment.number]);
      inFirstHour = minute < 60 ? movesForBalance() : inFirstHour;
    }
    long later = movesForBalance() - inFirstHour;
    assertTrue(later < 20, "moves: " + later);
    run(2 * 3600, segment -> 0.27);
    int settled = moves();
    run(3600, segment -> 0.27);
    assertEquals(settled, moves());
  }

  @Test
  void movesAheadOfAPeakAreNotUndone() {
    settle(0.05);
    List<ModelSegment> led = ledByFirst();
    led.forEach(segment -> segment.takeForecast(List.of(new Prediction(0, 0.9, 0))));
    led.getFirst().takeForecast(List.of(new Prediction(0, 4.5, 0)));
    run(1800, segment -> 0.05);
    int prepared = moves();
    assertTrue(led.stream().filter(segment -> segment.isLedBy(first.id)).count() < led.size() / 2);
    run(1800, segment -> 0.05);
    assertEquals(prepared, moves());
  }
}
