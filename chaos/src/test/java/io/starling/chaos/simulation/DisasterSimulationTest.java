package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.RunCharacter;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.node.replication.Replica;
import io.starling.node.replication.TotalLoss;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Losses beyond a minority. The simulator's invariants stay on: every opening must hold each
 * committed entry, except those that the operator gave up because no surviving member held them.
 */
final class DisasterSimulationTest {
  /** Replicas and machines. */
  private static final int[][] SHAPES = {{3, 3}, {3, 5}, {5, 5}, {3, 6}, {7, 7}, {1, 3}};

  private static final int SEGMENTS = 2;

  private SplittableRandom random;
  private Stage stage;
  private SimulatedOperator operator;

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("starling.disaster.seeds", 18));
  }

  private void open(int seed, int shapes) {
    int[] shape = SHAPES[seed % shapes];
    random = new SplittableRandom(seed);
    stage =
        new Stage(
            random.split(),
            draw -> RunCharacter.draw(draw).ofSize(shape[0], shape[1], new SegmentLayout(SEGMENTS)),
            Sabotage.NONE);
    operator = new SimulatedOperator(stage, random.split());
    stage.open();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aSegmentWithoutCopiesStaysClosedUntilEachLossIsAccepted(int seed) {
    open(seed, SHAPES.length);
    for (int loss = 0; loss < 2; loss++) {
      List<Machine> members = members();
      members.forEach(this::loseFiles);
      members.forEach(Machine::start);
      for (Machine member : members) {
        stage.pass(Duration.ofMillis(random.nextInt(1000)));
        restart(member);
      }
      stage.await(
          "known to be lost", () -> operator.replicas(0).stream().anyMatch(TotalLoss::isPending));
      stage.pass(Duration.ofSeconds(3));
      assertFalse(operator.replicas(0).stream().anyMatch(Replica::isOpen));
      operator.acceptLoss(0);
      stage.await("in sync", stage::isSound);
      stage.use(20);
    }
    stage.settle();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void oneCurrentCopyRestoresEverything(int seed) throws Exception {
    open(seed, 1);
    stage.settle();
    List<Machine> others = members().subList(0, 2);
    if (seed % 2 == 0) {
      others.forEach(this::loseFiles);
    } else {
      others.forEach(operator::lose);
      assertEquals(List.of(), operator.recover());
      others.forEach(Machine::wipe);
    }
    others.forEach(Machine::start);
    stage.settle();
    stage.judge();
  }

  /**
   * In half of the runs the lost nodes return with their higher epochs and nobody refuses them, as
   * if an older release relayed their gossip: the forced epochs alone must protect the survivors'
   * data.
   */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void recoveryKeepsWhatSurvivorsHoldAndTheClusterGrowsBack(int seed) throws Exception {
    open(seed, SHAPES.length);
    List<Machine> members = members();
    boolean all = members.size() < stage.cluster().machines().size() && random.nextBoolean();
    List<Machine> doomed = members.subList(0, all ? members.size() : members.size() / 2 + 1);
    diverge(members, doomed);
    doomed.forEach(operator::lose);
    stage.heal();
    stage.pass(Duration.ofSeconds(1));
    if (members.size() <= 5 && random.nextInt(3) == 0) {
      operator.loseNextPrimary();
    }

    List<Integer> withoutCopies = operator.recover();
    assertTrue(doomed.size() < members.size() || withoutCopies.contains(0));
    withoutCopies.forEach(operator::acceptLoss);
    stage.use(50);
    stage.clients().stop();
    stage.await("idle", stage.clients()::isIdle);

    if (random.nextBoolean()) {
      operator.lost().forEach(Machine::wipe);
    }
    operator.lost().forEach(Machine::start);
    stage.settle();
    stage.cluster().machines().forEach(this::restart);
    stage.settle();
  }

  /** Survivors miss different writes; then the doomed go on to epochs that no survivor hears of. */
  private void diverge(List<Machine> members, List<Machine> doomed) {
    for (Machine survivor : members.subList(doomed.size(), members.size())) {
      stage.isolate(List.of(survivor));
      stage.write(stage.primary(0), 0);
      stage.pass(Duration.ofMillis(random.nextInt(20, 200)));
    }
    stage.isolate(doomed);
    for (int restarts = random.nextInt(3); restarts > 0; restarts--) {
      doomed.forEach(this::restart);
      stage.pass(Duration.ofSeconds(3));
    }
  }

  /** The members of segment 0, in random order. */
  private List<Machine> members() {
    List<Machine> members =
        new ArrayList<>(stage.latest(0).members().stream().map(stage::machine).toList());
    Collections.shuffle(members, random);
    return members;
  }

  /** Leaves what a real start makes of missing files. */
  private void loseFiles(Machine machine) {
    machine.crash();
    machine.disk().dropCopy(0);
    machine
        .disk()
        .storeAtRest(new SegmentRecord(machine.disk().records().get(0).chain(), CopyMarks.LOST));
  }

  private void restart(Machine machine) {
    machine.crash();
    machine.start();
  }
}
