package io.starling.chaos.simulation.scenario;

import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.node.transaction.proto.TransactionProto.Step.KindCase;
import io.starling.storage.keyspace.TransactionRecord;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;

/** Causes faults at chosen steps of transactions. */
final class StepInterrupter {
  private static final long MOMENT_NANOS = Duration.ofMillis(4).toNanos();

  enum Fault {
    NONE,
    DRIVER_DIES,
    PRIMARY_RESTARTS,
    REPLY_LOST,
    SEGMENT_MOVES,
    RECORDS_DAMAGED
  }

  private final Stage stage;
  private final Cluster cluster;
  private final SplittableRandom random;
  private final Predicate<Step> eligible;

  /**
   * @param eligible sees all steps while one is awaited
   */
  StepInterrupter(Stage stage, SplittableRandom random, Predicate<Step> eligible) {
    this.stage = stage;
    this.cluster = stage.cluster();
    this.random = random;
    this.eligible = eligible;
  }

  /**
   * Waits for a step of one kind, and causes a fault a moment later. That step is stalled, and so
   * are its repetitions.
   */
  void atNext(KindCase kind, long stallNanos, ObjIntConsumer<Machine> fault) {
    AtomicBoolean struck = new AtomicBoolean();
    cluster
        .stepFaults()
        .start((sender, segment, step) -> {
          if (!eligible.test(step) || step.getKindCase() != kind || random.nextBoolean()) {
            return 0;
          }
          cluster
              .stepFaults()
              .start(
                  (anySender, to, later) -> to == segment && later.equals(step) ? stallNanos : 0);
          cluster
              .queue()
              .after(
                  random.nextLong(MOMENT_NANOS),
                  () -> {
                    fault.accept(sender, segment);
                    struck.set(true);
                  });
          return stallNanos;
        });
    stage.await("a step of kind " + kind, struck::get);
  }

  Fault draw() {
    return List.of(Fault.values()).get(random.nextInt(Fault.values().length));
  }

  void strike(Fault fault, Machine driver, int segment) {
    Machine primary = stage.primary(segment);
    switch (fault) {
      case DRIVER_DIES -> driver.crash();
      case PRIMARY_RESTARTS -> {
        primary.crash();
        primary.start();
      }
      case REPLY_LOST -> stage.cut(List.of(primary), List.of(driver));
      case SEGMENT_MOVES -> stage.replace(segment, primary, stage.outsider(segment));
      case RECORDS_DAMAGED -> {
        if (cluster.character().replicas() > 1) {
          stage
              .primary(random.nextBoolean() ? segment : random.nextInt(TransactionScripts.SEGMENTS))
              .disk()
              .stores()
              .damageAll(key -> TransactionRecord.of(key) != null);
        }
      }
      case NONE -> {}
    }
  }

  void blackOut() {
    for (int segment = 0; segment < TransactionScripts.SEGMENTS; segment++) {
      cluster.witness().entries().lossAccepted(segment, List.of());
    }
    cluster.machines().forEach(machine -> machine.losePower(true));
    cluster.machines().forEach(Machine::start);
  }
}
