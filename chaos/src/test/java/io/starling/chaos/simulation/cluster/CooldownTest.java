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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All primary roles are put on one node after another, whose balancer wants to pass them on. */
@Tag("long")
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

  /** Each node can serve a third of the segments, but not all. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aSaturatedNodeMovesSegmentsWithinTheirCooldown(long seed) {
    long moves = play(seed, Sabotage.NONE, 16, 90);
    assertTrue(moves >= 6 * MACHINES, moves + " moves");
  }

  private static long play(long seed, Sabotage sabotage) {
    return play(seed, sabotage, SEGMENTS, 1000);
  }

  /** Returns the number of moves that balancers made. */
  private static long play(long seed, Sabotage sabotage, int segments, double reads) {
    Stage stage =
        new Stage(new SplittableRandom(seed), random -> loaded(random, segments, reads), sabotage);
    Cluster cluster = stage.cluster();
    stage.open();
    stage.settle();
    cluster.witness().moves().calm(cluster.queue().nowNanos());
    for (Machine machine : cluster.machines()) {
      for (int segment = 0; segment < segments; segment++) {
        stage.move(segment, machine.id(), stage.latest(segment).members());
      }
      stage.await(
          "the handovers",
          () -> IntStream.range(0, segments).allMatch(each -> stage.primary(each) == machine));
      cluster.wishes().forget();
      stage.pass(Duration.ofSeconds(60));
    }
    return cluster.witness().moves().decisionsDone();
  }

  private static RunCharacter loaded(RandomGenerator random, int segments, double reads) {
    LoadCharacter idle = LoadCharacter.idle(MACHINES, segments);
    LoadCharacter load =
        new LoadCharacter(
            idle.policy(),
            idle.cores(),
            Collections.nCopies(segments, reads),
            idle.forecaster(),
            idle.campaigns());
    return RunCharacter.draw(random).ofSize(MACHINES, MACHINES, new SegmentLayout(segments), load);
  }
}
