package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Outlook;
import io.starling.forecast.shed.OverloadRisk;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Prospect;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.Trigger;
import io.starling.forecast.shed.Verdict;
import io.starling.forecast.shed.View;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.outlook.OutlookTracker;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the moves that load calls for. {@link OverloadRule} comes first. Otherwise the shed rule
 * evens out the present load, as far as that adds no risk of overload.
 */
final class LoadDecisions {
  /** While backed off, a node sheds only if it is this many standard errors above the mean. */
  private static final double SIGNIFICANT = 1.5;

  /** An imbalance must have lasted this many times as long as the copy that would even it out. */
  private static final double COPY_WAIT = 20;

  /** Otherwise one stalled copy would prevent the next, which could correct the measured rate. */
  private static final double COPY_WAIT_SECONDS_MAX = 4 * 3_600;

  /** On a node that has had short bursts, a risk must last this long. */
  private static final Duration BURST = Duration.ofSeconds(30);

  private final NodeId self;
  private final Policy policy;
  private final List<Duration> horizons;
  private final PacedRule rule;
  private final PendingDecisions pending;
  private final OutlookTracker own;
  private final ClusterOutlooks outlooks;
  private final BackOff backOff;
  private final Relapses relapses;

  private long safeAtMillis = -BURST.toMillis();

  /** By segment, the rate whose present load caused its move. */
  private final TreeMap<Integer, Resource> causes = new TreeMap<>();

  /**
   * @param unbalanced whether the shed rule finds this node too busy
   * @param resource the one that caused the moves
   */
  record Plan(Decision<NodeId> decision, boolean unbalanced, Reason reason, Resource resource) {}

  LoadDecisions(
      NodeId self,
      Policy policy,
      List<Duration> horizons,
      PacedRule rule,
      PendingDecisions pending,
      CalmLoads calm,
      DecisionLog log) {
    this.self = self;
    this.policy = policy;
    this.horizons = List.copyOf(horizons);
    this.rule = rule;
    this.relapses = new Relapses(policy.patience());
    this.pending = pending;
    this.own = new OutlookTracker(horizons);
    this.outlooks = new ClusterOutlooks(self, this.horizons, own, pending, calm, rule);
    this.backOff = new BackOff(self, policy.band(), own, log);
  }

  OutlookTracker outlook() {
    return own;
  }

  void observe(List<NodeStatus> statuses, long nowNanos, long nowMillis) {
    for (NodeStatus status : statuses) {
      if (status.report().leave().isLeaving() && status.nodeId().equals(self)) {
        own.setHasShed(false);
      }
    }

    outlooks.observe(statuses, nowNanos);
    backOff.observe(statuses, outlooks::report, nowNanos, nowMillis);
  }

  /** Plans the moves of this second, and remembers when the node was last not at risk. */
  Plan decide(View<NodeId> view) {
    if (own.isBursty()
        && risks(view).stream().noneMatch(risk -> risk.triggers(policy.confidence()))) {
      safeAtMillis = view.nowMillis();
    }
    return plan(view);
  }

  /** Changes nothing. */
  Plan plan(View<NodeId> measured) {
    View<NodeId> view = own.isBackedOff() ? atLevels(measured) : measured;
    Decision<NodeId> even = rule.plan(view);
    OverloadRisk risk = trigger(view);
    if (risk != null) {
      Decision<NodeId> relief = rule.overload().decide(view, outlooks);
      if (!relief.moves().isEmpty()) {
        return new Plan(relief, even.over(), Reason.of(self, risk), risk.resource());
      }
    }
    if (even.moves().isEmpty()) {
      return new Plan(even, even.over(), Reason.NONE, Resource.PRESENCE);
    }
    Trigger trigger = Trigger.of(policy, view, even);
    return new Plan(
        review(view, even, trigger), even.over(), Reason.of(self, trigger), trigger.resource());
  }

  /** Keeps those moves of the shed rule that are likely to pay. */
  private Decision<NodeId> review(View<NodeId> view, Decision<NodeId> even, Trigger trigger) {
    boolean rate = Resource.RATES.contains(trigger.resource());
    if (trigger.cause() == Trigger.Cause.SEGMENT_THRESHOLD
        || (trigger.cause() == Trigger.Cause.NODE_THRESHOLD && !rate)) {
      return even;
    }
    if (!isSignificant(view, trigger.resource(), 0)) {
      return new Decision<>(
          even.over(), /* early= */ false, Standstill.BACKED_OFF, List.of(), List.of());
    }
    double lasted = Math.max(0, (double) view.nowMillis() - view.past().overSinceMillis()) / 1000;
    List<Explanation<NodeId>> due =
        even.explanations().stream()
            .filter(
                each ->
                    lasted + 1
                        >= Math.min(
                            COPY_WAIT_SECONDS_MAX, COPY_WAIT * transferSeconds(view, each.move())))
            .toList();
    boolean futile = rate && lasted < relapses.waitSeconds(view.nowMillis());
    Decision<NodeId> proposed =
        new Decision<>(
            even.over(),
            /* early= */ false,
            Standstill.NOT_YET_CERTAIN,
            due.stream().map(Explanation::move).toList(),
            due);
    return rule.overload().review(view, outlooks, proposed, futile);
  }

  private double transferSeconds(View<NodeId> view, Move<NodeId> move) {
    return move instanceof Move.PassRole
        ? 0
        : rule.overload()
            .transferSeconds(
                view.segments().stream()
                    .filter(each -> each.segment() == move.segment())
                    .mapToDouble(SegmentView::bytes)
                    .sum());
  }

  /** Takes note of which moves of a plan the balancer has started. */
  void executed(Plan plan, long nowNanos, long nowMillis) {
    for (Move<NodeId> move : plan.decision().moves()) {
      causes.remove(move.segment());
      if (!pending.concern(move.segment())) {
        outlooks.vetoed(move.segment(), nowNanos);
      } else if (Resource.RATES.contains(plan.resource())) {
        own.setHasShed(true);
        if (plan.reason().kind() == Reason.Kind.BALANCE) {
          relapses.attempted(nowMillis);
        }
        if (!plan.decision().early()) {
          causes.put(move.segment(), plan.resource());
        }
      } else if (plan.reason().kind() == Reason.Kind.BALANCE && move instanceof Move.MoveCopy) {
        // Filling computes fair shares in another way, and would bring the copy back.
        own.setHasShed(true);
      }
    }
  }

  /** After a failover, this node needs its share of the roles back. */
  void adopted(Configuration former, Configuration now) {
    if (former.primary().equals(self)
        && !now.primary().equals(self)
        && !pending.concern(now.segment())) {
      own.setHasShed(false);
    }
  }

  void completed(PendingDecision decision, long nowNanos) {
    outlooks.completed(decision, nowNanos);
    Resource cause = causes.remove(decision.move().segment());
    if (cause != null) {
      backOff.moved(
          decision.target(),
          cause,
          outlooks.load(decision).mean(0, Resource.RATES.indexOf(cause)),
          nowNanos);
    }
  }

  /** This node's risk now and at each horizon. */
  List<OverloadRisk> risks(View<NodeId> view) {
    return rule.overload().risks(self(view).capacity(), outlooks.ofNode(self));
  }

  /** The candidates of the rule that currently decides. */
  List<Explanation<NodeId>> explain(View<NodeId> measured, int segment) {
    View<NodeId> view = own.isBackedOff() ? atLevels(measured) : measured;
    Decision<NodeId> planned = plan(measured).decision();
    if (trigger(view) != null
        && rule.overload().decide(view, outlooks).moves().equals(planned.moves())) {
      return rule.overload().explain(view, outlooks, segment);
    }
    Verdict dropped =
        planned.standstill() == Standstill.BACKED_OFF ? Verdict.BACKED_OFF : Verdict.DEFERRED;
    List<Move<NodeId>> proposed = rule.plan(view).moves();
    return rule.explain(view, segment).stream()
        .map(
            each ->
                proposed.contains(each.move()) && !planned.moves().contains(each.move())
                    ? each.with(dropped)
                    : each)
        .toList();
  }

  /** The view with the expected load of each node at the horizons. */
  View<NodeId> withForecasts(View<NodeId> view) {
    List<NodeView<NodeId>> nodes = new ArrayList<>();
    for (NodeView<NodeId> node : view.nodes()) {
      Outlook outlook = outlooks.ofNode(node.id());
      nodes.add(
          node.withLoad(
              node.load()
                  .withAhead(
                      Prospect.tabulate(
                          horizons.size(),
                          (rate, moment) -> outlook.mean(moment, Resource.RATES.indexOf(rate))))));
    }
    return new View<>(self, view.nowMillis(), nodes, view.segments(), view.past());
  }

  /** The nearest risk that calls for moves. */
  private @Nullable OverloadRisk trigger(View<NodeId> view) {
    if (Math.abs(view.nowMillis() - safeAtMillis) < BURST.toMillis()) {
      return null;
    }
    List<OverloadRisk> risks = risks(view);
    for (int moment = 0; moment < risks.size(); moment++) {
      OverloadRisk risk = risks.get(moment);
      if (risk.triggers(policy.confidence()) && isSignificant(view, risk.resource(), moment)) {
        return risk;
      }
    }
    return null;
  }

  private boolean isSignificant(View<NodeId> view, Resource resource, int moment) {
    int rate = Resource.RATES.indexOf(resource);
    if (!own.isBackedOff() || rate < 0) {
      return true;
    }
    double load = 0;
    double capacity = 0;
    for (NodeView<NodeId> node : view.nodes()) {
      if (node.accepts()) {
        load += outlooks.ofNode(node.id()).mean(moment, rate);
        capacity += node.capacity().get(resource);
      }
    }
    double fair = load * self(view).capacity().get(resource) / capacity;
    return outlooks.ofNode(self).mean(moment, rate) - fair > SIGNIFICANT * own.standardError(rate);
  }

  /** Replaces the recent rates in a view by their long-term levels. */
  private View<NodeId> atLevels(View<NodeId> view) {
    List<NodeView<NodeId>> nodes = new ArrayList<>();
    view.nodes()
        .forEach(
            node -> nodes.add(node.withLoad(atLevel(node.load(), outlooks.ofNode(node.id())))));
    return View.withLazySegments(
        self,
        view.nowMillis(),
        nodes,
        () -> view.segments().stream().map(this::atLevel).toList(),
        view.past());
  }

  private SegmentView<NodeId> atLevel(SegmentView<NodeId> segment) {
    return new SegmentView<>(
        segment.segment(),
        segment.primary(),
        segment.members(),
        segment.inSync(),
        atLevel(segment.asPrimary(), own.of(segment.segment(), /* asBackup= */ false)),
        atLevel(segment.asBackup(), own.of(segment.segment(), /* asBackup= */ true)),
        segment.bytes(),
        segment.hottestKeyShare(),
        segment.pastMoves(),
        segment.refusedBy(),
        segment.coAccessed(),
        segment.urgency());
  }

  private static ResourceVector atLevel(ResourceVector load, Outlook outlook) {
    return load.withRates(rate -> outlook.mean(0, Resource.RATES.indexOf(rate)));
  }

  private NodeView<NodeId> self(View<NodeId> view) {
    for (NodeView<NodeId> node : view.nodes()) {
      if (node.id().equals(self)) {
        return node;
      }
    }
    throw new IllegalArgumentException("node " + self + " is missing from its own view");
  }
}
