package io.starling.chaos.simulation.scenario;

import io.starling.chaos.application.Claims;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.client.Applications;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.Repartitioning;
import io.starling.chaos.simulation.workload.ConnectionWorkloads;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Moves slots back and forth while clients pipeline, watch, block, scan and flush. Replies get lost
 * and keys damaged meanwhile.
 */
final class BusyTransferScript {

  private static final int CLIENTS = 4;
  private static final int ROUNDS = 8;
  private static final Duration CUT = Duration.ofMillis(300);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** Each step takes up to this long, so that many requests meet a transfer. */
  private static final Duration STALL_MAX = Duration.ofMillis(20);

  private BusyTransferScript() {}

  static void play(Stage stage) {
    Cluster cluster = stage.cluster();
    SplittableRandom random = stage.splitRandom();
    Applications applications = new Applications(cluster, random.split());
    applications.expectTransfers();
    applications.addSpanning(Invariant.I21, CLIENTS, Claims::new);
    applications.start();
    ConnectionWorkloads connections =
        new ConnectionWorkloads(
            cluster,
            random.split(),
            List.of(Invariant.I26, Invariant.I31, Invariant.I34, Invariant.I39, Invariant.I40));
    connections.start();
    cluster.peerQueues().losePops(random.split());
    Repartitioning repartitioning = new Repartitioning(cluster, random.split());
    repartitioning.start(TransferScript::mergeWithinPair);
    cluster.stepFaults().start((sender, segment, step) -> random.nextLong(STALL_MAX.toNanos()));
    for (int round = 0; round < ROUNDS; round++) {
      disturb(stage, random);
    }
    repartitioning.stop();
    applications.stop();
    connections.stop();
    stage.await(
        "the merges to end", () -> repartitioning.unfinished() == null && connections.isIdle());
    stage.settle();
    connections.audit();
    stage.await("the final reads", connections::isIdle);
    TransactionScripts.audit(stage, applications);
    stage.settle();
    repartitioning.audit();
  }

  private static void disturb(Stage stage, SplittableRandom random) {
    Machine primary = stage.primary(random.nextInt(TransactionScripts.SEGMENTS));
    if (stage.cluster().character().replicas() > 1 && stage.isSound()) {
      stage.damage(primary);
    } else {
      stage.cut(List.of(primary), stage.cluster().machines());
    }
    stage.pass(CUT);
    stage.heal();
    stage.pass(PAUSE);
  }
}
