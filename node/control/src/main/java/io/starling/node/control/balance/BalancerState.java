package io.starling.node.control.balance;

import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.Move.PassRole;
import io.starling.forecast.shed.Outlook;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.LoopLoad;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.PaceReport;
import io.starling.gossip.status.Resources;
import io.starling.node.control.outlook.OutlookTracker;
import io.starling.node.load.LoadView;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** What a balancer remembers between decisions. {@link ProjectedCluster} applies it to reports. */
final class BalancerState {
  /** Copies get this many times their measured duration: a target takes its sources in turn. */
  private static final double LEAD_MARGIN = 2;

  final NodeId self;
  final Policy policy;
  final List<Duration> horizons;
  final PacedRule rule;
  final OutlookTracker outlook;
  final SegmentMemory memory;
  final ShedHistory history;
  final Lessons lessons;
  final PendingDecisions pending = new PendingDecisions();
  final UnreportedMoves unreported = new UnreportedMoves();
  final StatusAges ages = new StatusAges();
  final BackgroundCpu background = new BackgroundCpu();
  final DecisionLog log = new DecisionLog();

  BalancerState(NodeId self, Policy policy, List<Duration> horizons, Lessons lessons) {
    this.self = self;
    this.policy = policy;
    this.horizons = List.copyOf(horizons);
    this.rule = new PacedRule(policy, horizons);
    this.outlook = new OutlookTracker(horizons);
    this.memory = new SegmentMemory(policy.freeze().toMillis());
    this.history = new ShedHistory(policy.churn().window(), lessons);
    this.lessons = lessons;
  }

  /** Takes the latest reports, and forgets what has expired. */
  void observe(List<NodeStatus> statuses, long nowNanos, long nowMillis) {
    ages.observe(statuses, nowNanos);
    background.observe(statuses, nowNanos);
    memory.tick(nowMillis);
    history.tick(nowMillis);
  }

  /** The horizon within which a forecast must be for copies of this size to start. */
  int lead(double bytes, BalancerInput around) {
    double measured =
        PaceReport.fillRate(around.statuses().stream().map(NodeStatus::report).toList());
    double slower = Math.max(1, rule.policy().bandwidthBytesPerSecond() / measured);
    return Math.max(1, rule.overload().momentOf(LEAD_MARGIN * slower * bytes));
  }

  /** The estimated load that the target of a move gains. */
  Outlook loadOf(Move<NodeId> move) {
    return isOwn(move)
        ? loadOf(move.segment(), move instanceof PassRole)
        : outlook.of(move.segment(), /* asBackup= */ true);
  }

  Outlook loadOf(int segment, boolean roleOnly) {
    Outlook here = outlook.of(segment, /* asBackup= */ false);
    return roleOnly ? here.minus(outlook.of(segment, /* asBackup= */ true)) : here;
  }

  /** Whether a move takes load off this node rather than off another member. */
  boolean isOwn(Move<NodeId> move) {
    return !(move instanceof MoveCopy<NodeId> copy) || copy.from().equals(self);
  }

  /** The highest share of a node's capacity that a load takes, among the balanced rates. */
  double utilisation(Resources load, Resources capacity) {
    return LoadView.vector(load, 0).rateUtilisation(balanced(capacity));
  }

  /** A capacity without the rates that {@code balance-on} excludes. */
  ResourceVector balanced(Resources capacity) {
    ResourceVector all = LoadView.vector(capacity, 0);
    return all.withRates(rate -> policy.balanceOn().counts(rate) ? all.get(rate) : 0);
  }

  /** Whether a node reports a rate above the threshold, whatever causes it. */
  boolean isOverloaded(LoadReport report) {
    return utilisation(report.used(), report.capacity()) > policy.nodeThreshold();
  }

  /** Whether a node, or one of its loops, is over the threshold or saturated. */
  boolean needsRelief(LoadReport report) {
    return isOverloaded(report)
        || (report.isSaturated() && policy.balanceOn().counts(Resource.CPU))
        || !overloadedLoops(report).isEmpty();
  }

  /** The loops whose requests wait. */
  List<Integer> saturatedLoops(LoadReport report) {
    if (!report.isSaturated() || !policy.balanceOn().counts(Resource.CPU)) {
      return List.of();
    }
    List<LoopLoad> loops = report.loops();
    return IntStream.range(0, loops.size())
        .filter(loop -> loops.get(loop).latest().saturated() && loops.get(loop).latest().work() > 0)
        .boxed()
        .toList();
  }

  /** The loops over the threshold, busiest first; none if the node's own figure covers them. */
  List<Integer> overloadedLoops(LoadReport report) {
    if (!policy.balanceOn().counts(Resource.CPU) || !ProjectedLoops.hasSeparateLoops(report)) {
      return List.of();
    }
    List<LoopLoad> loops = report.loops();
    return IntStream.range(0, loops.size())
        .filter(loop -> loops.get(loop).busy() > policy.nodeThreshold())
        .boxed()
        .sorted(Comparator.comparingDouble(loop -> -loops.get(loop).busy()))
        .toList();
  }
}
