package io.starling.chaos.simulation.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.scenario.Stage;
import io.starling.node.command.reply.Reply;
import io.starling.node.control.migration.MigrationSettings;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Random seeds accept refusals, because of their faults. Growth alone must cause none. */
@Tag("long")
class GrowthTest {
  private static final int MACHINES = 12;
  private static final int SEGMENTS = 32;
  private static final Duration SLOW_SYNC = Duration.ofSeconds(2);

  private final List<String> failures = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void noReadFailsWhileThreeNodesBecomeTwelve(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Stage stage = new Stage(random.split(), _ -> defaultNodes(), Sabotage.NONE);
    List<Machine> machines = stage.cluster().machines();
    stage.cluster().start(FeatureLevel.LATEST);
    stage.settle();

    machines.forEach(Machine::join);
    for (int step = 0; step < 10_000; step++) {
      read(machines.get(random.nextInt(MACHINES)), random.nextInt(SEGMENTS));
      stage.pass(Duration.ofMillis(4));
    }

    assertEquals(List.of(), failures);
    assertTrue(
        IntStream.range(0, SEGMENTS).mapToObj(stage::primary).distinct().count() > MACHINES / 2);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void readsOutwaitAHandoverThatTakesLongerThanTheirTimeout(long seed) {
    Stage stage =
        new Stage(
            new SplittableRandom(seed),
            _ -> defaultNodes().ofSize(3, 4, new SegmentLayout(1)),
            Sabotage.NONE);
    stage.cluster().start(FeatureLevel.LATEST);
    stage.settle();
    List<Machine> machines = stage.cluster().machines();
    Machine newcomer = stage.outsider(0);
    stage.atNext(
        ReplicaEvent.Sealed.class,
        () -> machines.forEach(machine -> machine.disk().setLatency(SLOW_SYNC.toNanos())));

    stage.replace(0, stage.primary(0), newcomer);
    for (int step = 0; step < 400; step++) {
      machines.forEach(machine -> read(machine, 0));
      stage.pass(Duration.ofMillis(50));
    }

    assertEquals(List.of(), failures);
    assertTrue(stage.latest(0).hasMember(newcomer.id()));
  }

  /** The other sources hear of the queue by heartbeats, and of the newcomer's in its grants. */
  @ParameterizedTest
  @CsvSource({"-1, 12, 0, 1000", "0, 24, 17000, 24000", "3, 24, 3500, 20000"})
  void aJoinYieldsToAQueueAtAnyOfItsNodesAndStillEnds(
      int queueAt, int copies, int millisMin, int millisMax) {
    long millis = join(queueAt, copies).toMillis();

    // Each of three sources makes eight copies. A member's queue holds them for 8, 4, 2 and then
    // 1 to 1.5 s.
    assertTrue(millis >= millisMin && millis <= millisMax, "it took " + millis + " ms");
    assertEquals(List.of(), failures);
  }

  /** The time from the first copy until the fourth node has so many. */
  private Duration join(int queueAt, int wanted) {
    SplittableRandom random = new SplittableRandom(1);
    Stage stage = new Stage(random.split(), _ -> defaultNodes(/* zones= */ 0, 4), Sabotage.NONE);
    List<Machine> machines = stage.cluster().machines();
    stage.cluster().start(FeatureLevel.LATEST);
    stage.settle();
    machines.forEach(machine -> machine.setClientsWait(machine.index() == queueAt));
    Machine newcomer = machines.getLast();
    Duration step = Duration.ofMillis(10);
    Duration copying = Duration.ZERO;
    for (int steps = 0; steps < 4_000; steps++) {
      if (steps == 500) {
        newcomer.join();
      }
      machines.subList(0, 3).forEach(machine -> read(machine, random.nextInt(SEGMENTS)));
      stage.pass(step);
      long copies =
          IntStream.range(0, SEGMENTS)
              .filter(each -> stage.latest(each).hasMember(newcomer.id()))
              .count();
      if (copies >= wanted) {
        return copying;
      }
      copying = copies > 0 ? copying.plus(step) : copying;
    }
    throw new AssertionError("the node was not filled");
  }

  private void read(Machine machine, int segment) {
    if (machine.process().shard().replica(segment) == null) {
      return;
    }
    List<byte[]> words = List.of("GET".getBytes(US_ASCII), "key".getBytes(US_ASCII));
    machine
        .process()
        .ask(
            new SegmentRequest(segment, words, Levels.DEFAULT, 1),
            reply -> {
              if (reply instanceof Reply.Failure failure) {
                failures.add(machine + ": " + failure.text());
              }
            });
  }

  private static RunCharacter defaultNodes() {
    return defaultNodes(/* zones= */ 3, MACHINES);
  }

  private static RunCharacter defaultNodes(int zones, int machines) {
    return new RunCharacter(
        /* replicas= */ 3,
        zones,
        machines,
        /* startsWith= */ 3,
        /* restless= */ false,
        LoadCharacter.idle(machines, SEGMENTS),
        new SegmentLayout(SEGMENTS),
        /* syncsEachWrite= */ false,
        ReplicaSettings.DEFAULT,
        MigrationSettings.DEFAULT,
        /* tick= */ Duration.ofMillis(20),
        /* control= */ Duration.ofMillis(252),
        /* gossip= */ Duration.ofMillis(250),
        /* grace= */ Duration.ofSeconds(60),
        /* diskLatencyMax= */ Duration.ofMillis(20),
        /* disksFill= */ false,
        MemoryLimit.NONE,
        /* percentFollowerReads= */ 0,
        /* wallOffMax= */ Duration.ofMillis(3),
        /* mailWaits= */ false,
        /* turn= */ Duration.ofMillis(1),
        LargeCharacter.USUAL);
  }
}
