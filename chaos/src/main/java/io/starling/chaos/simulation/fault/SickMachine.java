package io.starling.chaos.simulation.fault;

import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.world.DiskImage;
import io.starling.chaos.simulation.world.LinkQuality;
import io.starling.gossip.lineage.Lineage;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Faults of a machine that goes half wrong. They last long enough for the cluster to react. Each
 * method returns false if its fault may not happen now.
 */
record SickMachine(Cluster cluster, Machine machine, LossBudget budget, SplittableRandom random) {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1000 * MILLI;

  private static final long LONGEST_NANOS = 14 * SECOND;

  /** Clocks that are further apart have no majority. */
  private static final Duration WALL_OFF_MAX = Duration.ofMillis(100);

  boolean wrongClock() {
    if (cluster.character().wallOffMax().compareTo(WALL_OFF_MAX) > 0
        || !machine.clusterTime().hasMajority()
        || cluster.machines().stream().anyMatch(Machine::hasWrongClock)) {
      return false;
    }
    machine.setWrongClock((random.nextBoolean() ? 1 : -1) * random.nextLong(3_000, 20_000));
    afterAWhile(() -> machine.setWrongClock(0));
    return true;
  }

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

  boolean slowDown() {
    if (!budget.mayAil(LONGEST_NANOS)) {
      return false;
    }
    switch (random.nextInt(3)) {
      case 0 -> {
        machine.disk().setLatency(random.nextLong(SECOND, 4 * SECOND));
        afterAWhile(
            () -> machine.disk().setLatency(cluster.character().diskLatencyMax().toNanos()));
      }
      case 1 -> starve(cluster.queue().nowNanos() + aWhile());
      default -> {
        setLinks(LinkQuality.HEALTHY.slower(random.nextLong(50 * MILLI, 200 * MILLI)));
        afterAWhile(() -> setLinks(LinkQuality.HEALTHY));
      }
    }
    return true;
  }

  /** Its process runs for a moment now and then, often enough to keep its leases. */
  private void starve(long untilNanos) {
    if (budget.isActive() && cluster.queue().nowNanos() < untilNanos) {
      long nanos = random.nextLong(100 * MILLI, 200 * MILLI);
      machine.pause(nanos);
      cluster.queue().after(nanos + 5 * MILLI, () -> starve(untilNanos));
    }
  }

  private void setLinks(LinkQuality quality) {
    for (Machine other : cluster.machines()) {
      cluster.network().setQuality(machine.index(), other.index(), quality);
      cluster.network().setQuality(other.index(), machine.index(), quality);
    }
  }

  boolean cutFrom(Machine other) {
    if (!budget.mayAil(LONGEST_NANOS)) {
      return false;
    }
    setCut(other, true);
    afterAWhile(() -> setCut(other, false));
    return true;
  }

  private void setCut(Machine other, boolean cut) {
    cluster.network().setCut(machine.index(), other.index(), cut);
    cluster.network().setCut(other.index(), machine.index(), cut);
  }

  private long aWhile() {
    return random.nextLong(4 * SECOND, LONGEST_NANOS);
  }

  private void afterAWhile(Runnable end) {
    cluster.queue().after(aWhile(), end);
  }
}
