package io.starling.chaos.simulation;

import io.starling.chaos.checker.LinearizabilityChecker;
import io.starling.chaos.checker.Operation;
import io.starling.chaos.checker.SeenValueCheck;
import io.starling.chaos.checker.Verdict;
import io.starling.chaos.simulation.RunReport.Failure;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.check.Trace;
import io.starling.chaos.simulation.client.Applications;
import io.starling.chaos.simulation.client.Clients;
import io.starling.chaos.simulation.client.TransactionCleanup;
import io.starling.chaos.simulation.cluster.Availability;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Health;
import io.starling.chaos.simulation.cluster.Health.Complaint;
import io.starling.chaos.simulation.cluster.Incidents;
import io.starling.chaos.simulation.cluster.LargeCharacter;
import io.starling.chaos.simulation.cluster.Repartitioning;
import io.starling.chaos.simulation.cluster.RunCharacter;
import io.starling.chaos.simulation.cluster.StepView;
import io.starling.chaos.simulation.cluster.Upgrade;
import io.starling.chaos.simulation.cluster.Witness;
import io.starling.chaos.simulation.fault.ClusterRestore;
import io.starling.chaos.simulation.fault.Faults;
import io.starling.chaos.simulation.fault.LossBudget;
import io.starling.chaos.simulation.fault.Moves;
import io.starling.chaos.simulation.fault.Turnover;
import io.starling.chaos.simulation.workload.ConnectionWorkloads;
import io.starling.chaos.simulation.world.Digest;
import io.starling.chaos.simulation.world.EventQueue;
import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.FeatureLevel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One run: a cluster comes up, clients use it while things go wrong; then faults stop, the cluster
 * must become whole again, every key is read, and the history is judged. Some clusters are then
 * restored from snapshots.
 */
public final class Simulation {
  private static final int OPERATIONS_MIN = 1000;
  private static final int FAULTS_MIN = 10;
  private static final int RESTORED_ONE_IN = 4;

  /** One seed in many thousands needs more than {@link LinearizabilityChecker#STEPS_MAX}. */
  private static final long CHECKER_STEPS_MAX = 50_000_000;

  private static final Duration RUN_MAX = Duration.ofMinutes(10);

  /** For the rules to form a group, or to split a segment and merge it again. */
  private static final Duration RULES_RUN_MIN = Duration.ofSeconds(30);

  private static final Duration FOUNDING_MAX = Duration.ofSeconds(60);
  private static final Duration RECOVERY_MAX = Duration.ofSeconds(60);

  private static final Duration TASKS_MAX = Duration.ofMinutes(5);
  private static final Duration REST_MAX = Duration.ofMinutes(30);

  private final RunSetup setup;
  private final long horizonNanos;
  private final Trace trace;
  private final Digest digest = new Digest();
  private final EventQueue queue = new EventQueue(digest);
  private final Cluster cluster;
  private final Clients clients;
  private final Applications applications;
  private final ConnectionWorkloads connections;
  private final Faults faults;
  private final Moves moves;
  private final Turnover turnover;
  private final Upgrade upgrade;
  private final Repartitioning repartitioning;
  private final Health health;
  private final Availability availability;
  private final StepView view;
  private final SplittableRandom restoring;
  private List<String> undecided = List.of();

  private Simulation(RunSetup setup, long horizonNanos) {
    this.horizonNanos = horizonNanos;
    this.setup = setup;
    this.trace = new Trace(setup.detail());
    SplittableRandom random = new SplittableRandom(setup.seed());
    SplittableRandom casting = random.split();
    RunCharacter drawn = RunCharacter.draw(casting);
    if (setup.changesLayout() && !drawn.large().isTiny() && casting.nextBoolean()) {
      drawn = drawn.with(LargeCharacter.SHORT_STEPS);
    }
    this.cluster =
        new Cluster(
            setup.large() ? drawn.with(LargeCharacter.drawTiny(casting)) : drawn,
            queue,
            Witness.of(trace),
            random.split(),
            setup.sabotage().get(),
            new Incidents(setup.leftOut()),
            setup.gossips());
    this.clients =
        new Clients(cluster, random.split(), /* flushesSegments= */ !setup.changesLayout());
    LossBudget budget = new LossBudget(cluster);
    this.faults = new Faults(cluster, budget, random.split());
    this.moves = new Moves(cluster, random.split());
    this.turnover = new Turnover(cluster, budget, random.split());
    this.upgrade = new Upgrade(cluster, random.split(), setup.changesLayout());
    this.applications = new Applications(cluster, random.split());
    this.connections = new ConnectionWorkloads(cluster, random.split(), setup.changesLayout());
    this.repartitioning = new Repartitioning(cluster, random.split());
    this.restoring = random.split();
    this.health = new Health(cluster);
    this.availability = new Availability(cluster);
    this.view = new StepView(cluster);
  }

  /** Runs a seed. */
  public static RunReport run(long seed) {
    return run(RunSetup.of(seed));
  }

  /** Runs what is set up. */
  public static RunReport run(RunSetup setup) {
    return runUpTo(setup, Long.MAX_VALUE);
  }

  /** Runs until a virtual time at the latest. A run that is cut short reports no failure. */
  public static RunReport runUpTo(RunSetup setup, long horizonNanos) {
    return new Simulation(setup, horizonNanos).run();
  }

  /** False if the seed draws no workload that could report one of these invariants. */
  public static boolean checksAny(RunSetup setup, List<Invariant> invariants) {
    ConnectionWorkloads drawn = new Simulation(setup, 0).connections;
    return !invariants.stream().allMatch(drawn::leaveUnchecked);
  }

  private RunReport run() {
    Failure failure = null;
    int concerned = InvariantViolatedException.NO_SEGMENT;
    try {
      live();
    } catch (HorizonReachedException reached) {
      return report(null, List.of());
    } catch (InvariantViolatedException violated) {
      String what = trace.named(String.valueOf(violated.getMessage()));
      failure = new Failure(violated.invariant(), what);
      concerned = violated.segment();
    } catch (RuntimeException broken) {
      failure = new Failure(Invariant.CODE, describe(broken));
    } finally {
      cluster.close();
    }
    return report(failure, trace.last(concerned));
  }

  private static String describe(RuntimeException broken) {
    StackTraceElement[] stack = broken.getStackTrace();
    return broken + " at " + Arrays.asList(stack).subList(0, Math.min(8, stack.length));
  }

  private RunReport report(@Nullable Failure failure, List<String> told) {
    return new RunReport(
        setup.seed(),
        digest.value(),
        queue.nowNanos(),
        queue.steps(),
        clients.operations() + applications.operations() + connections.operations(),
        moves(),
        new TreeMap<>(faults.injected()),
        new TreeMap<>(turnover.happened()),
        cluster.witness().coverage().counted(),
        availability.longestNanos(),
        cluster.incidents().due(),
        undecided,
        failure,
        told);
  }

  private RunReport.Moves moves() {
    Witness witness = cluster.witness();
    return new RunReport.Moves(
        witness.tally().begun(),
        witness.tally().turnedAway(),
        witness.tally().undone(),
        witness.configurations().copiesMoved(),
        witness.moves().decisionsDone(),
        witness.tally().shedWanted());
  }

  private void live() {
    // Moves must end although some nodes have a queue for the whole run.
    cluster.machines().forEach(machine -> machine.setClientsWait(machine.id().low() % 7 == 0));
    cluster.separateZones();
    upgrade.start();
    if (setup.changesLayout()) {
      applications.expectTransfers();
      repartitioning.start(operatorTime());
    }
    clients.start();
    applications.draw();
    applications.start();
    connections.start();
    faults.start();
    availability.watch();
    moves.start();
    turnover.start();
    runUntil(this::hasSeenEnough, RUN_MAX, () -> everywhere("clients did not finish"));
    repartitioning.stop();
    moves.stop();
    turnover.stop();
    faults.stop();
    runUntil(this::isUsedEnough, RUN_MAX, () -> everywhere("clients did not finish"));
    clients.stop();
    applications.stop();
    connections.stop();
    cluster.witness().moves().calm(queue.nowNanos());
    runUntil(upgrade::isComplete, RECOVERY_MAX, () -> everywhere("the upgrade is not finalized"));
    if (setup.changesLayout()) {
      awaitEndOf(repartitioning::unfinished, Invariant.I38, TASKS_MAX);
    }
    recover();
    if (setup.large()
        || setup.changesLayout()
        || applications.spanSegments()
        || connections.spanSegments()) {
      runUntil(new TransactionCleanup(cluster)::isComplete, RECOVERY_MAX, health::whyNotWhole);
    }
    cluster.character().rest().ifPresent(this::comeToRest);
    clients.readAll();
    applications.audit();
    connections.audit();
    runUntil(this::isIdle, RECOVERY_MAX, () -> everywhere("reads get no reply"));
    judge();
    recover();
    if (setup.changesLayout()) {
      repartitioning.audit();
    }
    if (setup.large() || setup.changesLayout()) {
      awaitEndOf(health::leftOfLargeRequests, Invariant.I37, RECOVERY_MAX);
    }
    runUntil(health::auditPages, RECOVERY_MAX, () -> everywhere("garbage is not freed"));
    if (isRestored()) {
      new ClusterRestore(cluster, restoring, this::step).run();
    }
  }

  /** The restore's checks need keys that stay where they were written. */
  private boolean isRestored() {
    return restoring.nextInt(RESTORED_ONE_IN) == 0
        && cluster.level().current() == FeatureLevel.LATEST
        && !setup.changesLayout()
        && !cluster.character().mayEvict();
  }

  /** An operator who leaves early gives the rules time to merge what it has split. */
  private Duration operatorTime() {
    if (setup.transfers()) {
      return RUN_MAX;
    }
    return setup.seed() % 2 == 0 ? RULES_RUN_MIN.dividedBy(2) : Duration.ZERO;
  }

  private void awaitEndOf(Supplier<@Nullable String> left, Invariant invariant, Duration limit) {
    runUntil(
        () -> left.get() == null,
        limit,
        () -> {
          throw new InvariantViolatedException(
              invariant, InvariantViolatedException.NO_SEGMENT, String.valueOf(left.get()));
        });
  }

  private boolean isIdle() {
    return clients.isIdle() && applications.isIdle() && connections.isIdle();
  }

  private boolean hasSeenEnough() {
    return (isUsedEnough() || isFoundingOverdue())
        && faults.count() >= FAULTS_MIN
        && !faults.isOneLasting()
        && (!setup.changesLayout() || queue.nowNanos() >= RULES_RUN_MIN.toNanos());
  }

  private boolean isUsedEnough() {
    return clients.operations() + applications.operations() >= OPERATIONS_MIN;
  }

  /**
   * Founding needs all expected nodes at once, which faults can prevent for as long as they last.
   */
  private boolean isFoundingOverdue() {
    return queue.nowNanos() > FOUNDING_MAX.toNanos()
        && cluster.witness().configurations().latest().stream().anyMatch(Configuration::isFounding);
  }

  /** Waits until the cluster is whole, and a moment later still is. */
  private void recover() {
    runUntil(() -> isIdle() && health.whyNotWhole() == null, RECOVERY_MAX, health::whyNotWhole);
  }

  /** Waits until no epoch has ended for a while (I7): the load is constant now. */
  private void comeToRest(Duration rest) {
    long limit = queue.nowNanos() + REST_MAX.toNanos();
    long restSince = queue.nowNanos();
    long decisions = -1;
    while (queue.nowNanos() - restSince < rest.toNanos()) {
      if (decisions != cluster.witness().configurations().decisions()) {
        decisions = cluster.witness().configurations().decisions();
        restSince = queue.nowNanos();
      }
      if (queue.nowNanos() > limit) {
        throw new InvariantViolatedException(
            Invariant.I7,
            InvariantViolatedException.NO_SEGMENT,
            "segments keep moving under constant load");
      }
      step();
    }
  }

  private void runUntil(
      BooleanSupplier reached, Duration limit, Supplier<@Nullable Complaint> complaint) {
    long deadline = queue.nowNanos() + limit.toNanos();
    long checkAt = queue.nowNanos();
    while (queue.nowNanos() < checkAt || !reached.getAsBoolean()) {
      if (queue.nowNanos() > deadline) {
        throw tooLate(complaint.get());
      }
      if (queue.nowNanos() >= checkAt) {
        checkAt = queue.nowNanos() + Duration.ofMillis(20).toNanos();
      }
      step();
    }
  }

  private void step() {
    if (queue.nowNanos() > horizonNanos) {
      throw new HorizonReachedException();
    }
    queue.step();
    view.look();
  }

  private static Complaint everywhere(String what) {
    return new Complaint(InvariantViolatedException.NO_SEGMENT, () -> what);
  }

  private static InvariantViolatedException tooLate(@Nullable Complaint complaint) {
    return complaint == null
        ? new InvariantViolatedException(
            Invariant.I6, InvariantViolatedException.NO_SEGMENT, "a client request never completed")
        : new InvariantViolatedException(Invariant.I6, complaint.segment(), complaint.what().get());
  }

  private void judge() {
    List<Operation> wrongAtOne = SeenValueCheck.check(clients.historyAtOne());
    if (!wrongAtOne.isEmpty()) {
      trace.endAt(wrongAtOne.getFirst().completedAt());
      throw new InvariantViolatedException(
          Invariant.I4,
          segmentOf(wrongAtOne.getFirst().keys()),
          "at write level one, a read was not monotonic or returned a value never written: "
              + wrongAtOne);
    }
    Verdict verdict = new LinearizabilityChecker(CHECKER_STEPS_MAX).check(clients.history());
    switch (verdict) {
      case Verdict.Linearizable fine -> {}
      case Verdict.Undecided gaveUp -> undecided = gaveUp.keys();
      case Verdict.NotLinearizable wrong -> {
        trace.endAt(wrong.completedAt());
        throw new InvariantViolatedException(
            Invariant.I4, segmentOf(wrong.keys()), wrong.excerpt());
      }
    }
  }

  private int segmentOf(List<String> keys) {
    byte[] first = keys.getFirst().getBytes(StandardCharsets.ISO_8859_1);
    return cluster.character().layout().segmentOfKey(first);
  }

  private static final class HorizonReachedException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }
}
