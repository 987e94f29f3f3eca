package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.scenario.Stage;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AilingNodeTest {
  private static final int SEGMENT = 0;

  @Test
  void whoFearsToFailPassesItsSegmentsOnInTime() {
    LongStream.rangeClosed(1, 10)
        .forEach(seed -> {
          Stage stage =
              new Stage(
                  seed, drawn -> Stage.isPlain(drawn, 3, 4) && drawn.zones() < 2, Sabotage.NONE);
          stage.open();
          Machine ailing = stage.primary(SEGMENT);
          ailing.setShortOfMemory(true);
          stage.await("emptied", () -> !stage.latest(SEGMENT).hasMember(ailing.id()));
          ailing.depart();
          stage.use(50);
          assertNotEquals(ailing, stage.primary(SEGMENT), () -> "seed " + seed);
          stage.settle();
          stage.judge();
        });
  }
}
