package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.scenario.Scenario;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What has happened to others. */
@Tag("long")
class ScenarioTest {
  private static final int PLAYS = 5;
  private static final int PLAYS_MAX = 100;

  @ParameterizedTest
  @EnumSource
  void doesNoHarm(Scenario scenario) {
    LongStream.rangeClosed(1, PLAYS)
        .forEach(seed -> assertNull(scenario.play(seed, Sabotage.NONE), () -> "played as " + seed));
  }

  @ParameterizedTest
  @EnumSource
  void doesHarmWithItsBug(Scenario scenario) {
    assertTrue(
        LongStream.rangeClosed(1, PLAYS_MAX)
            .mapToObj(seed -> scenario.play(seed, scenario.bug().sabotage()))
            .anyMatch(scenario.bug()::isFoundBy),
        () -> scenario.bug() + " was not found in " + PLAYS_MAX + " plays");
  }
}
