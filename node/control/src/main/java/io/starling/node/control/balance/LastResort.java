package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.MoveFilter;
import io.starling.forecast.shed.OverloadRisk;
import io.starling.forecast.shed.OverloadRule;
import io.starling.forecast.shed.Verdict;
import io.starling.gossip.status.LoadReport;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link OverloadRule} to the {@link PresentLoad} of a node, or of one of its event loops,
 * that has stayed over the threshold without a move. Back-off, forecasts, learned costs and its own
 * lag no longer count, and a segment may leave a fill.
 *
 * <p>In return a target must be healthy and stay under the threshold. Copies move only for a loop
 * of a healthy node, whose other cores can send them.
 */
record LastResort(BalancerState state, MoveConstraints allowed, PresentLoad load)
    implements MoveFilter<NodeId> {
  /**
   * The moves for the node, or else for its busiest loop that has any.
   *
   * @param outer what the planner holds this rule back for, if anything
   */
  static Ruling choose(BalancerState state, MoveConstraints allowed, @Nullable Hold outer) {
    ProjectedCluster cluster = allowed.cluster();
    LoadReport own = cluster.report(state.self);
    List<Integer> places = new ArrayList<>(state.overloadedLoops(own));
    if (state.isOverloaded(own)) {
      places.addFirst(Hold.WHOLE_NODE);
    }
    Ruling first = Ruling.without(LoadRule.LAST_RESORT, null);
    for (int place : places) {
      Ruling ruling =
          outer == null
              ? new LastResort(state, allowed, new PresentLoad(state, cluster, place)).choose()
              : Ruling.without(LoadRule.LAST_RESORT, outer.onLoop(place));
      if (!ruling.chosen().isEmpty()) {
        return ruling;
      }
      first = first.hasCause() ? first : ruling;
    }
    return first;
  }

  private Ruling choose() {
    OverloadRule<NodeId> rule = new OverloadRule<NodeId>(state.policy, List.of()).within(this);
    OverloadRisk risk = rule.risks(load.ownCapacity(), load.ofNode(state.self)).getFirst();
    if (risk.utilisation() <= risk.threshold()) {
      return Ruling.without(LoadRule.LAST_RESORT, null);
    }
    Decision<NodeId> decision = rule.decide(load.view(), load);
    Ruling ruling =
        decision.moves().isEmpty()
            ? Ruling.without(LoadRule.LAST_RESORT, hold(decision).onLoop(load.loop()))
            : Ruling.of(LoadRule.LAST_RESORT, decision, reason(risk), risk.resource());
    return ruling.judgedBy(segment -> rule.explain(load.view(), load, segment));
  }

  private Hold hold(Decision<NodeId> empty) {
    return load.isUnmovable() ? Obstacle.UNMOVABLE.hold() : Hold.ofOverload(empty);
  }

  private Reason reason(OverloadRisk risk) {
    return load.isOfLoop()
        ? new Reason(
            Reason.Kind.LOAD,
            "Event loop %d on node %s is at %s, over the %s threshold."
                .formatted(
                    load.loop(),
                    state.self,
                    Reason.percent(risk.utilisation()),
                    Reason.percent(risk.threshold())))
        : Reason.of(state.self, risk);
  }

  @Override
  public double addedWriteMillis(Move<NodeId> move) {
    return allowed.addedWriteMillis(move);
  }

  @Override
  public @Nullable Verdict against(Move<NodeId> move) {
    ProjectedCluster cluster = allowed.cluster();
    boolean copy = move instanceof MoveCopy;
    if (copy && !load.isOfLoop()) {
      return Verdict.DEFERRED;
    }
    if (!cluster.isHealthy(move.to())) {
      return Verdict.TARGET_DISTRUSTED;
    }
    if (copy && !cluster.isHealthy(state.self)) {
      return Verdict.SELF_STANDS_STILL;
    }
    if (allowed.isAboutAsBusy(move.to())) {
      return Verdict.TARGET_TOO_BUSY;
    }
    Verdict full = load.againstTarget(move);
    return full == null ? allowed.againstEffects(move) : full;
  }
}
