package io.starling.chaos.simulation.fault;

import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.world.DiskImage;
import io.starling.gossip.lineage.Lineage;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.SplittableRandom;

/** One machine returns to a snapshot of its disk. {@link ClusterRestore} does that to all. */
record DiskRollback(Cluster cluster, Machine machine, LossBudget budget, SplittableRandom random) {
  private static final long SECOND = 1_000_000_000;

  /** Takes a snapshot now. The machine returns to it if the others have seen a later state. */
  boolean rollBackLater() {
    if (machine.process() == null) {
      return false;
    }
    NodeId node = machine.id();
    DiskImage image = machine.disk().snapshot();
    cluster
        .queue()
        .after(
            random.nextLong(3 * SECOND, 10 * SECOND),
            () -> {
              if (budget.isActive()
                  && machine.id().equals(node)
                  && isOutdated(image)
                  && budget.spendOn(machine)) {
                cluster
                    .witness()
                    .trace()
                    .incident(
                        cluster.queue().nowNanos(),
                        InvariantViolatedException.NO_SEGMENT,
                        () -> machine + " returns to its snapshot");
                machine.rollBack(image);
                cluster.queue().after(1 + random.nextLong(SECOND), machine::start);
              }
            });
    return true;
  }

  /** Most machines must know, so that further faults cannot take all witnesses. */
  private boolean isOutdated(DiskImage image) {
    List<Machine> here = cluster.machines().stream().filter(each -> each.stay().isHere()).toList();
    long witnesses =
        here.stream()
            .map(each -> each.disk().lineage().of(machine.id()))
            .filter(known -> image.lineage().own().relativeTo(known) == Lineage.Order.EARLIER)
            .count();
    return machine.stay().isHere() && 2 * witnesses > here.size();
  }
}
