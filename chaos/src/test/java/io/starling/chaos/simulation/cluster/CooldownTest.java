package io.starling.chaos.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.planted.PlantedBug;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.Collections;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All primary roles are put on one node after another, whose balancer wants to pass them on. */
class CooldownTest {
  private static final int MACHINES = 3;
  private static final int SEGMENTS = 4;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void noNodeMovesASegmentWithinItsCooldown(long seed) {
    assertTrue(play(seed, Sabotage.NONE) > 0);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aMoveThatIsNotAnnouncedIsFound(long seed) {
    var violated =
        assertThrows(
            InvariantViolatedException.class,
            () -> play(seed, PlantedBug.FORGOTTEN_MOVE.sabotage()));
    assertEquals(Invariant.I7, violated.invariant(), violated::getMessage);
  }

  /** Returns the number of moves that balancers made. */
  private static long play(long seed, Sabotage sabotage) {
    Stage stage = new Stage(new SplittableRandom(seed), CooldownTest::loaded, sabotage);
    Cluster cluster = stage.cluster();
    stage.open();
    stage.settle();
    cluster.witness().moves().calm(cluster.queue().nowNanos());
    for (Machine machine : cluster.machines()) {
      for (int segment = 0; segment < SEGMENTS; segment++) {
        stage.move(segment, machine.id(), stage.latest(segment).members());
      }
      stage.await(
          "the handovers",
          () -> IntStream.range(0, SEGMENTS).allMatch(each -> stage.primary(each) == machine));
      cluster.wishes().forget();
      stage.pass(Duration.ofSeconds(60));
    }
    return cluster.witness().moves().decisionsDone();
  }

  private static RunCharacter loaded(RandomGenerator random) {
    LoadCharacter idle = LoadCharacter.idle(MACHINES, SEGMENTS);
    LoadCharacter load =
        new LoadCharacter(
            idle.policy(),
            idle.cores(),
            Collections.nCopies(SEGMENTS, 1000.0),
            idle.forecaster(),
            idle.campaigns());
    return RunCharacter.draw(random).ofSize(MACHINES, MACHINES, new SegmentLayout(SEGMENTS), load);
  }
}
