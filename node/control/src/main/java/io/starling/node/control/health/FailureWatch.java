package io.starling.node.control.health;

import io.starling.forecast.risk.EvacuationRule;
import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.LastingSigns;
import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.risk.OutcomeBook;
import io.starling.forecast.risk.PastFailures;
import io.starling.forecast.risk.Severities;
import io.starling.forecast.risk.SteadyRisk;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Watches how likely nodes are to fail: this one by its own signs, which it tells, and the others
 * by theirs. What becomes of them teaches the model that all signs are judged by.
 */
public final class FailureWatch {
  /**
   * What makes a node ill may trouble the others as well, and that is not heard of at once: so long
   * it is at risk before it leaves.
   */
  private static final int SECONDS_TO_HEAR_OTHERS = 10;

  private final Evacuation evacuation;
  private final OutcomeBook<NodeId> outcomes;
  private final Absences absences;
  private final SteadyRisk steady = new SteadyRisk();
  private final LastingSigns lasting = new LastingSigns();
  private volatile HealthReport own = HealthReport.SOUND;
  private Severities signs = Severities.NONE;
  private int secondsAtRisk;

  /**
   * @param replicas members that a segment should have
   * @param learned what is known from before
   * @param leaveOf whether another node has said that it leaves, also when it has just gone
   */
  public FailureWatch(
      NodeId self, int replicas, FailureModel learned, Function<NodeId, NodeLifecycle> leaveOf) {
    this.evacuation = new Evacuation(self, replicas);
    this.outcomes = new OutcomeBook<>(learned);
    this.absences = new Absences(outcomes, leaveOf);
  }

  /** What is known by now: a value that is replaced when something is learned. */
  public FailureModel model() {
    return outcomes.model();
  }

  /** Takes how this node is; once a second. */
  public void observe(NodeHealth health, PastFailures past) {
    observe(Severities.of(health, past));
  }

  /** The same, given its signs. */
  public void observe(Severities now) {
    signs = lasting.take(now);
    double risk = EvacuationRule.USUAL.risk(outcomes.model().risk(now), now);
    double steadyRisk = steady.take(risk);
    own = new HealthReport((float) steadyRisk, signs.values());
    boolean isAtRisk = Math.min(risk, steadyRisk) >= EvacuationRule.USUAL.begin();
    secondsAtRisk = isAtRisk ? secondsAtRisk + 1 : 0;
  }

  /** What this node tells of itself; any thread. */
  public HealthReport own() {
    return own;
  }

  /** What speaks against this node, in words for people. */
  public String signs() {
    return signs.toString();
  }

  /**
   * Hears how all nodes are; once a second.
   *
   * @param statuses of those that are there, this one perhaps among them
   * @param away members that are missed
   * @return the node that is to be emptied because it is likely to fail, if there is one
   */
  public Optional<NodeId> evacuee(
      List<NodeStatus> statuses, Collection<NodeId> away, long epochSecond) {
    NodeId self = evacuation.self();
    absences.observe(
        statuses.stream().filter(status -> !status.nodeId().equals(self)).toList(), epochSecond);
    boolean mayLeave = secondsAtRisk >= SECONDS_TO_HEAR_OTHERS || evacuation.hasBegun(statuses);
    return evacuation.evacuee(own, statuses, away).filter(node -> mayLeave || !node.equals(self));
  }
}
