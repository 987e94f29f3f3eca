package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.planted.PlantedBug;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.quota.MemoryLimit;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Four machines in three zones: the first and the last share one. */
class ZoneSimulationTest {
  private Stage stage;
  private List<Machine> machines;
  private Machine alone;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aPredictedFailureCostsNoZone(long seed) {
    open(seed, Sabotage.NONE);
    degrade();
    assertTrue(holds(alone));
    assertFalse(leads(alone));
    alone.setShortOfMemory(false);
    finish();
  }

  @Test
  void theSimulatorFindsAGuardThatKnowsNoZones() {
    open(1, PlantedBug.BLIND_GUARD.sabotage());
    assertEquals(
        Invariant.I47, assertThrows(InvariantViolatedException.class, this::degrade).invariant());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aDiskThatGetsWorseIsEvacuatedAtTheCostOfItsZone(long seed) {
    open(seed, Sabotage.NONE);
    long healthy = alone.disk().latencyMaxNanos();
    alone.disk().setLatency(Duration.ofSeconds(20).toNanos());
    stage.clients().stop();
    stage.pass(Duration.ofSeconds(30));
    stage.await("the evacuation", () -> !holds(alone));
    alone.disk().setLatency(healthy);
    finish();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aFarNodeTakesTheCopiesOfADeadOne(long seed) {
    open(seed, Sabotage.NONE);
    Machine far = machines.getLast();
    machines.forEach(other -> stage.slow(far, other, Duration.ofMillis(160)));
    stage.pass(Duration.ofSeconds(10));
    assertEquals(NodeLifecycle.YIELDS, far.process().lifecycle());
    machines.getFirst().depart();
    stage.await("the repair", () -> holds(far));
    assertFalse(leads(far));
    stage.cluster().network().heal();
    finish();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aSteadyDistanceIsMeasuredAndIsNoAilment(long seed) {
    stage =
        new Stage(
            seed,
            drawn ->
                drawn.replicas() == 3
                    && drawn.machines() == 3
                    && drawn.startsWith() == 3
                    && drawn.load() != null
                    && drawn.replica().lease().length().toMillis() > 400
                    && !drawn.disksFill()
                    && drawn.memory().equals(MemoryLimit.NONE),
            Sabotage.NONE);
    stage.open();
    Machine far = stage.primary(0);
    for (Machine other : stage.backups(0)) {
      stage.cluster().network().setDistance(far.index(), other.index(), 25_000_000);
      stage.cluster().network().setDistance(other.index(), far.index(), 25_000_000);
    }
    stage.pass(Duration.ofSeconds(40));
    assertEquals(NodeLifecycle.STAYS, far.process().lifecycle());
    assertEquals(50, far.process().health().majorityMillis(), 2);
    assertTrue(holds(far));
    finish();
  }

  private void open(long seed, Sabotage sabotage) {
    stage =
        new Stage(
            seed,
            drawn ->
                Stage.isPlain(drawn, 3, 4)
                    && drawn.zones() == 3
                    && drawn.layout().segmentCount() == 1,
            sabotage);
    stage.open();
    machines = stage.cluster().machines();
    alone = machines.get(1);
    stage.move(0, alone.id(), machines.subList(0, 3).stream().map(Machine::id).toList());
    stage.await("one copy in each zone", () -> leads(alone) && !holds(machines.getLast()));
    stage.cluster().wishes().forget();
    stage.pass(Duration.ofSeconds(10));
  }

  private void degrade() {
    alone.setShortOfMemory(true);
    stage.clients().stop();
    stage.await("the prediction", () -> alone.process().lifecycle() == NodeLifecycle.AILS);
    stage.pass(Duration.ofSeconds(30));
  }

  private boolean holds(Machine machine) {
    return stage.latest(0).hasMember(machine.id());
  }

  private boolean leads(Machine machine) {
    return stage.latest(0).primary().equals(machine.id());
  }

  private void finish() {
    stage.settle();
    stage.judge();
  }
}
