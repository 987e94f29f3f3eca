package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.planted.PlantedBug;
import io.starling.chaos.simulation.scenario.Stage;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One clock of three stays wrong while another node is away. Every reading is checked (I46). */
class WrongClockSimulationTest {
  private static final long HOUR = 3_600_000;
  private static final Duration WHILE = Duration.ofSeconds(3);

  @ParameterizedTest
  @ValueSource(longs = {HOUR, -HOUR})
  void itStaysDistrustedThroughAPowerLossOfAllMachines(long wrong) {
    play(wrong, Sabotage.NONE);
  }

  @ParameterizedTest
  @ValueSource(longs = {HOUR, -HOUR})
  void aNodeThatForgetsItIsCaught(long wrong) {
    InvariantViolatedException violated =
        assertThrows(
            InvariantViolatedException.class,
            () -> play(wrong, PlantedBug.FORGOTTEN_CLOCK.sabotage()));
    assertEquals(Invariant.I46, violated.invariant());
  }

  private static void play(long wrong, Sabotage sabotage) {
    Stage stage =
        new Stage(
            1,
            drawn ->
                Stage.isPlain(drawn, 3, 3) && drawn.keepsClocksRight() && drawn.syncsEachWrite(),
            sabotage);
    stage.open();
    stage.pass(WHILE);
    Machine sick = stage.primary(0);
    List<Machine> others = stage.backups(0);
    sick.time().setWrong(wrong);
    stage.pass(WHILE);
    stage.cluster().machines().forEach(each -> each.losePower(/* withPages= */ false));
    sick.start();
    stage.pass(WHILE);
    others.getFirst().start();
    stage.pass(WHILE);
    stage.use(100);
    others.getFirst().time().setWrong(2 * wrong);
    stage.pass(WHILE);
    stage.use(100);
    others.getLast().start();
    stage.settle();
    stage.judge();
    Duration apart = stage.cluster().witness().wallClocks().apart();
    assertTrue(apart.toMillis() < 1000, "times were apart by " + apart);
  }
}
