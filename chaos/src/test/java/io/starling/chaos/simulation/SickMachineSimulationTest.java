package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.chaos.simulation.world.DiskImage;
import io.starling.chaos.simulation.world.LinkQuality;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.Ailment;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the cluster does about a machine that goes half wrong, and how soon. */
class SickMachineSimulationTest {
  private static final int SEEDS = Integer.getInteger("sick.seeds", 3);
  private static final Duration PROMISED = Duration.ofSeconds(10);

  private Stage stage;
  private List<Machine> machines;
  private Machine sick;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, SEEDS);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aSlowNetworkCostsTheRolesButNoCopies(long seed) {
    open(seed, 4);
    machines.forEach(other -> stage.slow(sick, other, Duration.ofMillis(160)));
    assertYields(Ailment.NETWORK);
    List<List<NodeId>> before = segments().map(Configuration::members).toList();
    stage.clients().stop();
    stage.pass(Duration.ofSeconds(90));
    assertEquals(before, segments().map(Configuration::members).toList());
    assertTrue(stage.latest(0).hasMember(sick.id()));
    stage.cluster().network().heal();
    finish();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aSlowDiskCostsTheRolesUntilItRecovers(long seed) {
    open(seed, 3);
    long healthy = sick.disk().latencyMaxNanos();
    sick.disk().setLatency(Duration.ofSeconds(20).toNanos());
    assertYields(Ailment.DISK);
    sick.disk().setLatency(healthy);
    stage.await("the recovery", () -> sick.process().health().ailment() == Ailment.NONE);
    finish();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void whenAllAreSlowNobodyAils(long seed) {
    open(seed, 4);
    machines.forEach(from -> machines.forEach(to -> stage.slow(from, to, Duration.ofMillis(80))));
    for (int second = 0; second < 20; second++) {
      stage.pass(Duration.ofSeconds(1));
      machines.forEach(each -> assertEquals(Ailment.NONE, each.process().health().ailment()));
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void rolesLeaveBothEndsOfACutLink(long seed) {
    open(seed, 3);
    List<Machine> ends = List.of(sick, stage.backups(0).getFirst());
    stage.cut(ends, ends);
    stage.pass(PROMISED.multipliedBy(2));
    assertFalse(ends.stream().anyMatch(this::leads));
    stage.cluster().network().heal();
    finish();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aMoveBesideASlowMemberLosesNothingWhenThePrimaryDies(long seed) {
    open(seed, 4);
    machines.forEach(other -> stage.slow(sick, other, Duration.ofMillis(160)));
    assertYields(Ailment.NETWORK);
    Machine primary = stage.primary(0);
    Machine leaving = stage.backups(0).stream().filter(it -> it != sick).findAny().orElseThrow();
    stage
        .cluster()
        .network()
        .setQuality(primary.index(), sick.index(), LinkQuality.HEALTHY.slower(1_900_000_000));
    leaving.drain();
    stage.await("the move", () -> !stage.latest(0).hasMember(leaving.id()));
    primary.crash();
    stage.pass(Duration.ofSeconds(5));
    primary.start();
    leaving.undrain();
    stage.cluster().network().heal();
    finish();
  }

  /** The only other member that is there lacks what the snapshot has forgotten. */
  @ParameterizedTest
  @MethodSource("seeds")
  void aRolledBackCopyMakesNoMajority(long seed) {
    open(seed, 3);
    List<Machine> backups = stage.backups(0);
    DiskImage image = backups.getFirst().disk().snapshot();
    backups.getLast().crash();
    stage.use(100);
    stage.pass(Duration.ofSeconds(4));
    backups.getFirst().rollBack(image);
    backups.getFirst().start();
    sick.crash();
    backups.getLast().start();
    stage.pass(Duration.ofSeconds(15));
    for (Machine backup : backups) {
      assertFalse(stage.cluster().replica(backup.id(), 0).isServing());
    }
    sick.start();
    finish();
  }

  private void open(long seed, int nodes) {
    stage = new Stage(seed, drawn -> Stage.isPlain(drawn, 3, nodes), Sabotage.NONE);
    stage.open();
    stage.pass(Duration.ofSeconds(4));
    machines = stage.cluster().machines();
    sick = stage.primary(0);
  }

  private void assertYields(Ailment cause) {
    stage.pass(PROMISED);
    assertEquals(cause, sick.process().health().ailment());
    assertFalse(leads(sick));
  }

  private boolean leads(Machine machine) {
    return segments().anyMatch(each -> each.primary().equals(machine.id()));
  }

  private Stream<Configuration> segments() {
    return stage.cluster().witness().configurations().latest().stream();
  }

  private void finish() {
    stage.settle();
    stage.judge();
  }
}
