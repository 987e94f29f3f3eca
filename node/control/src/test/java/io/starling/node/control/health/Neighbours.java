package io.starling.node.control.health;

import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.risk.PastFailures;
import io.starling.forecast.risk.Severities;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.Stamp;
import io.starling.gossip.status.Utilisation;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** A node that watches others, and what it hears of them: everything in the hands of a test. */
final class Neighbours {
  static final NodeId SELF = new NodeId(0, 1);
  static final long BEGIN = 1_800_000_000;

  private final FailureWatch watch =
      new FailureWatch(SELF, 3, FailureModel.UNTAUGHT, node -> leave(node));
  private final TreeMap<NodeId, Long> incarnations = new TreeMap<>();
  private final TreeSet<NodeId> away = new TreeSet<>();
  private final TreeMap<NodeId, NodeLifecycle> leaves = new TreeMap<>();
  private final TreeMap<NodeId, HealthReport> told = new TreeMap<>();
  private PastFailures past = PastFailures.NONE;
  private long second = BEGIN;

  /**
   * @param others that are there at first
   */
  Neighbours(int others) {
    incarnations.put(SELF, 1L);
    for (int i = 0; i < others; i++) {
      incarnations.put(node(i), 1L);
    }
  }

  /** One of the others. */
  NodeId node(int number) {
    return new NodeId(0, number + 2);
  }

  FailureWatch watch() {
    return watch;
  }

  Severities signs(NodeHealth health) {
    return Severities.of(health, past);
  }

  private NodeLifecycle leave(NodeId node) {
    return leaves.getOrDefault(node, NodeLifecycle.STAYS);
  }

  void past(PastFailures failures) {
    past = failures;
  }

  void says(NodeId node, NodeLifecycle leave) {
    leaves.put(node, leave);
  }

  void tells(NodeId node, HealthReport health) {
    told.put(node, health);
  }

  void vanishes(NodeId node) {
    away.add(node);
  }

  /** The same process is there again. */
  void returns(NodeId node) {
    away.remove(node);
  }

  /** Another process is there; what the earlier one has said holds no more. */
  void beginsAnew(NodeId node) {
    away.remove(node);
    leaves.remove(node);
    incarnations.merge(node, 1L, Long::sum);
  }

  /** Lets time pass; answers who is to be emptied at the end of it. */
  Optional<NodeId> pass(int seconds, NodeHealth health) {
    Optional<NodeId> evacuee = Optional.empty();
    for (int i = 0; i < seconds; i++) {
      second++;
      watch.observe(health, past);
      evacuee = watch.evacuee(statuses(), away, second);
    }
    return evacuee;
  }

  private List<NodeStatus> statuses() {
    List<NodeStatus> statuses = new ArrayList<>();
    incarnations.forEach((node, incarnation) -> {
      if (!away.contains(node)) {
        HealthReport health = told.getOrDefault(node, HealthReport.SOUND);
        statuses.add(status(node, new Stamp(incarnation, second), leave(node), health));
      }
    });
    return statuses;
  }

  /** What a node tells that says nothing but how it is. */
  static NodeStatus status(NodeId node, Stamp stamp, NodeLifecycle leave, HealthReport health) {
    return status(node, stamp, leave, health, Utilisation.IDLE);
  }

  static NodeStatus status(
      NodeId node, Stamp stamp, NodeLifecycle leave, HealthReport health, Utilisation used) {
    return new NodeStatus(
        node,
        stamp,
        new NodeReport(
            new Endpoints("host", 1, 2, 3, 4, "zone"),
            used,
            0,
            Holdings.NONE,
            leave,
            LoadReport.UNKNOWN,
            Reserve.NONE,
            MovesReport.NONE,
            health,
            List.of()));
  }
}
