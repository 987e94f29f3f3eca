package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.RunCharacter;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.planted.PlantedBug;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.storage.entry.Version;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tombstones are purged while a member is away, and its copy is then needed for a failover. */
class AbsentMemberTest {
  @Test
  void purgesGoOnAndNoKeyComesBack() {
    LongStream.rangeClosed(1, 12).forEach(seed -> play(seed, Sabotage.NONE));
  }

  @Test
  void aRenewalThatKeepsTheBaseIsFound() {
    assertTrue(LongStream.rangeClosed(1, 40).anyMatch(AbsentMemberTest::resurrectsAKey));
  }

  private static boolean resurrectsAKey(long seed) {
    try {
      play(seed, PlantedBug.RENEWAL_KEEPS_THE_BASE.sabotage());
      return false;
    } catch (InvariantViolatedException violated) {
      return violated.invariant() == Invariant.I11;
    }
  }

  private static void play(long seed, Sabotage sabotage) {
    Stage stage = new Stage(seed, AbsentMemberTest::fits, sabotage);
    stage.open();
    for (int purges : new int[] {1, 2, 1, 4}) {
      stage.await("sound", stage::isSound);
      stage.use(40);
      stage.isolate(List.of(stage.backups(0).getFirst()));
      for (int i = 0; i < purges; i++) {
        awaitPurge(stage);
      }
      stage.pass(Duration.ofMillis(5));
      Machine primary = stage.primary(0);
      primary.crash();
      stage.heal();
      stage.await("failed over", () -> stage.primary(0) != primary);
      stage.use(40);
      primary.start();
    }
    stage.settle();
    stage.judge();
  }

  /** Some workloads delete too little to need one. */
  private static void awaitPurge(Stage stage) {
    Version before = primaryCopy(stage).lastPurge();
    long enough = stage.cluster().queue().nowNanos() + Duration.ofSeconds(5).toNanos();
    stage.await(
        "purged",
        () -> {
          SegmentCopy copy = primaryCopy(stage);
          boolean few = copy.tombstoneCount() <= copy.keyCount() / 10;
          return copy.lastPurge().isAfter(before)
              || (few && stage.cluster().queue().nowNanos() > enough);
        });
  }

  private static boolean fits(RunCharacter drawn) {
    return Stage.isPlain(drawn, 3, 3)
        && drawn.layout().segmentCount() == 1
        && drawn.replica().tombstonesMax() == 0;
  }

  private static SegmentCopy primaryCopy(Stage stage) {
    return stage.cluster().replica(stage.latest(0).primary(), 0).copy();
  }
}
