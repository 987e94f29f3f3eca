package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.starling.chaos.simulation.cluster.RunCharacter;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.fault.ClusterRestore;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.storage.id.SegmentLayout;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Many restores in a short time. Random seeds end with one only now and then. */
final class ClusterRestoreTest {
  /** Replicas and machines. */
  private static final int[][] SHAPES = {{3, 3}, {3, 5}, {3, 3}, {5, 5}, {3, 7}, {1, 3}};

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("starling.restore.seeds", 30));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aClusterThatIsRestoredAsAWholeStartsByItselfAndKeepsItsWrites(int seed) {
    int[] shape = SHAPES[seed % SHAPES.length];
    SplittableRandom random = new SplittableRandom(seed);
    Stage stage =
        new Stage(
            random.split(),
            draw -> RunCharacter.draw(draw).ofSize(shape[0], shape[1], new SegmentLayout(4)),
            Sabotage.NONE);
    try {
      stage.open();
      stage.settle();
      assertDoesNotThrow(
          new ClusterRestore(stage.cluster(), random, stage.cluster().queue()::step)::run);
    } finally {
      stage.cluster().close();
    }
  }
}
