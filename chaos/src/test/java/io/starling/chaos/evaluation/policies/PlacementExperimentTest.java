package io.starling.chaos.evaluation.policies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.evaluation.traces.Days;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.node.cli.series.Load;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PlacementExperimentTest {
  @Test
  void replayedForecastsGiveTheResultOfARunOnItsOwn() {
    List<Load> loads = IntStream.range(0, 16).mapToObj(PlacementExperimentTest::dailyPeak).toList();
    Policy policy = Policy.of(Strategy.BALANCED);
    List<Totals> shared =
        PlacementExperiment.ofSegments(loads, new Days(3, 3)).seeds(1, 2, 3, 0.78).stream()
            .map(seed -> seed.prepare(policy).apply(DecisionKind.PREDICTIVE))
            .toList();
    PolicyReport alone =
        new PolicyTrial("peaks", RecordedLoads.of(loads), 2, 1, 3, 0.78, 2)
            .of(List.of(DecisionKind.PREDICTIVE), policy, true);
    assertEquals(Totals.of(alone.policies().getFirst()), shared.getLast());
    assertTrue(shared.getLast().moves() > 0);
  }

  private static Load dailyPeak(int segment) {
    return new Load(
        "segment " + segment,
        0,
        3_600_000,
        IntStream.range(0, 72).mapToDouble(hour -> hour % 24 / 6 == segment % 4 ? 3 : 1).toArray());
  }
}
