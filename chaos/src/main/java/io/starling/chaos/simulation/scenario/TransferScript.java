package io.starling.chaos.simulation.scenario;

import io.starling.chaos.application.PageChurn;
import io.starling.chaos.application.TwinCounters;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.client.Applications;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.Repartitioning;
import io.starling.chaos.simulation.scenario.StepInterrupter.Fault;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.proto.TransactionProto.Id;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.node.transaction.proto.TransactionProto.Step.KindCase;
import io.starling.node.transfer.LayoutOrders;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ObjIntConsumer;

/**
 * Moves slots back and forth under transactions, with a fault at each step of a transfer. They stay
 * within their pair of segments, so the writes of {@link TwinCounters} always span segments, and
 * must survive a power loss.
 */
final class TransferScript {
  private static final int CLIENTS = 4;
  private static final int VOTE_ROUNDS = 3;
  private static final Duration VOTE_STALL = Duration.ofMillis(50);

  private static final Duration STALL_MAX = Duration.ofSeconds(2);

  private static final List<KindCase> STEPS =
      List.of(
          KindCase.FIND_KEYS,
          KindCase.EXPORT_KEYS,
          KindCase.IMPORT_KEYS,
          KindCase.PREPARE,
          KindCase.DECIDE,
          KindCase.RESOLVE);

  private final Stage stage;
  private final SplittableRandom random;
  private final StepInterrupter faults;
  private Id carryingKeys = Id.getDefaultInstance();

  private TransferScript(Stage stage) {
    this.stage = stage;
    this.random = stage.splitRandom();
    this.faults = new StepInterrupter(stage, random, this::isOfTransfer);
  }

  static void interruptTransfers(Stage stage) {
    new TransferScript(stage).play();
  }

  private void play() {
    Applications applications = new Applications(stage.cluster(), random.split());
    applications.expectTransfers();
    applications.addSpanning(Invariant.I22, CLIENTS, TwinCounters::new);
    boolean losesPower = random.nextBoolean();
    if (!losesPower) {
      applications.addSpanning(Invariant.I20, CLIENTS, prefix -> new PageChurn(prefix, 8));
    }
    applications.start();
    Repartitioning repartitioning = new Repartitioning(stage.cluster(), random.split());
    repartitioning.start(TransferScript::mergeWithinPair);
    STEPS.forEach(step -> interrupt(step, losesPower));
    // A failed vote matters only if the driver survives, which takes a few tries.
    for (int i = 0; i < VOTE_ROUNDS && !losesPower; i++) {
      interrupt(KindCase.PREPARE, VOTE_STALL.toNanos(), this::restartUnlessDriver);
    }
    repartitioning.stop();
    applications.stop();
    stage.await("the merges to end", () -> repartitioning.unfinished() == null);
    TransactionScripts.audit(stage, applications);
    stage.settle();
    repartitioning.audit();
  }

  static LayoutChange mergeWithinPair(SegmentLayout layout, SplittableRandom once) {
    int source = layout.ranges().get(once.nextInt(layout.ranges().size())).segment();
    return new LayoutOrders(layout, 0, "simulated").merge(source, source ^ 1);
  }

  private boolean isOfTransfer(Step step) {
    if (step.hasImportKeys()) {
      carryingKeys = step.getId();
    }
    return step.hasFindKeys() || step.hasExportKeys() || step.getId().equals(carryingKeys);
  }

  private void interrupt(KindCase step, boolean losesPower) {
    long stallNanos = random.nextInt(3) == 0 ? 0 : random.nextLong(STALL_MAX.toNanos());
    Fault fault = faults.draw();
    interrupt(
        step,
        stallNanos,
        (driver, segment) -> {
          if (losesPower) {
            faults.blackOut();
          } else {
            faults.strike(fault, driver, segment);
          }
        });
  }

  private void interrupt(KindCase step, long stallNanos, ObjIntConsumer<Machine> fault) {
    faults.atNext(step, stallNanos, fault);
    stage.pass(Duration.ofNanos(stallNanos).plusMillis(200));
    stage.heal();
    stage.cluster().machines().forEach(Machine::start);
    stage.await("all replicas to be in sync", stage::isSound);
  }

  private void restartUnlessDriver(Machine driver, int segment) {
    if (stage.primary(segment).index() != driver.index()) {
      faults.strike(Fault.PRIMARY_RESTARTS, driver, segment);
    }
  }
}
