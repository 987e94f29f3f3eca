package io.starling.node.control.balance;

import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.MoveFilter;
import io.starling.forecast.shed.Outlook;
import io.starling.forecast.shed.Outlooks;
import io.starling.forecast.shed.OverloadRisk;
import io.starling.forecast.shed.OverloadRule;
import io.starling.forecast.shed.Past;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.Verdict;
import io.starling.forecast.shed.View;
import io.starling.node.load.LoadView;
import io.starling.node.load.SegmentUse;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link OverloadRule} to the latest measurements alone, for a node that has stayed
 * overloaded without finding a move. Back-off, forecasts, learned costs and its own lag no longer
 * count, and a role may leave a segment that waits to fill a node.
 *
 * <p>In return only primary roles move, and only to healthy nodes that have room for them.
 */
record LastResort(BalancerState state, MoveConstraints allowed)
    implements Outlooks<NodeId>, MoveFilter<NodeId> {
  /**
   * @param outer what the planner holds this rule back for, if anything
   */
  Ruling choose(@Nullable Hold outer) {
    if (outer != null) {
      boolean overloaded = state.isOverloaded(allowed.cluster().report(state.self));
      return Ruling.without(LoadRule.LAST_RESORT, overloaded ? outer : null);
    }
    OverloadRule<NodeId> rule = new OverloadRule<NodeId>(state.policy, List.of()).within(this);
    OverloadRisk risk = rule.risks(allowed.cluster().ownCapacity(), ofNode(state.self)).getFirst();
    return risk.utilisation() > risk.threshold()
        ? Ruling.ofRisk(LoadRule.LAST_RESORT, rule.decide(view(), this), state.self, risk)
            .judgedBy(segment -> rule.explain(view(), this, segment))
        : Ruling.of(LoadRule.LAST_RESORT, LoadDecisions.NOT_OVER, Reason.NONE, risk.resource());
  }

  View<NodeId> view() {
    View<NodeId> view = allowed.cluster().overloadView();
    Past past = view.past();
    return new View<>(
        state.self,
        view.nowMillis(),
        view.nodes().stream()
            .map(node -> node.id().equals(state.self) ? node.trusted() : node)
            .toList(),
        view.segments(),
        new Past(
            past.overSinceMillis(),
            past.windowSegments(),
            past.windowBytes(),
            Past.NONE.latencyRise()));
  }

  @Override
  public double addedWriteMillis(Move<NodeId> move) {
    return allowed.addedWriteMillis(move);
  }

  @Override
  public @Nullable Verdict against(Move<NodeId> move) {
    ProjectedCluster cluster = allowed.cluster();
    if (move instanceof MoveCopy) {
      return Verdict.DEFERRED;
    }
    if (!cluster.isHealthy(move.to())) {
      return Verdict.TARGET_DISTRUSTED;
    }
    if (allowed.isAboutAsBusy(move.to())) {
      return Verdict.TARGET_TOO_BUSY;
    }
    double after =
        load(move.to())
            .plus(role(move.segment()))
            .rateUtilisation(state.balanced(cluster.report(move.to()).capacity()));
    return after > state.policy.nodeThreshold()
        ? Verdict.TARGET_OVERFILLED
        : allowed.againstEffects(move);
  }

  @Override
  public Outlook ofNode(NodeId node) {
    return Outlook.of(load(node));
  }

  private ResourceVector load(NodeId node) {
    ResourceVector load = LoadView.vector(allowed.cluster().report(node).movable(), 0);
    return load.with(Resource.CPU, load.cpu() + state.calm.backgroundCores(node));
  }

  @Override
  public Outlook ofMove(int segment, boolean roleOnly) {
    return roleOnly ? Outlook.of(role(segment)) : Outlook.ZERO;
  }

  private ResourceVector role(int segment) {
    SegmentUse use = allowed.cluster().segmentLoad(segment).recent();
    return LoadView.vector(use.here(), 0).minus(LoadView.vector(use.asBackup(), 0));
  }

  @Override
  public boolean isMoving(int segment) {
    return allowed.cluster().isMoving(segment) && !allowed.cluster().isOnlyFilling(segment);
  }

  @Override
  public double queuedBytes() {
    return allowed.cluster().queuedBytes();
  }

  @Override
  public Outlook inTransit() {
    return Outlook.ZERO;
  }
}
