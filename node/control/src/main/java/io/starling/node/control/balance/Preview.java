package io.starling.node.control.balance;

import io.starling.forecast.capacity.CapacityPlan;
import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.OverloadRisk;
import io.starling.forecast.shed.Urgency;
import io.starling.forecast.shed.View;
import io.starling.forecast.whatif.Timing;
import io.starling.storage.id.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** What the balancer would decide now, and why. Valid until the balancer is next called. */
public final class Preview {
  private final BalancerState state;
  private final MovePlanner planner;
  private final ProjectedCluster cluster;
  private final MovePlan plan;
  private final @Nullable Hold suspension;

  Preview(
      BalancerState state,
      MovePlanner planner,
      ProjectedCluster cluster,
      @Nullable Hold suspension) {
    this.suspension = suspension;
    this.state = state;
    this.planner = planner;
    this.cluster = cluster;
    this.plan = planner.plan(cluster);
  }

  /** The loads before the planned moves. */
  public View<NodeId> view() {
    return cluster.view();
  }

  /** What the rule for load makes of it. */
  public DecisionRecord record() {
    return suspension == null
        ? plan.record()
        : DecisionRecord.suspended(suspension, cluster.reported.nowMillis);
  }

  /** The moves for load that would start, unless balancing is suspended. */
  public Decision<NodeId> decision() {
    List<Explanation<NodeId>> scored =
        plan.ranked().stream().map(Candidate::score).filter(Objects::nonNull).toList();
    Decision<NodeId> last =
        Objects.requireNonNullElse(
            plan.load().decision(),
            new Decision<>(
                /* over= */ false, /* early= */ false, Standstill.NOT_OVER, List.of(), List.of()));
    return scored.isEmpty()
        ? last
        : new Decision<>(
            !last.early(),
            last.early(),
            Standstill.NONE,
            scored.stream().map(Explanation::move).toList(),
            scored);
  }

  /** When each of those moves would start and end, by segment. */
  public SortedMap<Integer, Timing> timings() {
    return state.rule.timings(cluster.estimate(Urgency.SHED), decision());
  }

  /**
   * Every possible move of one of this node's segments, judged at the urgency that moves it. If
   * none does, at the highest that has a cause, or else at the lowest.
   */
  public List<Explanation<NodeId>> explain(int segment) {
    return plan.rulings().stream()
        .filter(ruling -> ruling.hasCause() || ruling.urgency() == Urgency.SHED)
        .sorted(Comparator.comparing(ruling -> ruling.chosen(segment).isEmpty()))
        .map(ruling -> ruling.explain(segment))
        .filter(moves -> !moves.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** This node's risk of overload, now and at each horizon. */
  public List<OverloadRisk> risks() {
    return state.rule.overload().risks(cluster.ownCapacity(), cluster.ofNode(state.self));
  }

  /** The copies that must leave for space; empty if this node is not forecast to fill. */
  public Optional<CapacityPlan<NodeId>> capacity() {
    return planner.capacity.plan(cluster);
  }
}
