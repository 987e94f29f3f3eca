package io.starling.chaos.simulation.fault;

import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.world.LinkQuality;
import java.util.SplittableRandom;

/**
 * Faults of a machine that goes half wrong. They last long enough for the cluster to react. Each
 * method returns false if its fault may not happen now.
 */
record SickMachine(Cluster cluster, Machine machine, LossBudget budget, SplittableRandom random) {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1000 * MILLI;

  private static final long LONGEST_NANOS = 14 * SECOND;

  /** Well past the 40 s after which a slow node is evacuated. */
  private static final long LASTING_NANOS = 70 * SECOND;

  /** Such runs take several times as long. */
  private static final int LASTING_ONE_IN = 8;

  private static final int WRONG_CLOCKS_MAX = 2;
  private static final long HOUR_MILLIS = 3_600_000;

  /** No two machines get the same error, with which they would rightly confirm each other. */
  boolean wrongClock() {
    long wrong = cluster.machines().stream().filter(each -> each.time().isWrong()).count();
    if (!cluster.character().keepsClocksRight()
        || machine.time().isWrong()
        || wrong >= WRONG_CLOCKS_MAX) {
      return false;
    }
    long millis =
        (random.nextInt(4) == 0 ? HOUR_MILLIS : 0)
            + 4_000L * (machine.index() + 1)
            + random.nextLong(1_000);
    machine.time().setWrong(random.nextBoolean() ? millis : -millis);
    if (random.nextBoolean()) {
      afterAWhile(() -> machine.time().setWrong(0));
    }
    return true;
  }

  boolean slowDown() {
    boolean lasts = random.nextInt(LASTING_ONE_IN) == 0 && !budget.hasHadLastingFault();
    long nanos = lasts ? LASTING_NANOS : aWhile();
    if (!budget.mayAil(nanos)) {
      return false;
    }
    long untilNanos = cluster.queue().nowNanos() + nanos;
    if (lasts) {
      budget.lastUntil(untilNanos);
    }
    switch (random.nextInt(3)) {
      case 0 -> {
        long latency = random.nextLong(SECOND, 4 * SECOND);
        long healthy = cluster.character().diskLatencyMax().toNanos();
        keep(untilNanos, () -> setLatency(latency), () -> setLatency(healthy));
      }
      case 1 -> starve(untilNanos);
      default -> {
        LinkQuality slow = LinkQuality.HEALTHY.slower(random.nextLong(50 * MILLI, 200 * MILLI));
        keep(untilNanos, () -> setLinks(slow), () -> setLinks(LinkQuality.HEALTHY));
      }
    }
    return true;
  }

  /** Renews a fault each second, since the end of another one may have healed it. */
  private void keep(long untilNanos, Runnable fault, Runnable end) {
    if (!budget.isActive()) {
      return;
    }
    if (cluster.queue().nowNanos() < untilNanos) {
      fault.run();
      cluster.queue().after(SECOND, () -> keep(untilNanos, fault, end));
    } else {
      end.run();
    }
  }

  private void setLatency(long nanos) {
    machine.disk().setLatency(nanos);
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
