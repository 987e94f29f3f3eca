package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.Observation;
import io.starling.node.transaction.StepStatus;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulationTest {
  @Test
  void theSameSeedIsTheSameRun() {
    assertEquals(Simulation.run(1), Simulation.run(1));
  }

  @Tag("long")
  @Test
  void theSameSeedIsTheSameRunWithEachConnectionWorkload() {
    EnumSet.range(Invariant.I26, Invariant.I36).stream()
        .mapToLong(invariant ->
            LongStream.rangeClosed(1, 1_000)
                .filter(seed -> Simulation.checksAny(RunSetup.of(seed), List.of(invariant)))
                .findFirst()
                .orElseThrow())
        .distinct()
        .forEach(seed -> assertEquals(Simulation.run(seed), Simulation.run(seed)));
  }

  @Test
  void anotherSeedIsAnotherRun() {
    assertTrue(Simulation.run(1).digest() != Simulation.run(2).digest());
  }

  @Test
  void aRunIsLongEnoughToMeanSomething() {
    RunReport report = Simulation.run(3);
    assertTrue(report.operations() >= 1000, () -> "operations: " + report.operations());
    int faults = report.faults().values().stream().mapToInt(Integer::intValue).sum();
    assertTrue(faults >= 10, () -> "faults: " + faults);
  }

  @Test
  void clientsThatAskAnyNodeAreServedByOthers() {
    SortedMap<String, Long> reached = Simulation.run(1).reached();
    for (String kind : List.of("Forward", "Answer", "AnswerPart", "NotServedHere")) {
      assertTrue(reached.getOrDefault("ForwardMessage " + kind, 0L) > 0, kind);
    }
  }

  @Test
  void theSameSeedIsTheSameRunWithScaleCubeInAnyThread() throws Exception {
    RunSetup setup = RunSetup.of(2).gossiping(true);
    RunReport here = Simulation.run(setup);
    assertNull(here.failure());
    FutureTask<RunReport> elsewhere = new FutureTask<>(() -> Simulation.run(setup));
    Thread.ofPlatform().start(elsewhere);
    assertEquals(here, elsewhere.get());
    assertTrue(here.digest() != Simulation.run(2).digest());
  }

  /**
   * They meet a move in debt, pops beside transfers and large requests, a drain during a split, and
   * a full cache without keys.
   */
  @Tag("long")
  @ParameterizedTest
  @ValueSource(longs = {27, 31, 761, 3218, 5050, 5534, 9007, 11094, 22903})
  void nothingIsViolatedInRareSituationsOfTransfers(long seed) {
    assertNull(Simulation.run(RunSetup.of(seed).transferring(true)).failure());
  }

  @Tag("long")
  @Test
  void copiesStayEqualWhenAPurgeMeetsADamagedTombstone() {
    assertNull(Simulation.run(972_720).failure());
  }

  /** {@code SeedSampleIT} looks for violations in further seeds. */
  @Tag("long")
  @Test
  void theFirstSeedsReachEveryCheck() {
    Set<Observation> missing = EnumSet.allOf(Observation.class);
    for (long seed = 1; seed <= 120 && !missing.isEmpty(); seed++) {
      RunReport report = Simulation.run(seed);
      assertNull(report.failure(), () -> "seed " + report.seed());
      missing.removeIf(each -> report.reached().get("Observation " + each) > 0);
    }
    assertTrue(missing.isEmpty(), () -> "never checked: " + missing);
  }

  @Test
  void ordinarySeedsCommitAbortAndRecoverTransactions() {
    Set<StepStatus> missing = EnumSet.allOf(StepStatus.class);
    for (long seed = 1; seed <= 100 && !missing.isEmpty(); seed++) {
      SortedMap<String, Long> reached = Simulation.run(seed).reached();
      missing.removeIf(status -> reached.get("StepStatus " + status) > 0);
    }
    assertTrue(missing.isEmpty(), () -> "never answered: " + missing);
  }
}
