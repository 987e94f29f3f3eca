package io.starling.node.weight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.status.LoadAhead;
import io.starling.gossip.status.Resources;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class WeightRuleTest {
  @Provide
  Arbitrary<WeightSignals> signals() {
    Arbitrary<Double> fraction = Arbitraries.doubles().between(0, 1);
    return Combinators.combine(Arbitraries.doubles().between(0, 5), fraction, fraction)
        .as(WeightSignals::new);
  }

  @Property
  void noMeasurementTakesANodeOutOfService(
      @ForAll("signals") WeightSignals signals,
      @ForAll @IntRange(max = 30) int seconds,
      @ForAll @IntRange(max = 30) int warmUp) {
    int weight =
        WeightRule.ramped(
            WeightRule.target(signals), Duration.ofSeconds(seconds), Duration.ofSeconds(warmUp));
    assertTrue(weight >= 1 && weight <= 100, "weight " + weight);
  }

  @Property
  void worseSignalsNeverRaiseTheTarget(
      @ForAll("signals") WeightSignals a, @ForAll("signals") WeightSignals b) {
    WeightSignals worse =
        new WeightSignals(
            Math.max(a.utilisation(), b.utilisation()),
            Math.max(a.risk(), b.risk()),
            Math.min(a.reachable(), b.reachable()));
    assertTrue(WeightRule.target(worse) <= WeightRule.target(a));
  }

  @Property
  void aStepIsBoundedAndNeverOvershoots(
      @ForAll @IntRange(min = 1, max = 100) int from,
      @ForAll @IntRange(min = 1, max = 100) int target,
      @ForAll @DoubleRange(max = 100) double seconds) {
    double next = WeightRule.approach(from, target, seconds);
    assertTrue(Math.abs(next - from) <= 5 * Math.min(seconds, 2) + 1e-9);
    assertTrue(Math.min(from, target) <= next && next <= Math.max(from, target));
  }

  /** The node's load follows its share of the connections, late and smoothed. */
  @Property
  void settlesWhenTheLoadFollowsTheWeight(
      @ForAll @DoubleRange(max = 10) double demand,
      @ForAll @IntRange(min = 1, max = 20) int peers,
      @ForAll @IntRange(max = 10) int delaySeconds,
      @ForAll @IntRange(min = 3, max = 60) int lagSeconds) {
    ArrayDeque<Double> delayed = new ArrayDeque<>(Collections.nCopies(delaySeconds, 100.0));
    TreeSet<Double> late = new TreeSet<>();
    double weight = 100;
    double load = 0;
    for (int second = 0; second < 600; second++) {
      delayed.add(weight);
      double applied = delayed.remove();
      load += (demand * (peers + 1) * applied / (applied + 100 * peers) - load) / lagSeconds;
      weight = WeightRule.approach(weight, WeightRule.target(new WeightSignals(load, 0, 1)), 1);
      if (second >= 400) {
        late.add(weight);
      }
    }
    assertEquals(late.first(), late.last(), 1);
  }

  @Test
  void targetsAreAsDocumented() {
    assertEquals(100, WeightRule.target(new WeightSignals(0.5, 0.1, 1)), 1e-9);
    assertEquals(25, WeightRule.target(new WeightSignals(1, 0, 1)), 1e-9);
    assertEquals(50, WeightRule.target(new WeightSignals(0, 0.3, 1)), 1e-9);
    assertEquals(5, WeightRule.target(new WeightSignals(9, 1, 1)), 1e-9);
    assertEquals(1, WeightRule.target(new WeightSignals(0, 0, 0)), 1e-9);
  }

  @Test
  void aForecastRiseCountsButAForecastFallDoesNot() {
    assertEquals(0.75, utilisationWith(new LoadAhead(3600, 2, 0, 3, 0)));
    assertEquals(0.9, utilisationWith(new LoadAhead(3600, 0, 80, 0, 90)));
    assertEquals(0.25, utilisationWith(new LoadAhead(3600, -1, 0, 0, 0)));
    assertEquals(0, WeightSignals.peakUtilisation(Resources.NONE, Resources.NONE, List.of()));
  }

  private static double utilisationWith(LoadAhead ahead) {
    return WeightSignals.peakUtilisation(
        new Resources(4, 1, 1, 100), new Resources(1, 1, 1, 10), List.of(ahead));
  }
}
