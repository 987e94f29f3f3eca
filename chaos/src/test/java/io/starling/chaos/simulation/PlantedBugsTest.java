package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.planted.PlantedBug;
import io.starling.chaos.simulation.scenario.Scenario;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The simulator is worth something only if it finds bugs. Two proposals in one ballot take it
 * hundreds of seeds, and {@code starling simulate-faults --planted} finds them; the others that are
 * left out here are brought about on purpose in {@link ScenarioTest}, {@link
 * BlackoutSimulationTest}, {@code CooldownTest} or {@link AbsentMemberTest}.
 */
class PlantedBugsTest {
  private static final int SEEDS_MAX = 1_000;

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {
        "TWO_PROPOSALS_IN_A_BALLOT",
        "FORGOTTEN_LEASE",
        "FORGOTTEN_MOVE",
        "FORGOTTEN_PROMISE",
        "LEARNERS_COUNT",
        "WORD_OF_ANOTHER",
        "INCOMPLETE_SOURCE",
        "MAP_BEFORE_JOURNAL",
        "FORGOTTEN_GAP",
        "UNSTAGED_NEWCOMER",
        "UNNOTICED_POWER_LOSS",
        "UNNOTICED_DAMAGE",
        "ORDER_BY_WALL_CLOCK",
        "RESUMED_STREAM",
        "RENEWAL_KEEPS_THE_BASE",
        "WRITES_AFTER_THE_SEAL"
      })
  void findsWhatIsWrong(PlantedBug bug) {
    assertTrue(
        LongStream.rangeClosed(1, SEEDS_MAX)
            .anyMatch(seed -> Simulation.run(RunSetup.of(seed, bug::sabotage)).failure() != null),
        () -> bug + " was not found within " + SEEDS_MAX + " seeds: " + bug.story());
  }

  /** Few random seeds expose this bug, but most plays of this scenario do. */
  @Test
  void findsAnAcknowledgementInTheNameOfAnother() {
    assertTrue(
        LongStream.rangeClosed(1, 40)
            .anyMatch(
                seed ->
                    Scenario.TWO_REPLICA_SETS.play(seed, PlantedBug.WORD_OF_ANOTHER.sabotage())
                        != null));
  }
}
