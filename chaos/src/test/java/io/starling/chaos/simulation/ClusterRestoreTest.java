package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.RunCharacter;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.fault.ClusterRestore;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.chaos.simulation.world.DiskImage;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Many restores in a short time. Random seeds end with one only now and then. */
final class ClusterRestoreTest {
  /** Replicas and machines. */
  private static final int[][] SHAPES = {{3, 3}, {3, 5}, {3, 3}, {5, 5}, {3, 7}, {1, 3}};

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("starling.restore.seeds", 30));
  }

  /** The founder's snapshot is from when it was the only member, and its peers are out of reach. */
  @Test
  void aSoleMemberOnAnOldSnapshotDoesNotSupersedeTheClusterThatHasGrown() {
    Stage stage =
        new Stage(
            new SplittableRandom(1),
            draw -> RunCharacter.draw(draw).ofSize(3, 3, new SegmentLayout(1)),
            Sabotage.NONE);
    Cluster cluster = stage.cluster();
    Machine founder = cluster.machines().getFirst();
    stage.isolate(List.of(founder));
    cluster.start(FeatureLevel.LATEST);
    stage.pass(Duration.ofSeconds(2));
    DiskImage alone = founder.disk().snapshot();
    stage.heal();
    stage.await("three copies", stage::isSound);
    stage.clients().start();
    stage.use(100);
    stage.pass(Duration.ofSeconds(4));

    stage.isolate(List.of(founder));
    founder.rollBack(alone);
    founder.start();
    stage.pass(Duration.ofSeconds(5));
    stage.heal();
    stage.settle();
    stage.judge();
    assertEquals(3, stage.latest(0).members().size());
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
