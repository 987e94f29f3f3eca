package io.starling.chaos.simulation.fault;

import static io.starling.chaos.simulation.check.InvariantViolatedException.NO_SEGMENT;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Health;
import io.starling.chaos.simulation.cluster.Health.Complaint;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.world.DiskImage;
import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All disks of a healthy cluster are copied at different moments while a client writes. All return
 * to those snapshots, and the machines start in any order. The cluster must become whole without an
 * operator (I6), and keep what {@link RestoreProbes} expects.
 */
public final class ClusterRestore {
  private static final long SECOND = 1_000_000_000;
  private static final long LOOK_NANOS = 50_000_000;
  private static final Duration DOWNTIME = Duration.ofSeconds(30);
  private static final Duration RECOVERY_MAX = Duration.ofSeconds(60);

  private final Cluster cluster;
  private final SplittableRandom random;
  private final Runnable step;
  private final RestoreProbes probes;
  private final List<Machine> machines;

  /**
   * @param step runs the next event
   */
  public ClusterRestore(Cluster cluster, SplittableRandom random, Runnable step) {
    this.cluster = cluster;
    this.random = random;
    this.step = step;
    this.probes = new RestoreProbes(cluster, random.split());
    this.machines =
        new ArrayList<>(cluster.machines().stream().filter(each -> each.stay().isHere()).toList());
  }

  public void run() {
    // With both, each side could have a majority of other members, which nobody can prevent.
    boolean startsApart = random.nextInt(4) == 0;
    boolean moves = !startsApart && random.nextBoolean();
    cluster.witness().moves().calm(Long.MAX_VALUE);
    probes.start();
    pass(2 * SECOND);
    restore(takeSnapshots(moves));
    startInAnyOrder(startsApart);
    pass(random.nextLong(5 * SECOND));
    probes.stop();
    await(new Health(cluster)::whyNotWhole);
    await(() -> probes.check() ? null : new Complaint(NO_SEGMENT, () -> "reads get no reply"));
  }

  private List<DiskImage> takeSnapshots(boolean moves) {
    Collections.shuffle(machines, random);
    int movesBefore = moves ? random.nextInt(machines.size()) : -1;
    // A node needs its clock to skip past that restart, and a sole member skips no epochs.
    boolean restarts =
        random.nextInt(4) == 0
            && cluster.character().replicas() > 1
            && machines.stream().noneMatch(each -> each.time().isWrong());
    int restartsBefore = restarts ? random.nextInt(machines.size()) : -1;
    List<DiskImage> images = new ArrayList<>();
    for (Machine machine : machines) {
      if (images.size() == restartsBefore) {
        note("all machines restart");
        machines.forEach(Machine::crash);
        machines.forEach(Machine::start);
        pass(random.nextLong(8 * SECOND));
      }
      if (images.size() == movesBefore) {
        cluster.witness().configurations().latest().forEach(this::move);
      }
      pass(aGap(4 * SECOND));
      images.add(machine.disk().snapshot());
      probes.snapshotTaken(machine);
    }
    return images;
  }

  /** A sole copy stays, since its move could leave it in no snapshot. */
  private void move(Configuration known) {
    List<NodeId> members = new ArrayList<>(known.members());
    Machine target = machines.get(random.nextInt(machines.size()));
    if (members.size() == 1 || target.stay().isLeaving()) {
      return;
    }
    if (!known.hasMember(target.id())) {
      members.set(random.nextInt(members.size()), target.id());
    }
    cluster.wishes().want(known.segment(), new Placement<>(target.id(), members), MoveKind.MANUAL);
  }

  private void restore(List<DiskImage> images) {
    note("all machines return to their snapshots");
    boolean rebooted = random.nextInt(3) == 0;
    machines.forEach(Machine::crash);
    for (int i = 0; i < machines.size(); i++) {
      machines.get(i).restoreWithAll(images.get(i));
      if (rebooted) {
        machines.get(i).losePower(false);
      }
    }
    probes.restored();
    pass(DOWNTIME.toNanos());
  }

  private void startInAnyOrder(boolean apart) {
    if (random.nextBoolean()) {
      Collections.shuffle(machines, random);
    }
    cluster.network().allowFaults();
    int firstSide = apart ? random.nextInt(machines.size()) : 0;
    for (Machine one : machines.subList(0, firstSide)) {
      for (Machine other : machines.subList(firstSide, machines.size())) {
        cluster.network().setCut(one.index(), other.index(), true);
        cluster.network().setCut(other.index(), one.index(), true);
      }
    }
    for (int i = 0; i < machines.size(); i++) {
      note(machines.get(i) + " starts");
      machines.get(i).start();
      pass(aGap(60 * SECOND / machines.size()));
      if (random.nextInt(8) == 0) {
        Machine again = machines.get(random.nextInt(i + 1));
        note(again + " restarts");
        again.crash();
        again.start();
      }
    }
    cluster.network().heal();
  }

  /** Nodes notice only gaps of a second or two, so shorter ones are as frequent as longer ones. */
  private long aGap(long nanosMax) {
    return 1 + random.nextLong(random.nextBoolean() ? nanosMax : SECOND / 5);
  }

  private void await(Supplier<@Nullable Complaint> complaint) {
    long deadline = cluster.queue().nowNanos() + RECOVERY_MAX.toNanos();
    for (Complaint why = complaint.get(); why != null; why = complaint.get()) {
      if (cluster.queue().nowNanos() > deadline) {
        throw new InvariantViolatedException(
            Invariant.I6, why.segment(), "after a restore, " + why.what().get());
      }
      pass(LOOK_NANOS);
    }
  }

  private void pass(long nanos) {
    long until = cluster.queue().nowNanos() + nanos;
    while (cluster.queue().nowNanos() < until) {
      step.run();
    }
  }

  private void note(String what) {
    cluster.witness().trace().incident(cluster.queue().nowNanos(), NO_SEGMENT, () -> what);
  }
}
