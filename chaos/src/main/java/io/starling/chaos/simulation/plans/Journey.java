package io.starling.chaos.simulation.plans;

import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.chaos.simulation.fault.FaultKind;
import io.starling.chaos.simulation.plans.Excerpt.Part;
import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.replication.Replica;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The way of one segment in one run: its moves are made one after the other. */
final class Journey {
  private final Cluster cluster;
  private final List<String> nodes;
  private final Part part;
  private final int segment;
  private final List<Fate> fates = new ArrayList<>();
  private Map<FaultKind, Integer> faultsBefore = Map.of();
  private long sinceNanos;
  private int begun;
  private int missingMax;
  private String lastError = "";

  /**
   * @param nodes by place of the machine that each is on
   * @param segment its number in the simulated cluster
   */
  Journey(Cluster cluster, List<String> nodes, Part part, int segment) {
    this.cluster = cluster;
    this.nodes = nodes;
    this.part = part;
    this.segment = segment;
    cluster.witness().tally().watch(this::happened);
  }

  private void happened(MoveEvent event) {
    if (event.move().segment() != segment) {
      return;
    }
    switch (event) {
      case MoveEvent.Begun move -> begun++;
      case MoveEvent.TurnedAway move -> lastError = move.why();
      case MoveEvent.Undone move -> lastError = move.why();
      case MoveEvent.Arrived move -> {}
      case MoveEvent.Refused move -> {}
    }
  }

  /** Wants the segment where it is before the plan. */
  void stay() {
    want(part.before());
  }

  /** Whether it is where it is before the plan. */
  boolean isAtItsBeginning() {
    Configuration latest = latest();
    return new Placement<>(latest.primary(), latest.members()).equals(simulated(part.before()));
  }

  /** Sets out. */
  void begin(Map<FaultKind, Integer> faults) {
    faultsBefore = new EnumMap<>(FaultKind.class);
    faultsBefore.putAll(faults);
    sinceNanos = cluster.queue().nowNanos();
    begun = 0;
    missingMax = 0;
    lastError = "";
  }

  /** Whether every move has come to its end. */
  boolean isOver() {
    return fates.size() == part.steps().size();
  }

  /** Sees how far it is; to be called all the time, for a machine may get another node. */
  void look(Map<FaultKind, Integer> faults) {
    if (!isOver()) {
      Step step = part.steps().get(fates.size());
      missingMax = Math.max(missingMax, missing());
      if (hasArrived(step)) {
        fates.add(fate(step, /* arrived= */ true, faults));
        begin(faults);
      }
    }
    want(isOver() ? last() : part.steps().get(fates.size()).after());
  }

  private Placement<String> last() {
    return part.steps().isEmpty() ? part.before() : part.steps().getLast().after();
  }

  /** What became of each move; those that have not come to their end are given up. */
  List<Fate> end(Map<FaultKind, Integer> faults) {
    while (!isOver()) {
      fates.add(fate(part.steps().get(fates.size()), /* arrived= */ false, faults));
    }
    return fates;
  }

  private Fate fate(Step step, boolean arrived, Map<FaultKind, Integer> faults) {
    TreeMap<FaultKind, Integer> met = new TreeMap<>();
    faults.forEach((kind, count) -> {
      int more = count - faultsBefore.getOrDefault(kind, 0);
      if (more > 0) {
        met.put(kind, more);
      }
    });
    return new Fate(
        step,
        arrived,
        cluster.queue().nowNanos() - sinceNanos,
        Math.max(0, arrived ? begun - 1 : begun),
        missingMax,
        met,
        lastError);
  }

  private boolean hasArrived(Step step) {
    Configuration latest = latest();
    return latest.hasMember(node(step.to()))
        && !(step.copy() && latest.hasMember(node(step.from())))
        && (!step.withRole() || latest.primary().equals(node(step.to())));
  }

  /** Members on whose copies nobody can count now. */
  private int missing() {
    int there = 0;
    for (Machine machine : cluster.machines()) {
      NodeProcess process = machine.process();
      if (process != null && latest().hasMember(machine.id())) {
        Replica replica = process.shard().replica(segment);
        there += replica != null && !replica.marks().suspect() ? 1 : 0;
      }
    }
    return Math.max(0, cluster.character().replicas() - there);
  }

  private Configuration latest() {
    return cluster.witness().configurations().latest().get(segment);
  }

  private void want(Placement<String> placement) {
    cluster.wishes().want(segment, simulated(placement), MoveKind.MANUAL);
  }

  private Placement<NodeId> simulated(Placement<String> placement) {
    return new Placement<>(
        node(placement.primary()), placement.members().stream().map(this::node).toList());
  }

  private NodeId node(String id) {
    return cluster.machines().get(nodes.indexOf(id)).id();
  }
}
