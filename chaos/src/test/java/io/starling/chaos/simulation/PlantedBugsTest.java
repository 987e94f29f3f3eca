package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.RunReport.Failure;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.planted.KnownSeeds;
import io.starling.chaos.simulation.planted.PlantedBug;
import io.starling.chaos.simulation.scenario.Scenario;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.chaos.simulation.world.DiskImage;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The simulator must find each planted bug. Those that are left out here are brought about on
 * purpose in {@link ScenarioTest}, {@link BlackoutSimulationTest}, {@code CooldownTest}, {@link
 * ZoneSimulationTest} or {@link AbsentMemberTest}.
 */
@Tag("long")
class PlantedBugsTest {
  private static final int SEEDS_MAX = 1_000;

  private static final Set<PlantedBug> PROVOKED_ELSEWHERE =
      EnumSet.of(
          PlantedBug.BLIND_GUARD,
          PlantedBug.DISTRACTED_MEMBERS,
          PlantedBug.TRUSTED_ROLLBACK,
          PlantedBug.TWO_PROPOSALS_IN_A_BALLOT,
          PlantedBug.FORGOTTEN_LEASE,
          PlantedBug.FORGOTTEN_MOVE,
          PlantedBug.FORGOTTEN_PROMISE,
          PlantedBug.LEARNERS_COUNT,
          PlantedBug.WORD_OF_ANOTHER,
          PlantedBug.INCOMPLETE_SOURCE,
          PlantedBug.MAP_BEFORE_JOURNAL,
          PlantedBug.FORGOTTEN_GAP,
          PlantedBug.UNSTAGED_NEWCOMER,
          PlantedBug.UNNOTICED_POWER_LOSS,
          PlantedBug.UNNOTICED_DAMAGE,
          PlantedBug.ORDER_BY_WALL_CLOCK,
          PlantedBug.RESUMED_STREAM,
          PlantedBug.RENEWAL_KEEPS_THE_BASE,
          PlantedBug.WRITES_AFTER_THE_SEAL);

  static Stream<PlantedBug> foundByRandomSeeds() {
    return Stream.of(PlantedBug.values())
        .filter(bug -> !PROVOKED_ELSEWHERE.contains(bug))
        .filter(bug -> directedScenarios().noneMatch(each -> each.bugs().contains(bug)));
  }

  static Stream<Arguments> directedBugs() {
    return directedScenarios()
        .flatMap(each -> each.bugs().stream().map(bug -> Arguments.of(bug, each)));
  }

  private static Stream<Scenario> directedScenarios() {
    return Scenario.all().stream()
        .filter(each -> each.runsTransactions() || each == Scenario.READS_AT_BACKUPS);
  }

  @ParameterizedTest
  @MethodSource("directedBugs")
  void findsEachBugOfAScenario(PlantedBug bug, Scenario scenario) {
    assertTrue(
        LongStream.rangeClosed(1, 100)
            .mapToObj(seed -> scenario.play(seed, bug.sabotage()))
            .anyMatch(bug::isFoundBy),
        () -> bug + " was not found: " + bug.story());
  }

  @ParameterizedTest
  @MethodSource("foundByRandomSeeds")
  void findsWhatIsWrong(PlantedBug bug) {
    OptionalLong found =
        seedsFor(bug)
            .filter(seed -> Simulation.checksAny(RunSetup.of(seed, bug::sabotage), bug.breaks()))
            .filter(
                seed -> bug.isFoundBy(Simulation.run(RunSetup.of(seed, bug::sabotage)).failure()))
            .findFirst();
    assertTrue(
        found.isPresent(),
        () -> bug + " was not found within " + SEEDS_MAX + " seeds: " + bug.story());
    if (found.getAsLong() != KnownSeeds.of(bug).orElse(1)) {
      System.out.println("KnownSeeds is outdated: seed " + found.getAsLong() + " finds " + bug);
    }
  }

  private static LongStream seedsFor(PlantedBug bug) {
    return LongStream.concat(KnownSeeds.of(bug).stream(), LongStream.rangeClosed(1, SEEDS_MAX));
  }

  /** Few random seeds expose this bug, but most plays of this scenario do. */
  @Test
  void findsAnAcknowledgementInTheNameOfAnother() {
    PlantedBug bug = PlantedBug.WORD_OF_ANOTHER;
    assertTrue(
        LongStream.rangeClosed(1, 40)
            .mapToObj(seed -> Scenario.TWO_REPLICA_SETS.play(seed, bug.sabotage()))
            .anyMatch(bug::isFoundBy));
  }

  /** The rolled-back copy makes a majority with one that has missed the same writes. */
  @Test
  void findsARolledBackCopyThatCounts() {
    assertFound(
        PlantedBug.TRUSTED_ROLLBACK,
        stage -> {
          Machine primary = stage.primary(0);
          List<Machine> backups = stage.backups(0);
          DiskImage image = backups.getFirst().disk().snapshot();
          backups.getLast().crash();
          stage.use(100);
          stage.pass(Duration.ofSeconds(4));
          backups.getFirst().rollBack(image);
          backups.getFirst().start();
          primary.crash();
          backups.getLast().start();
          stage.pass(Duration.ofSeconds(15));
          primary.start();
        });
  }

  /** Some run of a script exposes the bug, and the same run is sound without it. */
  private static void assertFound(PlantedBug bug, Consumer<Stage> script) {
    long seed =
        LongStream.rangeClosed(1, 40)
            .filter(each -> bug.isFoundBy(play(each, bug.sabotage(), script)))
            .findFirst()
            .orElseThrow(() -> new AssertionError(bug + " was not found: " + bug.story()));
    assertNull(play(seed, Sabotage.NONE, script));
  }

  private static Failure play(long seed, Sabotage sabotage, Consumer<Stage> script) {
    Stage stage = new Stage(seed, drawn -> Stage.isPlain(drawn, 3, 3), sabotage);
    try {
      stage.open();
      stage.pass(Duration.ofSeconds(4));
      script.accept(stage);
      stage.heal();
      stage.settle();
      stage.judge();
      return null;
    } catch (InvariantViolatedException violated) {
      return new Failure(violated.invariant(), violated.getMessage());
    } finally {
      stage.cluster().close();
    }
  }

  @ParameterizedTest
  @EnumSource
  void anExceptionOrAnotherInvariantFindsNoBug(PlantedBug bug) {
    assertFalse(bug.isFoundBy(new Failure(Invariant.CODE, "an exception")));
    assertFalse(
        bug.isFoundBy(new Failure(Invariant.I24, "an invariant that no planted bug breaks")));
  }
}
