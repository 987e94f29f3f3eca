package io.starling.chaos.simulation.scenario;

import io.starling.chaos.application.Application;
import io.starling.chaos.application.Bank;
import io.starling.chaos.application.CopiedCounter;
import io.starling.chaos.application.ListAppend;
import io.starling.chaos.application.Swaps;
import io.starling.chaos.application.TwinCounters;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.client.Applications;
import io.starling.chaos.simulation.client.TransactionCleanup;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.RunCharacter;
import io.starling.chaos.simulation.scenario.StepInterrupter.Fault;
import io.starling.node.transaction.proto.TransactionProto.Step.KindCase;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;

/** Runs transactions across segments, with faults at the steps of their commits. */
final class TransactionScripts {
  static final int SEGMENTS = 4;
  private static final int ROUNDS = 6;
  private static final Duration STALL_MAX = Duration.ofSeconds(2);
  private static final int CLIENTS = 6;

  /** Long enough for an inquiry, but shorter than an unprepared lock lasts. */
  private static final Duration SHORT_STALL = Duration.ofMillis(700);

  private record Interruption(KindCase step, Duration stall, Fault fault) {}

  /** Each step with the fault that tests it hardest. One round in three draws another fault. */
  private static final List<Interruption> INTERRUPTIONS =
      List.of(
          new Interruption(KindCase.LOCK, STALL_MAX, Fault.NONE),
          new Interruption(KindCase.RESOLVE, STALL_MAX, Fault.PRIMARY_RESTARTS),
          new Interruption(KindCase.DECIDE, Duration.ZERO, Fault.PRIMARY_RESTARTS),
          new Interruption(KindCase.PREPARE, SHORT_STALL, Fault.PRIMARY_RESTARTS),
          new Interruption(KindCase.DECIDE, SHORT_STALL, Fault.NONE),
          new Interruption(KindCase.DECIDE, STALL_MAX, Fault.NONE));

  private final Stage stage;
  private final Cluster cluster;
  private final SplittableRandom random;
  private final Applications applications;
  private final StepInterrupter faults;

  private TransactionScripts(Stage stage) {
    this.stage = stage;
    this.cluster = stage.cluster();
    this.random = stage.splitRandom();
    this.applications = new Applications(cluster, random.split());
    this.faults = new StepInterrupter(stage, random, step -> true);
  }

  /** Segments must not all share their disks, or a sync for one would cover the others. */
  static RunCharacter drawCharacter(int machinesMax, RandomGenerator random) {
    RunCharacter drawn = Stage.drawFitting(each -> !each.syncsEachWrite(), random);
    int replicas = random.nextBoolean() ? 1 : 3;
    return drawn.ofSize(replicas, Math.min(machinesMax, replicas + 2), new SegmentLayout(SEGMENTS));
  }

  static void interruptCommits(Stage stage) {
    TransactionScripts script = new TransactionScripts(stage);
    switch (script.random.nextInt(8)) {
      case 0 ->
          script.play(Invariant.I21, prefix -> new ListAppend(prefix, 12), script::interruptOne);
      case 1 -> script.play(Invariant.I22, prefix -> new Bank(prefix, 8), script::interruptOne);
      default -> script.play(Invariant.I21, TwinCounters::new, script::interruptOne);
    }
  }

  /** Unsynced writes to one segment may be lost here, which other workloads would report. */
  static void losePowerDuringCommits(Stage stage) {
    TransactionScripts script = new TransactionScripts(stage);
    script.play(
        Invariant.I22,
        script.random.nextInt(4) == 0 ? Swaps::new : TwinCounters::new,
        round -> script.losePowerOnce());
  }

  /** A request has released the segment that it only read, and its decision is late. */
  static void delayDecisions(Stage stage) {
    TransactionScripts script = new TransactionScripts(stage);
    script
        .cluster
        .stepFaults()
        .start((sender, segment, step) ->
            step.hasDecide() ? script.random.nextLong(SHORT_STALL.toNanos()) : 0);
    script.play(Invariant.I21, CopiedCounter::new, round -> stage.pass(STALL_MAX));
  }

  private void play(
      Invariant invariant, Function<String, Application> workload, IntConsumer round) {
    applications.addSpanning(invariant, CLIENTS, workload);
    applications.start();
    for (int i = 0; i < ROUNDS; i++) {
      round.accept(i);
      stage.await("all replicas to be in sync", stage::isSound);
    }
    audit(stage, applications);
  }

  /** Ends the workloads, and checks what they have left. */
  static void audit(Stage stage, Applications applications) {
    applications.stop();
    stage.await("transactions to finish", applications::isIdle);
    TransactionCleanup cleanup = new TransactionCleanup(stage.cluster());
    stage.await("the clean-up", cleanup::isComplete);
    stage.await("the removal of the records kept for drivers", cleanup::leavesNoRecord);
    applications.audit();
    stage.await("the final reads", applications::isIdle);
    stage.await("garbage to be freed", stage.health()::auditPages);
  }

  private void interruptOne(int round) {
    Interruption next = INTERRUPTIONS.get(round % INTERRUPTIONS.size());
    Fault fault = random.nextInt(3) == 0 ? faults.draw() : next.fault();
    faults.atNext(
        next.step(),
        (long) (next.stall().toNanos() * random.nextDouble(0.6, 1)),
        (driver, segment) -> faults.strike(fault, driver, segment));
    stage.pass(next.stall().plusMillis(200));
    stage.heal();
    cluster.machines().forEach(Machine::start);
  }

  /** Meanwhile a segment moves, or a machine catches up. */
  private void losePowerOnce() {
    int segment = random.nextInt(SEGMENTS);
    if (random.nextBoolean()) {
      stage.replace(segment, stage.primary(segment), stage.outsider(segment));
    } else {
      stage.backups(segment).stream().limit(1).forEach(Machine::crash);
    }
    stage.pass(Duration.ofMillis(random.nextInt(1_000)));
    cluster.machines().forEach(Machine::start);
    KindCase kind =
        List.of(KindCase.DECIDE, KindCase.RESOLVE, KindCase.RESOLVE, KindCase.FORGET)
            .get(random.nextInt(4));
    faults.atNext(kind, 0, (driver, target) -> faults.blackOut());
  }
}
