package io.starling.chaos.simulation.plans;

import io.starling.chaos.simulation.RunReport.Failure;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.RunCharacter;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.fault.Faults;
import io.starling.chaos.simulation.fault.LossBudget;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a plan once: starts from the real placement and runs the moves under client load and
 * faults. Unfinished moves get extra time after the faults stop.
 */
final class PlanSimulation {
  private static final int FAULTS_MIN = 10;
  private static final int OPERATIONS_MIN = 300;
  private static final Duration LOOK = Duration.ofMillis(20);
  private static final Duration TROUBLE_MAX = Duration.ofSeconds(30);
  private static final Duration CALM_MAX = Duration.ofSeconds(60);

  private final Stage stage;
  private final List<Journey> journeys = new ArrayList<>();

  /**
   * What came of it.
   *
   * @param fates of all moves; empty if something was violated
   * @param faults how many there were; 0 if something was violated
   * @param operations of clients
   * @param failure what was violated; null if nothing was
   */
  record Report(List<Fate> fates, int faults, long operations, @Nullable Failure failure) {}

  private PlanSimulation(Excerpt excerpt, SplittableRandom random, Sabotage sabotage) {
    this.stage =
        new Stage(
            random,
            source ->
                RunCharacter.draw(source)
                    .ofSize(
                        excerpt.replicas(),
                        excerpt.nodes().size(),
                        new SegmentLayout(excerpt.segments().size())),
            sabotage);
    for (int i = 0; i < excerpt.segments().size(); i++) {
      journeys.add(new Journey(stage.cluster(), excerpt.nodes(), excerpt.segments().get(i), i));
    }
  }

  /**
   * Plays it.
   *
   * @param sabotage how the nodes are broken on purpose
   */
  static Report play(Excerpt excerpt, long seed, Sabotage sabotage) {
    SplittableRandom random = new SplittableRandom(seed);
    return new PlanSimulation(excerpt, random.split(), sabotage).play(random);
  }

  private Report play(SplittableRandom random) {
    try {
      open();
      return carryOut(new Faults(stage.cluster(), new LossBudget(stage.cluster()), random));
    } catch (InvariantViolatedException violated) {
      return failed(violated.invariant(), String.valueOf(violated.getMessage()));
    } catch (RuntimeException broken) {
      return failed(Invariant.CODE, broken.toString());
    }
  }

  private Report failed(Invariant invariant, String what) {
    return new Report(List.of(), 0, stage.clients().operations(), new Failure(invariant, what));
  }

  /** Nothing goes wrong before the copies are where they are in the real cluster. */
  private void open() {
    journeys.forEach(Journey::stay);
    stage.open();
    stage.await(
        "the initial placement", () -> journeys.stream().allMatch(Journey::isAtItsBeginning));
  }

  private Report carryOut(Faults faults) {
    journeys.forEach(journey -> journey.begin(faults.injected()));
    faults.start();
    long asked = stage.clients().operations();
    travel(
        faults,
        TROUBLE_MAX,
        () ->
            faults.count() >= FAULTS_MIN && stage.clients().operations() - asked >= OPERATIONS_MIN);
    faults.stop();
    travel(faults, CALM_MAX, () -> true);
    List<Fate> fates = new ArrayList<>();
    journeys.forEach(journey -> fates.addAll(journey.end(faults.injected())));
    stage.cluster().wishes().forget();
    stage.settle();
    stage.judge();
    return new Report(fates, faults.count(), stage.clients().operations(), null);
  }

  /** Lets time pass until all have arrived and enough has happened, or for so long. */
  private void travel(Faults faults, Duration timeMax, BooleanSupplier enough) {
    long deadline = stage.cluster().queue().nowNanos() + timeMax.toNanos();
    while (stage.cluster().queue().nowNanos() < deadline
        && !(enough.getAsBoolean() && journeys.stream().allMatch(Journey::isOver))) {
      stage.pass(LOOK);
      journeys.forEach(journey -> journey.look(faults.injected()));
    }
  }
}
