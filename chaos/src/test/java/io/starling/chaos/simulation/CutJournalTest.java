package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.scenario.Stage;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** All nodes restart at once, so that no peer can make up for what a replay leaves out. */
class CutJournalTest {
  @Test
  void acknowledgedWritesSurviveCrashesAndStopsOnJournalsThatWereCut() {
    for (long seed = 1; seed <= 6; seed++) {
      Stage stage = new Stage(seed, drawn -> Stage.isPlain(drawn, 3, 3), Sabotage.NONE);
      stage.open();
      List<Machine> machines = stage.cluster().machines();
      for (int round = 0; round < 4; round++) {
        stage.use(100);
        stage.pass(Duration.ofSeconds(4));
        if (round % 2 == 1) {
          machines.forEach(Machine::announceStop);
        }
        machines.forEach(Machine::crash);
        machines.forEach(Machine::start);
      }
      stage.settle();
      stage.judge();
      assertTrue(machines.stream().anyMatch(each -> each.disk().cutLength() > 0), "seed " + seed);
    }
  }
}
