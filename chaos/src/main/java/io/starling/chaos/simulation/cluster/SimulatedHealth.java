package io.starling.chaos.simulation.cluster;

import io.starling.forecast.risk.EvacuationRule;
import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.Severities;
import io.starling.forecast.risk.SteadyRisk;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.health.Evacuation;
import io.starling.storage.id.NodeId;
import java.util.Collection;
import java.util.List;

/**
 * Whether a node expects to fail, and is emptied for it: the rules of a real one, told of the signs
 * of its machine. What becomes of other nodes teaches it nothing: here they die all the time.
 */
final class SimulatedHealth {
  /** A run is too short for rules that wait for half a minute: a look counts as so many seconds. */
  private static final int SECONDS_A_LOOK = 30;

  private final Machine machine;
  private final Evacuation evacuation;
  private final SteadyRisk steady = new SteadyRisk();
  private HealthReport report = HealthReport.SOUND;
  private boolean ails;

  /**
   * @param replicas members that a segment should have
   */
  SimulatedHealth(Machine machine, int replicas) {
    this.machine = machine;
    this.evacuation = new Evacuation(machine.id(), replicas);
  }

  /**
   * Looks at the own machine, and at what all nodes say of theirs; once a second.
   *
   * @param away members that are missed
   */
  void look(List<NodeStatus> statuses, Collection<NodeId> away) {
    Severities signs = Severities.of(machine.signs());
    double now = EvacuationRule.USUAL.risk(FailureModel.UNTAUGHT.risk(signs), signs);
    double risk = 0;
    for (int second = 0; second < SECONDS_A_LOOK; second++) {
      risk = steady.take(now);
    }
    report = new HealthReport((float) risk, signs.values());
    ails = evacuation.evacuee(report, statuses, away).filter(machine.id()::equals).isPresent();
  }

  /** What the node tells of it. */
  HealthReport report() {
    return report;
  }

  /** Whether the node means to stay; what an operator says goes first. */
  NodeLifecycle leave() {
    return ails && machine.leave() == NodeLifecycle.STAYS ? NodeLifecycle.AILS : machine.leave();
  }
}
