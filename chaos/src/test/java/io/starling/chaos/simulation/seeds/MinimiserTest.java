package io.starling.chaos.simulation.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.RunReport;
import io.starling.chaos.simulation.RunReport.Failure;
import io.starling.chaos.simulation.RunSetup;
import io.starling.chaos.simulation.Simulation;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.Trace.Detail;
import io.starling.chaos.simulation.planted.PlantedBug;
import io.starling.chaos.simulation.seeds.Minimiser.Minimum;
import java.util.Comparator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class MinimiserTest {
  private static final int SEEDS = 8;

  /** Of a longer story only the end would be told. */
  private static final int LINES_MAX = 250;

  @Test
  void leavesOfAFailingRunWhatCanBeRead() {
    PlantedBug bug = PlantedBug.SHARED_VERSION;
    RunReport report = soonestFailure(bug);
    RunSetup failing = RunSetup.of(report.seed(), bug::sabotage);
    Minimum minimum = new Minimiser(failing, report).minimise();
    assertTrue(minimum.incidents() * 5 <= minimum.incidentsBefore(), minimum::toString);
    RunReport told = Simulation.run(minimum.setup().traced(Detail.EVENTS));
    Failure failure = told.failure();
    assertNotNull(failure);
    assertEquals(Invariant.I10, failure.invariant());
    assertTrue(told.trace().size() < LINES_MAX, () -> String.join("\n", told.trace()));
  }

  /** Where loops take long turns, more has to come together before two writes share a version. */
  private static RunReport soonestFailure(PlantedBug bug) {
    return LongStream.rangeClosed(1, SEEDS)
        .mapToObj(seed -> Simulation.run(RunSetup.of(seed, bug::sabotage)))
        .filter(report -> report.failure() != null)
        .min(Comparator.comparingLong(RunReport::steps))
        .orElseThrow();
  }
}
