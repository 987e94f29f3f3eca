package io.starling.forecast.scaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.scaling.ScalingPlan.Reason;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class ScalingPlannerTest {
  private static final long MINUTE = 60_000;
  private static final int DAY = 1440;
  private static final ResourceVector NODE = new ResourceVector(2, 200, 200, 0, 0);

  private final DemandHistory history = new DemandHistory();
  private ScalingPlanner planner = new ScalingPlanner(rule(900, 0.9), history);
  private List<KnownEvent> events = List.of();
  private int nodes = 3;
  private int unavailable;
  private int minute;

  @Test
  void followsTheLoadWithoutHistoryAndDelaysScaleIn() {
    assertPlan(3, Reason.MINIMUM, runUntil(1, m -> 0));
    assertPlan(6, Reason.LOAD, runUntil(2, m -> 5.5));
    assertPlan(6, Reason.SCALE_IN_DELAY, runUntil(6, m -> 1));
    assertPlan(3, Reason.MINIMUM, runUntil(7, m -> 1));
  }

  @Test
  void keepsTheClusterSizeForOneDelayAfterAStart() {
    nodes = 9;
    assertPlan(9, Reason.SCALE_IN_DELAY, runUntil(5, m -> 1));
    assertPlan(3, Reason.MINIMUM, runUntil(6, m -> 1));
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 15, 120})
  void ordersNodesOneLeadBeforeADailyPeakAndKeepsThem(int lead) {
    planner = new ScalingPlanner(rule(60 * lead, 0.9), history);
    assertTrue(runUntil(7 * DAY + 300, ScalingPlannerTest::daily).wanted() <= 5);
    for (int end = 720 - lead + 1; end <= 780; end++) {
      ScalingPlan plan = runUntil(7 * DAY + end, ScalingPlannerTest::daily);
      assertTrue(plan.wanted() >= 10 && plan.wanted() <= 12, end + ": " + plan);
    }
    assertTrue(runUntil(7 * DAY + 1100, ScalingPlannerTest::daily).wanted() <= 5);
  }

  @Test
  void followsAReactiveRuleOnlyWhileItPredictsBetter() {
    SplittableRandom random = new SplittableRandom(1);
    runUntil(4 * DAY, ScalingPlannerTest::daily);
    // Bursts at random times replace the daily peak.
    IntToDoubleFunction bursts = m -> random.nextInt(30) == 0 ? 19.5 : 3.5;
    runUntil(4 * DAY + 240, bursts);
    ScalingPlan plan = runUntil(minute + 40, m -> 3.5);
    assertEquals(Reason.REACTIVE, plan.reason(), plan::toString);
    assertTrue(plan.wanted() >= 20, plan::toString);
    assertEquals(Reason.FORECAST, runUntil(12 * DAY + 710, ScalingPlannerTest::daily).reason());
  }

  @Test
  void aNewLeadDoesNotRestartTheScaleInDelay() {
    nodes = 9;
    runUntil(5, m -> 1);
    planner.setLead(Duration.ofDays(2));
    assertEquals(Duration.ofDays(1), planner.rule().lead());
    assertPlan(3, Reason.MINIMUM, runUntil(6, m -> 1));
  }

  @Test
  void anticipatesARampWithALeadOfSeconds() {
    planner = new ScalingPlanner(rule(20, 0.9), history);
    for (int second = 0; second < 1800; second++) {
      ScalingPlan plan = step(1000L * second, 10 + 0.02 * second);
      if (second > 1500) {
        double atLead = 10 + 0.02 * (second + 20);
        assertEquals(atLead, plan.peakNodes(), 0.2);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.6, 0.9, 0.99})
  void peakStaysBelowThePredictionAsOftenAsTheConfidenceSays(double confidence) {
    SplittableRandom random = new SplittableRandom(1);
    double[] demand =
        IntStream.range(0, 10 * DAY).mapToDouble(m -> random.nextGaussian(20, 2)).toArray();
    DemandForecaster forecaster =
        new DemandForecaster(history, Resource.CPU, Duration.ofMinutes(15));
    int exceeded = 0;
    for (int m = 0; m < 9 * DAY; m++) {
      history.record(m * MINUTE, cpu(demand[m]));
      double bound =
          forecaster.forecast((m + 1) * MINUTE, demand[m], events).atLead.quantile(confidence);
      exceeded +=
          m >= DAY && Arrays.stream(demand, m + 16, m + 20).anyMatch(d -> d > bound) ? 1 : 0;
    }
    assertEquals(1 - confidence, exceeded / (8.0 * DAY), 0.005 + 0.15 * (1 - confidence));
  }

  @Test
  void providesForAnEventOnceEvenIfItsLoadIsLate() {
    events = List.of(new KnownEvent("sale", 40 * MINUTE, 60 * MINUTE, 3));
    assertEquals(3, runUntil(25, m -> 2.5).wanted());
    assertPlan(8, Reason.EVENT, runUntil(26, m -> 2.5));
    assertPlan(8, Reason.EVENT, runUntil(50, m -> 2.5));
    assertPlan(8, Reason.LOAD, runUntil(60, m -> 7.5));
    assertEquals(3, runUntil(66, m -> 2.5).wanted());
  }

  @Test
  void keepsButDoesNotOrderNodesForAPeakWithinTwoLeads() {
    nodes = 6;
    events = List.of(new KnownEvent("sale", 30 * MINUTE, 60 * MINUTE, 3));
    assertPlan(6, Reason.PEAK_AHEAD, runUntil(10, m -> 2.5));
  }

  @Test
  void coversStoredDataAndItsGrowth() {
    for (Resource resource : List.of(Resource.MEMORY, Resource.DISK)) {
      for (double growth : new double[] {-1, 0.2}) {
        ScalingInput input =
            new ScalingInput(
                3,
                0,
                NODE,
                cpu(1).with(resource, 450),
                ResourceVector.ZERO.with(resource, growth),
                events);
        ScalingPlan plan = new ScalingPlanner(planner.rule(), history).plan(0, input);
        assertPlan(growth > 0 ? 7 : 5, Reason.STORAGE, plan);
        assertEquals(resource, plan.resource());
      }
    }
  }

  @Test
  void replacesAnUnavailableNodeOnlyUntilItIsRemoved() {
    unavailable = 1;
    assertEquals(4, runUntil(10, m -> 1).wanted());
    unavailable = 0;
    assertEquals(4, runUntil(11, m -> 1).wanted());
    nodes = 3;
    assertEquals(3, runUntil(12, m -> 1).wanted());
  }

  @ParameterizedTest
  @ValueSource(ints = {-100 * DAY, -30, 30, DAY, 100 * DAY})
  void toleratesGapsAndClockChanges(int jumpMinutes) {
    runUntil(DAY, m -> 4.5);
    minute += jumpMinutes;
    for (int i = 0; i < 200; i++) {
      assertEquals(5, runUntil(minute + 1, m -> 4.5).wanted());
    }
    assertEquals(3, runUntil(minute + 120, m -> 1).wanted());
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.001, 1})
  void neitherOvershootsNorStaysLargeAfterASingleBurst(double idle) {
    runUntil(DAY, m -> idle);
    while (minute < DAY + 60) {
      assertTrue(runUntil(minute + 1, m -> 7.5).wanted() <= 10);
    }
    assertEquals(3, runUntil(DAY + 300, m -> idle).wanted());
  }

  @Test
  void restoredHistoryGivesTheSamePrediction() {
    ScalingPlan before = runUntil(4 * DAY + 710, ScalingPlannerTest::daily);
    planner = new ScalingPlanner(planner.rule(), DemandHistory.decode(history.encode()));
    assertEquals(Reason.FORECAST, before.reason());
    assertEquals(before.peakNodes(), step((minute - 1) * MINUTE, 3.5).peakNodes());
  }

  @Test
  void rejectsDamagedHistoryAndInvalidRules() {
    byte[] bytes = history.encode();
    assertThrows(
        IllegalArgumentException.class, () -> DemandHistory.decode(Arrays.copyOf(bytes, 9)));
    bytes[100] ^= 1;
    assertThrows(IllegalArgumentException.class, () -> DemandHistory.decode(bytes));
    assertThrows(IllegalArgumentException.class, () -> rule(0, 0.9));
    assertThrows(IllegalArgumentException.class, () -> rule(60, 1));
    assertThrows(IllegalArgumentException.class, () -> rule(60, Double.NaN));
  }

  private static double daily(int minute) {
    return minute % DAY / 60 == 12 ? 9.5 : 3.5;
  }

  /** At this utilisation, one node serves one core of demand and stores 100 bytes. */
  private static ScalingRule rule(int leadSeconds, double confidence) {
    return new ScalingRule(
        Duration.ofSeconds(leadSeconds), Duration.ofMinutes(5), confidence, 0.5, 3);
  }

  private ScalingPlan runUntil(int end, IntToDoubleFunction demand) {
    ScalingPlan plan = null;
    for (; minute < end; minute++) {
      plan = step(minute * MINUTE, demand.applyAsDouble(minute));
    }
    return plan;
  }

  private ScalingPlan step(long millis, double demand) {
    history.record(millis, cpu(demand));
    ScalingPlan plan =
        planner.plan(
            millis,
            new ScalingInput(nodes, unavailable, NODE, cpu(demand), ResourceVector.ZERO, events));
    nodes = plan.wanted();
    return plan;
  }

  private static ResourceVector cpu(double cores) {
    return ResourceVector.ZERO.with(Resource.CPU, cores);
  }

  private static void assertPlan(int wanted, Reason reason, ScalingPlan plan) {
    assertEquals(wanted, plan.wanted(), plan::toString);
    assertEquals(reason, plan.reason(), plan::toString);
  }
}
