package io.starling.chaos.simulation.fault;

import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.world.EventQueue;
import io.starling.chaos.simulation.world.LinkQuality;
import io.starling.chaos.simulation.world.SkewedClock;
import java.time.Duration;
import java.util.SplittableRandom;

/** A temporary simulated fault on one machine or on the links between machines. */
final class InjectedFault {
  private static final long MILLI = 1_000_000;
  private static final int FLAPS_MAX = 12;

  private final Cluster cluster;
  private final EventQueue queue;
  private final LossBudget budget;
  private final long durationNanosMax;
  private final SplittableRandom random;
  private final Machine machine;

  /**
   * @param random draws all of it
   */
  InjectedFault(
      Cluster cluster, LossBudget budget, long durationNanosMax, SplittableRandom random) {
    this.cluster = cluster;
    this.queue = cluster.queue();
    this.budget = budget;
    this.durationNanosMax = durationNanosMax;
    this.random = random;
    this.machine = cluster.machines().get(random.nextInt(cluster.machines().size()));
  }

  /** Does it; false if it may not happen now, or does not happen in this run. */
  boolean strike(FaultKind kind) {
    return switch (kind) {
      case CRASH -> down(machine, machine::crash);
      case POWER_LOSS -> mayLosePower() && down(machine, () -> losePower(machine));
      case BLACKOUT -> blackout();
      case WIPE -> budget.spendOn(machine) && down(machine, machine::wipe);
      case FAILING_DISK -> budget.spendOn(machine) && down(machine, machine::failSync);
      case SLOW_DISK -> slowDisk();
      case FULL_DISK -> cluster.character().disksFill() && fillDisk();
      case DAMAGED_DISK -> budget.spendOn(machine) && machine.disk().damage(random);
      case PAUSE -> pause();
      case MEMORY_SHORTAGE -> runShortOfMemory();
      case PARTITION -> partition();
      case BRIDGE -> bridge();
      case ONE_WAY_PARTITION -> cut(machine.index(), another());
      case FLAPPING -> flap(machine.index(), another(), random.nextInt(2, FLAPS_MAX));
      case LOSS -> sicken(LinkQuality.HEALTHY.losing(random.nextInt(1, 60)));
      case DELAY -> sicken(LinkQuality.HEALTHY.slower(random.nextLong(300 * MILLI)));
      case DUPLICATION -> sicken(LinkQuality.HEALTHY.repeating(random.nextInt(5, 60)));
      case REORDERING ->
          sicken(
              LinkQuality.HEALTHY.reordering(
                  random.nextInt(5, 100), random.nextLong(1 + 500 * MILLI)));
      case CLOCK_DRIFT -> drift();
      case WALL_CLOCK_JUMP -> jump();
      case WRONG_CLOCK -> sick().wrongClock();
      case ROLLBACK -> new DiskRollback(cluster, machine, budget, random).rollBackLater();
      case SLOW_NODE -> sick().slowDown();
      case CUT_LINK -> sick().cutFrom(cluster.machines().get(another()));
    };
  }

  private SickMachine sick() {
    return new SickMachine(cluster, machine, budget, random);
  }

  private boolean mayLosePower() {
    return cluster.character().syncsEachWrite() || budget.spendOn(machine);
  }

  /**
   * An entry is lost if its page is torn on all machines at once: nobody promises to survive it.
   */
  private void losePower(Machine target) {
    target.losePower(random.nextBoolean() && budget.spendOn(target));
  }

  private boolean down(Machine target, Runnable fault) {
    fault.run();
    later(target::start);
    return true;
  }

  /**
   * If writes are synced once a second it comes just after all were: an older one is promised to
   * nobody. No copy is beyond suspicion then.
   */
  private boolean blackout() {
    if (!cluster.character().syncsEachWrite()) {
      if (!budget.spendAll()) {
        return false;
      }
      cluster.machines().forEach(each -> each.disk().syncAtOnce());
    }
    cluster.machines().forEach(each -> down(each, () -> losePower(each)));
    return true;
  }

  private boolean slowDisk() {
    machine.disk().setLatency(random.nextLong(10 * MILLI, 1500 * MILLI));
    later(() -> machine.disk().setLatency(healthyLatencyNanos(cluster)));
    return true;
  }

  private boolean fillDisk() {
    machine.disk().setFull(true);
    later(() -> machine.disk().setFull(false));
    return true;
  }

  private static long healthyLatencyNanos(Cluster cluster) {
    return cluster.character().diskLatencyMax().toNanos();
  }

  private boolean pause() {
    machine.pause(1 + random.nextLong(Duration.ofSeconds(3).toNanos()));
    return true;
  }

  private boolean runShortOfMemory() {
    machine.setShortOfMemory(true);
    boolean dies = random.nextBoolean();
    later(() -> {
      boolean wasHealed = !machine.isShortOfMemory();
      machine.setShortOfMemory(false);
      if (dies && !wasHealed) {
        machine.crash();
        machine.start();
      }
    });
    return true;
  }

  private boolean partition() {
    int sides = random.nextInt(1, (1 << cluster.network().machines()) - 1);
    separate(sides, /* bridge= */ -1);
    return true;
  }

  /** Two sides that do not reach each other, and one machine that reaches both. */
  private boolean bridge() {
    int sides = random.nextInt(1, (1 << cluster.network().machines()) - 1);
    separate(sides, machine.index());
    return true;
  }

  private void separate(int sides, int bridge) {
    for (int from = 0; from < cluster.network().machines(); from++) {
      for (int to = 0; to < cluster.network().machines(); to++) {
        if ((sides >> from & 1) != (sides >> to & 1) && from != bridge && to != bridge) {
          cut(from, to);
        }
      }
    }
  }

  private boolean cut(int from, int to) {
    cluster.network().setCut(from, to, true);
    later(() -> cluster.network().setCut(from, to, false));
    return true;
  }

  /** Cuts a link again and again, for a moment each time. */
  private boolean flap(int from, int to, int times) {
    cluster.network().setCut(from, to, true);
    long moment = durationNanosMax / FLAPS_MAX;
    queue.after(
        1 + random.nextLong(moment),
        () -> {
          cluster.network().setCut(from, to, false);
          if (times > 1) {
            queue.after(1 + random.nextLong(moment), () -> flap(from, to, times - 1));
          }
        });
    return true;
  }

  private int another() {
    int step = random.nextInt(1, cluster.machines().size());
    return (machine.index() + step) % cluster.machines().size();
  }

  /** Makes some links, or all of them, sick. */
  private boolean sicken(LinkQuality quality) {
    int percent = random.nextInt(20, 130);
    for (int from = 0; from < cluster.network().machines(); from++) {
      for (int to = 0; to < cluster.network().machines(); to++) {
        if (random.nextInt(100) < percent) {
          sicken(from, to, quality);
        }
      }
    }
    return true;
  }

  private void sicken(int from, int to, LinkQuality quality) {
    cluster.network().setQuality(from, to, quality);
    later(() -> cluster.network().setQuality(from, to, LinkQuality.HEALTHY));
  }

  private boolean drift() {
    int max = SkewedClock.DRIFT_MAX_PPM;
    machine.clock().drift(queue.nowNanos(), random.nextInt(-max, max + 1));
    return true;
  }

  private boolean jump() {
    long most = cluster.character().wallOffMax().toMillis();
    machine.jumpWall(random.nextLong(-most, most));
    return true;
  }

  private void later(Runnable end) {
    queue.after(1 + random.nextLong(durationNanosMax), end);
  }

  /** Ends all that is wrong, except clocks: a cluster must recover beside a wrong one. */
  static void heal(Cluster cluster) {
    cluster.network().heal();
    for (Machine machine : cluster.machines()) {
      machine.disk().setLatency(healthyLatencyNanos(cluster));
      machine.disk().setFull(false);
      machine.setShortOfMemory(false);
      machine.resume();
      machine.start();
    }
  }

  @Override
  public String toString() {
    return "at " + machine;
  }
}
