package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.recovery.Reassignment;
import io.starling.node.recovery.RecoveryPlan;
import io.starling.node.recovery.RecoveryRefusedException;
import io.starling.node.recovery.Survey;
import io.starling.node.replication.Replica;
import io.starling.node.replication.TotalLoss;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Runs {@link RecoveryPlan} on a simulated cluster, while orders get lost and survivors crash. */
final class SimulatedOperator implements RecoveryPlan.Survivors {
  private static final int ROUNDS_MAX = 400;

  private final Stage stage;
  private final SplittableRandom random;
  private final List<Machine> lost = new ArrayList<>();
  private final TreeMap<NodeId, List<NodeId>> removedBy = new TreeMap<>();
  private boolean losesNextPrimary;

  SimulatedOperator(Stage stage, SplittableRandom random) {
    this.stage = stage;
    this.random = random;
  }

  /** A machine is gone, and the operator will name it. */
  void lose(Machine machine) {
    machine.crash();
    lost.add(machine);
    stage.cluster().witness().serving().removed(machine.id());
  }

  /**
   * The next node to be made a primary by force is lost too, perhaps before anybody has heard of
   * it.
   */
  void loseNextPrimary() {
    losesNextPrimary = true;
  }

  List<Machine> lost() {
    return lost;
  }

  List<Machine> survivors() {
    return stage.cluster().machines().stream().filter(each -> !lost.contains(each)).toList();
  }

  /** Repeats the command until it completes; returns the segments that have no copy left. */
  List<Integer> recover() throws RecoveryRefusedException, IOException {
    for (int round = 0; round < ROUNDS_MAX; round++) {
      RecoveryPlan plan =
          RecoveryPlan.of(
              survivors().stream().map(this::survey).toList(),
              lost.stream().map(each -> each.id().toHex()).toList());
      if (plan.isComplete()) {
        return plan.lostSegments();
      }
      plan.advance(this);
      stage.pass(Duration.ofMillis(random.nextInt(1, 400)));
    }
    throw new AssertionError("the recovery does not complete");
  }

  /** Does what {@code accept-loss} does, until the segment is served. */
  void acceptLoss(int segment) {
    stage.cluster().witness().entries().lossAccepted(segment, List.of());
    stage.await(
        "open after accept-loss",
        () -> {
          List<Replica> replicas = replicas(segment);
          replicas.forEach(TotalLoss::accept);
          return replicas.stream().anyMatch(Replica::isServing);
        });
  }

  List<Replica> replicas(int segment) {
    return survivors().stream().map(each -> each.process().shard().replica(segment)).toList();
  }

  private Survey survey(Machine machine) {
    return new Survey(
        machine.id(),
        /* settled= */ true,
        survivors().stream().map(Machine::id).toList(),
        removedBy.getOrDefault(machine.id(), List.of()),
        stage.cluster().character().layout().segmentCount(),
        machine.process().shard().replicas().stream().map(Survey.Segment::of).toList());
  }

  @Override
  public void remove(NodeId survivor, SortedSet<NodeId> nodes) {
    if (random.nextInt(3) > 0) {
      removedBy.put(survivor, List.copyOf(nodes));
    }
  }

  @Override
  public void reassign(NodeId survivor, List<Reassignment> orders) {
    Machine machine = stage.machine(survivor);
    for (Machine each : survivors()) {
      assertEquals(removedBy.get(survivor), removedBy.get(each.id()), "forced before all fenced");
    }
    for (Reassignment order : orders) {
      if (!lost.contains(machine) && random.nextInt(3) > 0) {
        Configuration known = stage.cluster().replica(survivor, order.segment()).configuration();
        order
            .applyTo(known, removedBy.get(survivor))
            .ifPresent(next -> force(machine, known, next));
      }
    }
  }

  private void force(Machine machine, Configuration known, Configuration next) {
    List<SegmentCopy> copies =
        survivors().stream()
            .filter(each -> known.hasMember(each.id()))
            .map(each -> each.process().shard().copy(known.segment()))
            .toList();
    if (!copies.isEmpty()) {
      stage.cluster().witness().entries().lossAccepted(known.segment(), copies);
    }
    machine.process().shard().learn(next, machine.clock().at(stage.cluster().queue().nowNanos()));
    stage.pass(Duration.ofMillis(random.nextInt(10)));
    if (losesNextPrimary && next.primary().equals(machine.id()) && survivors().size() > 1) {
      losesNextPrimary = false;
      lose(machine);
    } else if (random.nextBoolean()) {
      Machine crashing = survivors().get(random.nextInt(survivors().size()));
      crashing.crash();
      crashing.start();
    }
  }
}
