package io.starling.forecast.risk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.LongRange;

class RiskLawsTest {
  @Provide
  Arbitrary<Severities> signs() {
    Arbitrary<Double> share = Arbitraries.doubles().between(0, 1);
    Arbitrary<Double> millis = Arbitraries.doubles().between(0, 5000);
    return Combinators.combine(share, share, share, millis, millis)
        .as((steal, memory, collector, disk, lag) ->
            Severities.of(
                new NodeHealth(Waits.NONE, steal, memory, collector, disk, 0, 0, lag, 0),
                PastFailures.NONE));
  }

  @Property
  void theWorstOfSeveralDoesNotDependOnTheOrderNorOnHowOftenEachIsHeardOf(
      @ForAll("signs") Severities a, @ForAll("signs") Severities b, @ForAll("signs") Severities c) {
    assertEquals(a.worst(b), b.worst(a));
    assertEquals(a.worst(b).worst(c), a.worst(b.worst(c)));
    assertEquals(a.worst(b), a.worst(b).worst(a));
    assertEquals(a, a.worst(Severities.NONE));
  }

  @Property
  void worseSignsNeverMakeAnUntaughtModelMoreConfident(
      @ForAll("signs") Severities a, @ForAll("signs") Severities b) {
    FailureModel model = FailureModel.UNTAUGHT;
    assertTrue(model.risk(a.worst(b)) >= Math.max(model.risk(a), model.risk(b)));
  }

  @Property
  void anOutcomeMovesTheRiskTowardsIt(@ForAll("signs") Severities signs) {
    FailureModel model = FailureModel.UNTAUGHT;
    assertTrue(model.learned(signs, true).risk(signs) >= model.risk(signs));
    assertTrue(model.learned(signs, false).risk(signs) < model.risk(signs));
  }

  /** Also of what it is not sure of: it learns the same afterwards. */
  @Property
  void aModelThatWasKeptGoesOnAsItWas(
      @ForAll("signs") Severities seen, @ForAll("signs") Severities next, @ForAll boolean failed) {
    FailureModel model = FailureModel.UNTAUGHT.learned(seen, failed);
    FailureModel kept = FailureModel.of(model.toBytes());
    assertEquals(model.learned(next, true).risk(seen), kept.learned(next, true).risk(seen));
  }

  /** Looking at past failures in between changes nothing. */
  @Property
  void pastFailuresFadeWithTimeAlone(
      @ForAll @LongRange(min = 0, max = 10_000_000) long first,
      @ForAll @LongRange(min = 0, max = 10_000_000) long second,
      @ForAll @DoubleRange(min = 0, max = 50) double failures) {
    PastFailures past = new PastFailures(failures, failures, 1000);
    PastFailures twice = past.at(1000 + first).at(1000 + first + second);
    PastFailures once = past.at(1000 + first + second);
    assertEquals(once.ofDay(), twice.ofDay(), 1e-9);
    assertEquals(once.ofMonth(), twice.ofMonth(), 1e-9);
  }
}
