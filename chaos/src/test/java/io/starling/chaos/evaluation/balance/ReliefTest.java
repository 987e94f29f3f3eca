package io.starling.chaos.evaluation.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.model.ShortTermModel.Prediction;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Five nodes of eight cores with the server's balancers, under hot spots. */
@Tag("long")
class ReliefTest {
  private static final double BASE_CORES = 0.01;

  private final Cluster cluster =
      new InitialPlacement(1)
          .node(8, "a")
          .node(8, "b")
          .node(8, "c")
          .node(8, "d")
          .node(8, "e")
          .cluster(120, 0.001);
  private final BalanceRun run =
      new BalanceRun(
          cluster,
          Policy.of(Strategy.BALANCED),
          StatusAges.measured(5, 1),
          new Conduct(1, 1, List.of(Duration.ofMinutes(5)), 1, 300),
          1);
  private final Map<Integer, Double> hot = new TreeMap<>();
  private int second;
  private int movesBefore;

  @BeforeEach
  void settle() {
    cluster.segments().forEach(segment -> segment.setSteadyLoad(BASE_CORES));
    run(1200);
    movesBefore = moves();
  }

  private void run(int seconds) {
    run.run(
        second,
        second + seconds,
        at -> cluster.segments().forEach(segment -> segment.measure(cores(segment), 1)));
    second += seconds;
  }

  private double cores(ModelSegment segment) {
    return hot.getOrDefault(segment.number, BASE_CORES);
  }

  private List<ModelSegment> ledBy(int node, int count) {
    ModelNode leader = cluster.nodes().get(node);
    List<ModelSegment> led =
        leader.held.stream().filter(each -> each.isLedBy(leader.id)).limit(count).toList();
    assertEquals(count, led.size());
    return led;
  }

  private void heat(List<ModelSegment> segments, double utilisation) {
    segments.forEach(segment -> hot.put(segment.number, 8 * utilisation / segments.size()));
  }

  private double busiest() {
    return cluster.nodes().stream()
        .mapToDouble(node ->
            node.held.stream().mapToDouble(each -> each.shareOf(node.id) * cores(each)).sum() / 8)
        .max()
        .orElseThrow();
  }

  private int moves() {
    return run.traffic().ledger().roles + run.traffic().ledger().copies - movesBefore;
  }

  private long mostLedByOne(List<ModelSegment> segments) {
    Map<NodeId, Long> counts = new TreeMap<>();
    segments.forEach(each -> counts.merge(each.configuration.primary(), 1L, Long::sum));
    return counts.values().stream().mapToLong(Long::longValue).max().orElseThrow();
  }

  @Test
  void aHotSpotIsRelievedInOneStepAlsoAfterABurst() {
    heat(ledBy(1, 15), 0.5);
    run(8);
    hot.clear();
    run(20);
    movesBefore += moves();
    heat(ledBy(1, 15), 1.4);
    run(3);
    assertTrue(busiest() < 0.75, "busiest " + busiest());
    run(50);
    assertTrue(moves() <= 15, moves() + " moves");
  }

  @Test
  void nodesThatAreSaturatedTogetherSaturateNoTarget() {
    heat(ledBy(0, 15), 1.1);
    heat(ledBy(1, 15), 1.1);
    run(3);
    for (int i = 0; i < 20; i++) {
      assertTrue(busiest() < 1, "busiest " + busiest());
      run(1);
    }
  }

  @Test
  void nothingMovesIfAllAreSaturated() {

    for (int node = 0; node < 5; node++) {
      run.driver(cluster.nodes().get(node).id).balancer.pause(true, 0);
      heat(ledBy(node, 15), 1 + 0.1 * node);
    }
    run(10);
    cluster.nodes().forEach(node -> run.driver(node.id).balancer.pause(false, 0));
    run(600);
    assertEquals(0, moves());
  }

  @Test
  void aSegmentThatSaturatesAnyNodeDoesNotBounce() {
    ModelSegment segment = ledBy(0, 1).getFirst();
    long epoch = segment.configuration.epoch();
    heat(List.of(segment), 1.5);
    run(1800);
    assertTrue(segment.configuration.epoch() - epoch <= 2, segment.configuration::toString);
  }

  @Test
  void aSurgeIsSharedEvenlyWithinSecondsAndStaysSo() {
    List<ModelSegment> event = ledBy(2, 18);
    event.forEach(segment -> segment.takeForecast(List.of(new Prediction(50, 0, 0))));
    run(8);
    assertTrue(mostLedByOne(event) <= 6, mostLedByOne(event) + " on one node");
    heat(ledBy(0, 24).stream().filter(each -> !event.contains(each)).toList(), 0.3);
    for (int minute = 0; minute < 30; minute++) {
      run(60);
      assertTrue(mostLedByOne(event) <= 6, mostLedByOne(event) + " on one node");
    }
  }

  @Test
  void aSurgeWhoseForecastWaversIsSharedToo() {
    List<ModelSegment> event = ledBy(2, 18);
    for (int i = 0; i < 12; i++) {
      List<Prediction> forecast = List.of(new Prediction(i % 2 == 0 ? 50 : 80, 0, 0));
      event.forEach(segment -> segment.takeForecast(forecast));
      run(2);
    }
    assertTrue(mostLedByOne(event) <= 6, mostLedByOne(event) + " on one node");
  }

  @Test
  void surgesOnSeveralNodesDoNotMeetOnOne() {
    List<ModelSegment> event =
        IntStream.range(0, 4).boxed().flatMap(node -> ledBy(node, 12).stream()).toList();
    event.forEach(segment -> segment.takeForecast(List.of(new Prediction(100, 0, 0))));
    for (int i = 0; i < 30; i++) {
      run(1);
      assertTrue(mostLedByOne(event) <= 12, mostLedByOne(event) + " on one node");
    }
    assertTrue(moves() > 0);
  }

  @Test
  void aSurgeOnAllNodesMovesNothing() {
    cluster.segments().forEach(segment -> segment.takeForecast(List.of(new Prediction(30, 0, 0))));
    run(12);

    assertTrue(moves() <= 4, moves() + " moves");
  }
}
