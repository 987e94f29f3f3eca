package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.fault.Faults;
import io.starling.chaos.simulation.fault.LossBudget;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.maintenance.MaintenanceStatus.State;
import io.starling.node.events.MaintenanceWindow;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MaintenanceSimulationTest {
  private static final int SEEDS = Integer.getInteger("maintenance.seeds", 3);

  private Stage stage;
  private List<Machine> machines;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, SEEDS);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aNodeIsEmptyBeforeItsWindowAndUsedAfterIt(long seed) {
    open(seed, 4);
    Machine node = stage.primary(0);
    MaintenanceWindow window = window(node, 70, 85);
    announce(window);
    await(node, State.READY);
    assertTrue(wallMillis(node) < window.fromMillis());
    assertEquals(0, copies(node));
    stage.clients().stop();
    stage.pass(Duration.ofMillis(window.fromMillis() - wallMillis(node)));
    node.losePower(false);
    await(node, State.OVERDUE);
    node.start();
    stage.primary(0).drain();
    stage.await("a copy on the returned node", () -> stage.latest(0).hasMember(node.id()));
    finish();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void threeNodesWithOverlappingWindowsGoOneAtATime(long seed) {
    open(seed, 3);
    Machine first = stage.primary(0);
    Machine second = stage.backups(0).getFirst();
    announce(window(first, 0, 600), window(second, 10, 600));
    await(first, State.READY);
    await(second, State.BLOCKED);
    assertTrue(segments().stream().noneMatch(each -> each.primary().equals(first.id())));
    first.crash();
    stage.use(50);
    await(first, State.DOWN);
    assertTrue(isIn(second, State.BLOCKED));
    first.start();
    await(first, State.READY);
    announce(window(second, 0, 600));
    await(second, State.READY);
    assertEquals(segments().size(), copies(second));
    finish();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aNodeIsNotSafeToStopWhileAnotherMemberIsDown(long seed) {
    open(seed, 3);
    Machine node = machines.get(0);
    announce(window(node, 0, 600));
    await(node, State.READY);
    machines.get(1).crash();
    await(node, State.BLOCKED);
    machines.get(1).start();
    await(node, State.READY);
    finish();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aConcurrentDrainFinishesOnceTheEventIsRemoved(long seed) {
    open(seed, 4);
    Machine node = stage.primary(0);
    Machine drained = stage.backups(0).getFirst();
    drained.drain();
    announce(window(node, 0, 600));
    await(node, State.READY);
    announce();
    stage.await("the drain", () -> copies(drained) == 0);
    finish();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void randomFaultsOnlyDelayTheDrain(long seed) {
    open(seed, 5);
    Faults faults =
        new Faults(stage.cluster(), new LossBudget(stage.cluster()), new SplittableRandom(seed));
    MaintenanceWindow window = window(stage.primary(0), 20, 600);
    announce(window);
    faults.start();
    stage.pass(Duration.ofSeconds(15));
    faults.stop();
    assertTrue(faults.count() > 0);
    stage.await(
        "an empty node",
        () -> segments().stream().noneMatch(each -> each.hasMember(window.node())));
    finish();
  }

  private void open(long seed, int nodes) {
    stage = new Stage(seed, drawn -> Stage.isPlain(drawn, 3, nodes), Sabotage.NONE);
    stage.open();
    machines = stage.cluster().machines();
    stage
        .cluster()
        .witness()
        .transitions()
        .watch(event -> segments().forEach(each -> assertEquals(3, each.members().size())));
  }

  private void finish() {
    stage.settle();
    stage.judge();
  }

  private long wallMillis(Machine node) {
    return node.clock().at(stage.cluster().queue().nowNanos()).wallMillis();
  }

  private MaintenanceWindow window(Machine node, long fromSeconds, long toSeconds) {
    long now = wallMillis(node);
    return new MaintenanceWindow(
        "test", node.id(), now + 1000 * fromSeconds, now + 1000 * toSeconds);
  }

  private void announce(MaintenanceWindow... windows) {
    machines.forEach(machine -> machine.announce(List.of(windows)));
  }

  private void await(Machine node, State state) {
    stage.await(node + " to be " + state, () -> isIn(node, state));
  }

  /** Whether every running node reports this state. */
  private boolean isIn(Machine node, State state) {
    return machines.stream()
        .map(Machine::process)
        .filter(Objects::nonNull)
        .map(NodeProcess::maintenance)
        .allMatch(all ->
            all.stream()
                .anyMatch(each -> each.window().node().equals(node.id()) && each.state() == state));
  }

  private List<Configuration> segments() {
    return stage.cluster().witness().configurations().latest();
  }

  private long copies(Machine node) {
    return segments().stream().filter(each -> each.hasMember(node.id())).count();
  }
}
