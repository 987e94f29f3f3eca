package io.starling.chaos.simulation;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.RunCharacter;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.planted.PlantedBug;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.forecast.shed.Rendezvous;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tombstones are purged while a member is away, and its copy is then needed for a failover. */
class AbsentMemberTest {
  @Test
  void purgesGoOnAndNoKeyComesBack() {
    LongStream.rangeClosed(1, 12).forEach(AbsentMemberTest::play);
  }

  @Test
  void aKeyDeletedJustBeforeTheRenewalStaysDeleted() {
    LongStream.rangeClosed(1, 4).forEach(seed -> deleteAndFailOver(seed, Sabotage.NONE));
  }

  @Test
  void aRenewalThatKeepsTheBaseIsFound() {
    assertTrue(LongStream.rangeClosed(1, 40).anyMatch(AbsentMemberTest::resurrectsAKey));
  }

  private static boolean resurrectsAKey(long seed) {
    try {
      deleteAndFailOver(seed, PlantedBug.RENEWAL_KEEPS_THE_BASE.sabotage());
      return false;
    } catch (InvariantViolatedException violated) {
      return violated.invariant() == Invariant.I11;
    }
  }

  /**
   * No client runs, since a write in the renewed epoch would imply its base whatever a member
   * reports.
   */
  private static void deleteAndFailOver(long seed, Sabotage sabotage) {
    Stage stage = new Stage(seed, AbsentMemberTest::fits, sabotage);
    stage.open();
    stage.settle();
    writeEachKey(stage, "SET key%d value");
    stage.settle();
    // The absent member must take over, since a member does not report to itself.
    List<NodeId> backups = stage.backups(0).stream().map(Machine::id).toList();
    stage.isolate(List.of(stage.machine(Rendezvous.ranked(0, backups, NodeId::low).getFirst())));
    long epoch = stage.latest(0).epoch();
    writeEachKey(stage, "DEL key%d");
    stage.await("purged", () -> primaryCopy(stage).lastPurge().epoch() > epoch);
    failOver(stage, () -> stage.pass(Duration.ofSeconds(1)));
    stage.settle();
    stage.judge();
  }

  private static void writeEachKey(Stage stage, String command) {
    int keys = 20;
    List<Reply> replies = new ArrayList<>();
    for (int i = 0; i < keys; i++) {
      List<byte[]> words =
          Stream.of(command.formatted(i).split(" ")).map(word -> word.getBytes(US_ASCII)).toList();
      stage.primary(0).process().ask(new SegmentRequest(0, words, Levels.DEFAULT), replies::add);
    }
    stage.await("the writes", () -> replies.size() == keys);
  }

  private static void failOver(Stage stage, Runnable whileDown) {
    stage.pass(Duration.ofMillis(5));
    Machine primary = stage.primary(0);
    primary.crash();
    stage.heal();
    stage.await("failed over", () -> stage.primary(0) != primary);
    whileDown.run();
    primary.start();
  }

  private static void play(long seed) {
    Stage stage = new Stage(seed, AbsentMemberTest::fits, Sabotage.NONE);
    stage.open();
    for (int purges : new int[] {1, 2, 1, 4}) {
      stage.await("sound", stage::isSound);
      stage.use(40);
      stage.isolate(List.of(stage.backups(0).getFirst()));
      for (int i = 0; i < purges; i++) {
        awaitPurge(stage);
      }
      failOver(stage, () -> stage.use(40));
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
