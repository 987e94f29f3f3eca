package io.starling.forecast.whatif;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.starling.forecast.shed.Costs;
import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Model;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Past;
import io.starling.forecast.shed.PastMoves;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Prospect;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.ShedRule;
import io.starling.forecast.shed.Strategy;
import io.starling.forecast.shed.Verdict;
import io.starling.forecast.shed.View;
import java.time.Duration;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class WhatIfTest {
  private static final List<Duration> HOURS = List.of(Duration.ofHours(1), Duration.ofHours(2));
  private static final Policy POLICY = Policy.of(Strategy.BALANCED);
  private static final double SECONDS_OF_TWO_HOURS = 7200;

  /** In an hour node "a" has too much, and an hour later nothing any more; "b" has room. */
  private static View<String> peakInAnHour(double bytes) {
    return peak(bytes, 1);
  }

  /**
   * The same with nodes of another size.
   *
   * @param size beside that of ten cores
   */
  private static View<String> peak(double bytes, double size) {
    return view(
        bytes,
        cores(1, 5, 0).times(size),
        node("a", cores(5, 9, 2), size),
        node("b", cores(2, 2, 2), size),
        node("c", cores(5, 7, 9), size));
  }

  /** Of node "a", which leads one segment of which "c" has a copy. */
  @SafeVarargs
  @SuppressWarnings("varargs") // only read
  private static View<String> view(
      double bytes, ResourceVector segment, NodeView<String>... nodes) {
    return new View<>(
        "a",
        0,
        List.of(nodes),
        List.of(
            new SegmentView<>(
                7,
                "a",
                List.of("a", "c"),
                List.of("a", "c"),
                segment,
                segment.times(0.25),
                bytes,
                0,
                PastMoves.NONE,
                List.of(),
                List.of())),
        Past.NONE);
  }

  private static ResourceVector cores(double now, double soon, double later) {
    return new ResourceVector(now, 0, 0, 0, 0)
        .withAhead(Prospect.of(new double[] {soon, later}, new double[2]));
  }

  private static NodeView<String> node(String name, ResourceVector load, double size) {
    ResourceVector capacity = new ResourceVector(10 * size, 0, 0, 0, 0);
    return new NodeView<>(name, name, capacity, load.times(size), 1e12, true, false, 0, 0, 1, 0);
  }

  private static Decision<String> decided(boolean over, Move<String> move) {
    Explanation<String> taken =
        new Explanation<>(move, 0, 0, 0, 0, 0, Costs.NONE, 0, Verdict.TAKEN);
    return new Decision<>(over, !over, Standstill.NONE, List.of(move), List.of(taken));
  }

  private static List<Move<String>> tried(View<String> view, Decision<String> decision) {
    return new WhatIf<String>(POLICY, HOURS).tried(view, decision).moves();
  }

  @Test
  void aCopyThatArrivesBeforeThePeakGoes() {
    Decision<String> plan = decided(false, new Move.MoveCopy<>(7, "a", "b"));
    assertEquals(plan.moves(), tried(peakInAnHour(1e9), plan));
  }

  @Test
  void aSmallNodeThatLooksAMinuteAheadActsAsALargeOneDoes() {
    Decision<String> plan = decided(false, new Move.MoveCopy<>(7, "a", "b"));
    WhatIf<String> minute =
        new WhatIf<>(POLICY, List.of(Duration.ofSeconds(30), Duration.ofSeconds(60)));
    assertEquals(plan.moves(), minute.tried(peak(1e6, 0.015), plan).moves());
  }

  @Test
  void aCopyThatArrivesAfterThePeakStays() {
    double bytes = SECONDS_OF_TWO_HOURS * POLICY.bandwidthBytesPerSecond();
    Decision<String> plan = decided(false, new Move.MoveCopy<>(7, "a", "b"));
    assertEquals(List.of(), tried(peakInAnHour(bytes), plan));
  }

  @Test
  void aRoleStaysWhereItWouldBeInTheWayLater() {
    assertEquals(List.of(), tried(peakInAnHour(1e9), decided(true, new Move.PassRole<>(7, "c"))));
  }

  /** Over the two hours it adds to the excess; but it can go back, and "a" is in need now. */
  @Test
  void aNodeThatIsBeyondItsThresholdNowHelpsItselfWhateverComesLater() {
    View<String> view =
        view(
            0,
            cores(0.4, 0.4, 0.4),
            node("a", cores(8.3, 6, 6), 1),
            node("c", cores(7.6, 8, 8), 1));
    Decision<String> plan = decided(true, new Move.PassRole<>(7, "c"));
    assertEquals(plan.moves(), tried(view, plan));
  }

  @Test
  void whatIsForeseenTakesNoTargetBeyondItsThresholdNow() {
    Decision<String> plan = decided(false, new Move.PassRole<>(7, "c"));
    NodeView<String> source = node("a", cores(5, 9, 9), 1);
    ResourceVector segment = cores(1, 2, 2);
    assertEquals(plan.moves(), tried(view(0, segment, source, node("c", cores(6, 2, 2), 1)), plan));
    assertEquals(List.of(), tried(view(0, segment, source, node("c", cores(7, 2, 2), 1)), plan));
  }

  @Test
  void saysWhenACopyGoesAndUntilWhenItMustBeThere() {
    Decision<String> plan = decided(false, new Move.MoveCopy<>(7, "a", "b"));
    double bytes = 60 * POLICY.bandwidthBytesPerSecond();
    Timing timing = new WhatIf<String>(POLICY, HOURS).timings(peakInAnHour(bytes), plan).get(7);
    assertNotNull(timing);
    assertEquals(0, timing.start());
    assertEquals(121, timing.done(), 5, "a minute's bytes while clients take half of the node");
    assertEquals(2250, timing.due(), 300, "from 5 to 9 cores in an hour, 7.5 are the threshold");
    assertEquals(0, dueWhenOver(plan));
  }

  private static double dueWhenOver(Decision<String> plan) {
    Decision<String> urgent = decided(true, plan.moves().getFirst());
    Timing timing = new WhatIf<String>(POLICY, List.of()).timings(peakInAnHour(1), urgent).get(7);
    assertNotNull(timing);
    return timing.due();
  }

  @Test
  void alsoAMovePassesThatLowersThePotentialAndAddsToTheExcess() {
    whereNothingIsForeseenToChangeAllThatTheRuleDecidedPasses(933182678566497743L);
  }

  @Property(tries = 50)
  void whereNothingIsForeseenToChangeAllThatTheRuleDecidedPasses(@ForAll long seed) {
    Model model = new Model(seed, 6, 48, HOURS.size(), 4);
    model.foresee((now, ahead) -> now);
    ShedRule<String> rule = new ShedRule<>(POLICY, String::hashCode);
    for (String node : model.names) {
      View<String> view = model.view(node, 0, Past.NONE);
      Decision<String> decision = rule.decide(view);
      assertEquals(decision.moves(), tried(view, decision));
    }
  }
}
