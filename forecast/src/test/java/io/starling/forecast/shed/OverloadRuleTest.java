package io.starling.forecast.shed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import org.junit.jupiter.api.Test;

class OverloadRuleTest {
  private static final List<Duration> HORIZONS =
      List.of(Duration.ofMinutes(5), Duration.ofMinutes(15), Duration.ofHours(1));
  private static final Move<String> ROLE = new Move.PassRole<>(1, "b");
  private static final Move<String> COPY = new Move.MoveCopy<>(1, "a", "b");

  private final Scene scene = new Scene().node("a", 3).node("b", 3);
  private Policy policy = Policy.of(Strategy.BALANCED);

  /** Nodes have 10 cores, so the threshold is 7.5. Every move takes the same load. */
  private record Loads(Outlook a, Outlook b, Outlook inTransit, Outlook moved)
      implements Outlooks<String> {
    Loads(Outlook a, Outlook b, Outlook inTransit) {
      this(a, b, inTransit, cores(0, 2, 2, 2, 2));
    }

    Loads(Outlook a, Outlook b) {
      this(a, b, Outlook.ZERO);
    }

    @Override
    public Outlook ofNode(String node) {
      return node.equals("b") ? b : a;
    }

    @Override
    public Outlook ofMove(int segment, boolean roleOnly) {
      return moved;
    }

    @Override
    public boolean isMoving(int segment) {
      return segment == 9;
    }

    @Override
    public double queuedBytes() {
      return 0;
    }
  }

  private static Outlook cores(double forecastDeviation, double... cores) {
    double[] means = new double[cores.length * Outlook.RATES];
    double[] variances = new double[means.length];
    for (int i = 0; i < cores.length; i++) {
      means[i * Outlook.RATES] = cores[i];
      variances[i * Outlook.RATES] = i == 0 ? 0 : forecastDeviation * forecastDeviation;
    }
    return Outlook.of(means, variances);
  }

  private OverloadRule<String> rule() {
    return new OverloadRule<>(policy, HORIZONS);
  }

  private List<Move<String>> moves(Outlook a, Outlook b) {
    return rule().decide(scene.view("a"), new Loads(a, b)).moves();
  }

  @Test
  void theConfidenceDecidesWhetherAPossibleOverloadMovesAnything() {
    scene.segment(1, 2, "a", "b");
    Outlook uncertain = cores(1, 5, 7, 7, 7);
    assertEquals(List.of(ROLE), moves(uncertain, cores(0, 3)));
    policy = policy.withConfidence(0.6);
    assertEquals(List.of(), moves(uncertain, cores(0, 3)));
  }

  @Test
  void theRiskIsThatOfTheTotalAndNotOfSummedUpperBounds() {
    Outlook total = Outlook.ZERO;
    for (int i = 0; i < 100; i++) {
      total = total.plus(cores(0.03, 0.06, 0.06));
    }
    OverloadRisk risk = rule().risks(Scene.cores(10), total).get(1);
    assertEquals(0.6, risk.utilisation(), 1e-9);
    assertTrue(risk.probability() < 0.01, risk::toString);
  }

  @Test
  void aSlowCopyStartsOnlyForAPeakThatItCanReach() {
    scene.segment(1, 2, "a");
    policy = policy.withBandwidth(10e6 / 1200);
    Outlook soon = cores(0, 5, 9.5, 9.5, 5);
    assertEquals(List.of(), moves(soon, cores(0, 3)));
    assertEquals(
        Verdict.NO_RISK_ON_ARRIVAL,
        rule().explain(scene.view("a"), new Loads(soon, cores(0, 3)), 1).getFirst().verdict());
    assertEquals(List.of(COPY), moves(cores(0, 5, 5, 5, 9.5), cores(0, 3)));
  }

  @Test
  void aFastCopyWaitsUntilThePeakIsNear() {
    scene.segment(1, 2, "a");
    assertEquals(List.of(), moves(cores(0, 5, 5, 5, 9.5), cores(0, 3)));
    assertEquals(List.of(COPY), moves(cores(0, 5, 5, 9.5, 9.5), cores(0, 3)));
  }

  @Test
  void aForecastNeverOverloadsATargetNow() {
    scene.segment(1, 2, "a", "b");
    assertEquals(List.of(), moves(cores(0, 4, 50, 50, 50), cores(0, 6, 1, 1, 1)));
  }

  @Test
  void aForecastNeverBlocksReliefOfThePresent() {
    scene.segment(1, 2, "a", "b");
    assertEquals(List.of(ROLE), moves(cores(0, 8, 2, 2, 2), cores(0, 3, 50, 50, 50)));
  }

  @Test
  void aRoleDoesNotWaitForCopiesButDoesForItsCooldown() {
    scene
        .segment(1, 2, "a", "b")
        .change("a", node -> Scene.trusted(node, false, 0, 2))
        .change("b", node -> Scene.trusted(node, false, 1, 0));
    assertEquals(List.of(ROLE), moves(cores(0, 9), cores(0, 3)));
    scene.changeSegment(1, segment -> Scene.moved(segment, Scene.NOW - 1000, 1));
    assertEquals(List.of(), moves(cores(0, 9), cores(0, 3)));
  }

  @Test
  void eveningOutDoesNotUndoThePreparationForAPeak() {
    scene.segment(1, 2, "a", "b").segment(2, 1.5, "a");
    Decision<String> even = scene.decide("a");
    assertFalse(even.moves().isEmpty());
    assertEquals(
        even.moves(),
        rule()
            .review(scene.view("a"), new Loads(cores(0, 6.5), cores(0, 3.5)), even, false)
            .moves());
    assertEquals(
        List.of(),
        rule()
            .review(
                scene.view("a"), new Loads(cores(0, 6.5), cores(0, 3.5, 3.5, 7, 7)), even, false)
            .moves());
  }

  @Test
  void aReviewDropsAMoveThatWouldOverloadItsTargetNow() {
    scene.segment(1, 2, "a", "b").segment(2, 1.5, "a");
    Loads loads = new Loads(cores(0, 6.5), cores(0, 7));
    assertEquals(
        List.of(), rule().review(scene.view("a"), loads, scene.decide("a"), false).moves());
  }

  @Test
  void aRateThatNoMoveRelievesDoesNotHideAnother() {
    scene.segment(1, 2, "a", "b");
    Outlook network = Outlook.of(new ResourceVector(0, 0, 0, 0.95e9, 0));
    assertEquals(List.of(ROLE), moves(cores(0, 8.2).plus(network), cores(0, 3).plus(network)));
  }

  @Test
  void aLoadFarBeyondTheCapacityIsSharedWithABusyNode() {
    scene.segment(1, 2, "a", "b");
    assertEquals(List.of(ROLE), moves(cores(0, 30), cores(0, 9)));
  }

  @Test
  void aBusyCopyLeavesANodeWhoseNetworkIsFull() {
    scene.segment(1, 0, "a").segment(2, 0, "a").segment(3, 0, "a").segment(4, 0, "a");
    Outlook full = Outlook.of(new ResourceVector(0, 0, 0, 0.98e9, 0));
    Outlook busy = Outlook.of(new ResourceVector(0, 0, 0, 0.3e9, 0));
    Loads loads = new Loads(full, Outlook.ZERO, Outlook.ZERO, busy);
    assertEquals(List.of(COPY), rule().decide(scene.view("a"), loads).moves());
  }

  @Test
  void nodesThatExpectAnOverloadDoNotAllFillOneTarget() {
    scene.segment(1, 2, "a", "b");
    Outlook peak = cores(0, 5, 9, 9, 9);
    assertEquals(List.of(ROLE), moves(peak, cores(0, 4)));
    scene.node("c", 3);
    assertEquals(List.of(), moves(peak, cores(0, 4)));
  }

  @Property
  void underConstantLoadAMoveLowersTheBusierNode(
      @ForAll @DoubleRange(min = 2, max = 15) double a, @ForAll @DoubleRange(max = 15) double b) {
    View<String> view = new Scene().node("a", 3).node("b", 3).segment(1, 2, "a", "b").view("a");
    assertTrue(
        rule().decide(view, new Loads(cores(0, a), cores(0, b))).moves().isEmpty() || b + 2 < a);
  }

  @Test
  void theTailIsStudentsTWithFourDegreesOfFreedom() {
    assertEquals(0.05, Exceedance.probability(-2.132, 2), 1e-4);
    assertEquals(0.99, Exceedance.probability(3.747, 2), 1e-4);
    assertEquals(2.132, Exceedance.quantile(0.95) * Math.sqrt(2), 1e-3);
    assertEquals(0, Exceedance.quantile(0.5));
  }

  @Test
  void aSegmentInTransitIsNotChosenAgain() {
    scene.segment(9, 2, "a", "b");
    assertEquals(List.of(), moves(cores(0, 9), cores(0, 3)));
  }

  @Test
  void aHotKeyMovesAheadOfAPeakOnlyToANodeThatCanCarryIt() {
    scene.segment(1, 2, "a", "b").changeSegment(1, segment -> Scene.hottestKey(segment, 0.8));
    assertEquals(List.of(ROLE), moves(cores(0, 5, 12, 12, 12), cores(0, 3)));
    assertEquals(List.of(), moves(cores(0, 5, 12, 12, 12), cores(0, 3, 6, 6, 6)));
  }

  @Test
  void aReactiveNodeCountsTheCopiesOnTheirWay() {
    View<String> view = scene.segment(1, 2, "a").view("a");
    OverloadRule<String> reactive = new OverloadRule<>(policy, List.of());
    assertEquals(List.of(COPY), reactive.decide(view, new Loads(cores(0, 9), cores(0, 3))).moves());
    assertEquals(
        List.of(), reactive.decide(view, new Loads(cores(0, 9), cores(0, 3), cores(0, 2))).moves());
  }
}
