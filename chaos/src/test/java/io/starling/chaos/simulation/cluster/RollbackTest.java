package io.starling.chaos.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.scenario.Stage;
import io.starling.forecast.shed.Placement;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random seeds rarely keep a node slow for the whole evaluation of a move, so this test does. */
class RollbackTest {
  private static final int MACHINES = 3;
  private static final int SEGMENT = 0;
  private static final Duration FAST = Duration.ofMillis(1);
  private static final Duration SLOW = Duration.ofMillis(50);

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void aMoveThatRaisesLatencyIsRolledBack(long seed) {
    Stage stage = open(seed);
    Machine source = stage.primary(SEGMENT);
    move(stage, stage.backups(SEGMENT).getFirst(), SLOW);
    assertTrue(rollbackWasRequested(stage));
    assertEquals(source, stage.primary(SEGMENT));
    stage.judge();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void aHarmlessMoveStays(long seed) {
    Stage stage = open(seed);
    Machine target = stage.backups(SEGMENT).getFirst();
    move(stage, target, FAST);
    assertFalse(rollbackWasRequested(stage));
    assertEquals(target, stage.primary(SEGMENT));
  }

  /** Returns once the nodes have reported low latency for long enough to form a baseline. */
  private static Stage open(long seed) {
    Stage stage = new Stage(new SplittableRandom(seed), RollbackTest::balanced, Sabotage.NONE);
    stage.open();
    stage.settle();
    stage.cluster().machines().forEach(machine -> machine.disk().setLatency(FAST.toNanos()));
    stage.pass(Duration.ofSeconds(60));
    return stage;
  }

  private static void move(Stage stage, Machine target, Duration latencyAfter) {
    var before = stage.latest(SEGMENT);
    assertTrue(stage.cluster().order(before, new Placement<>(target.id(), before.members())));
    stage.await("the move", () -> stage.primary(SEGMENT) == target);
    target.disk().setLatency(latencyAfter.toNanos());
    stage.pass(Duration.ofSeconds(40));
  }

  private static boolean rollbackWasRequested(Stage stage) {
    return stage.cluster().witness().coverage().counted().get("MigrationMessage TakeBack") > 0;
  }

  private static RunCharacter balanced(RandomGenerator random) {
    return RunCharacter.draw(random)
        .ofSize(MACHINES, MACHINES, new SegmentLayout(1), LoadCharacter.idle(MACHINES, 1));
  }
}
