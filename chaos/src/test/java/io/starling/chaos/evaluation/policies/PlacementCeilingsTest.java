package io.starling.chaos.evaluation.policies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Ceilings on what the rule for load costs in a simulated day of 20 nodes. The runs are
 * deterministic. Lower a ceiling after a gain.
 */
@Tag("long")
class PlacementCeilingsTest {
  @ParameterizedTest
  @CsvSource({
    // load, seed, copy MB/s, violation-seconds without moves; ceilings on them, on moves and on GB
    "jobs, 3, 1, 157110, 20, 480, 0.7",
    "spike, 1, 16, 28540, 15, 95, 2.2",
    "noise, 1, 16, 23915, 200, 3400, 3.8",
  })
  void aDayStaysWithinItsCeilings(
      String load,
      long seed,
      int copyRate,
      long unbalanced,
      long violationSeconds,
      long moves,
      double gigabytes) {
    Function<DecisionKind, Totals> day =
        PlacementExperiment.generated(load, 256)
            .seeds(seed, 1, 20, 0.7)
            .getFirst()
            .prepare(Policy.of(Strategy.BALANCED).withBandwidth(copyRate * 1e6));
    assertEquals(
        unbalanced,
        day.apply(DecisionKind.STATIC).violationSeconds(),
        "the load or the starting placement has changed");
    Totals found = day.apply(DecisionKind.REACTIVE);
    assertTrue(found.violationSeconds() <= violationSeconds, found::toString);
    assertTrue(found.moves() <= moves, found::toString);
    assertTrue(found.bytes() <= gigabytes * 1e9, found::toString);
  }
}
