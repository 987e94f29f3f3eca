package io.starling.forecast.shed;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The vetoes, in the order in which they are checked. Null means that none applies. */
final class Guards<N extends Comparable<N>> {
  /** Of processor or network: beyond it, shipping what is hot would take what its clients need. */
  private static final double SATURATED = 0.95;

  /** Of the mean utilisation: a segment with less load than that cannot be anybody's trouble. */
  private static final double HOT_KEY_LOAD_MIN = 0.05;

  /** A segment with a larger share of the source's load would only take a saturation along. */
  private static final double DOMINANT = 0.5;

  /**
   * Of the source's load. Copying a smaller segment would add more to a saturation than it ends.
   */
  private static final double COPY_MIN = 0.02;

  /** Below this, a copy needs a third of the busiest one's load. It would delay the next step. */
  private static final double COPY_ENOUGH = 0.05;

  /** Of the source's load. A larger segment may end an overload even if it is a small one. */
  private static final double NEGLIGIBLE_MAX = 0.01;

  private final Policy policy;
  private final View<N> view;
  private final ClusterUtilisation<N> cluster;
  private final MoveFilter<N> filter;
  private final Goal<N> goal;
  private final Urgency urgency;
  private final boolean saturated;

  Guards(
      Policy policy,
      View<N> view,
      ClusterUtilisation<N> cluster,
      MoveFilter<N> filter,
      Goal<N> goal) {
    this.policy = policy;
    this.view = view;
    this.cluster = cluster;
    this.filter = filter;
    this.goal = goal;
    this.urgency = goal.urgency();
    this.saturated = cluster.isSaturated(SATURATED);
  }

  /** The share of this node's load below which one of these segments is not worth a move. */
  double leastShare(List<Shift<N>> all) {
    if (urgency == Urgency.SHED || all.isEmpty()) {
      return 0;
    }
    List<Double> shares = all.stream().map(Shift::shareOfOwn).toList();
    double least = NegligibleLoads.smallestThatCounts(shares);
    if (!urgency.isRelief()) {
      return Math.min(NEGLIGIBLE_MAX, least);
    }
    double busiest = shares.stream().filter(each -> each <= DOMINANT).reduce(0.0, Math::max);
    return all.getFirst().roleOnly()
        ? least
        : Math.max(least, Math.clamp(busiest / 3, COPY_MIN, COPY_ENOUGH));
  }

  /** Against moving a segment, wherever it goes. */
  @Nullable Verdict ofSegment(Shift<N> shift, double leastShare) {
    SegmentView<N> segment = shift.segment();
    boolean copy = !shift.roleOnly();
    if (segment.pastMoves().isWithin(view.nowMillis(), policy.freeze().toMillis())) {
      return Verdict.SEGMENT_FROZEN;
    }
    if (shift.members().length < segment.members().size()) {
      return Verdict.MEMBER_MISSING;
    }
    if (urgency.isRelief() && shift.shareOfOwn() > DOMINANT) {
      return Verdict.DOMINANT;
    }
    if (shift.shareOfOwn() < leastShare) {
      return Verdict.BELOW_BAR;
    }
    if (copy && !urgency.isRelief() && cluster.node(cluster.self()).distrusted()) {
      return Verdict.SELF_STANDS_STILL;
    }
    return copy && urgency == Urgency.SHED && saturated && isHot(shift.load())
        ? Verdict.HOT_ON_SATURATED
        : null;
  }

  /** Against a target, whatever goes there. An urgent role does not wait for other copies. */
  @Nullable Verdict ofTarget(int target, boolean roleOnly) {
    NodeView<N> node = cluster.node(target);
    if (!node.accepts()) {
      return Verdict.TARGET_REFUSES;
    }
    if (node.distrusted()) {
      return Verdict.TARGET_DISTRUSTED;
    }
    if (node.movesIn() > 0 && (!roleOnly || urgency == Urgency.SHED)) {
      return Verdict.TARGET_BUSY;
    }
    double tooBusy = urgency == Urgency.SHED ? Math.min(cluster.own(), even()) : cluster.own();
    return cluster.utilisation(target) >= tooBusy ? Verdict.TARGET_TOO_BUSY : null;
  }

  /** Against a target, and against moving this segment there. */
  @Nullable Verdict ofMove(Shift<N> shift, int target) {
    Verdict veto = ofTarget(target, shift.roleOnly());
    veto = veto == null ? ofPlacement(shift, target) : veto;
    veto = veto == null ? ofLoad(shift, target) : veto;
    return veto == null ? filter.against(move(shift, target)) : veto;
  }

  private @Nullable Verdict ofPlacement(Shift<N> shift, int target) {
    SegmentView<N> segment = shift.segment();
    N name = cluster.node(target).id();
    if (segment.refusedBy().contains(name)) {
      return Verdict.TARGET_DECLINED;
    }
    if (shift.roleOnly()) {
      return segment.inSync().contains(name) ? null : Verdict.NOT_IN_SYNC;
    }
    if (!cluster.hasSpace(target, shift.load(), segment.bytes())) {
      return Verdict.TARGET_FULL;
    }
    return costsZone(shift, target) ? Verdict.ZONE_TAKEN : null;
  }

  private @Nullable Verdict ofLoad(Shift<N> shift, int target) {
    double after = cluster.with(target, 1, shift.amounts());
    boolean endsTrouble =
        urgency.isRelief() || after <= (urgency == Urgency.SHED ? even() : policy.nodeThreshold());
    if (!endsTrouble && isOneKey(shift)) {
      return Verdict.ONE_HOT_KEY;
    }
    if (after > limit(shift, target)) {
      return Verdict.TARGET_OVERFILLED;
    }
    if (shift.segment().urgency() >= SegmentView.URGENT && !isBetterOff(target, endsTrouble)) {
      return Verdict.TARGET_NO_RELIEF;
    }
    return cluster.overloadsOtherwise(target, shift.amounts(), safe(policy))
        ? Verdict.DEFERRED
        : null;
  }

  /** Up to here, any rate of a target may rise at any moment. */
  static double safe(Policy policy) {
    return policy.nodeThreshold() * (1 - policy.band());
  }

  /** How busy a target may be afterwards. For a large segment, it can shed small ones in turn. */
  double limit(Shift<N> shift, int target) {
    double halfway = (cluster.own() + cluster.mean()) / 2;
    boolean large = shift.share() > policy.band();
    return Math.min(
        goal.limit().applyAsDouble(cluster.node(target).id()),
        switch (urgency) {
          case SATURATION, SURGE -> Double.POSITIVE_INFINITY;
          case OVERLOAD -> Math.max(goal.aim(), large ? cluster.own() : halfway);
          case SHED -> large ? Math.max(even(), halfway) : even();
        });
  }

  /** The highest utilisation at which a node counts as even with the others. */
  private double even() {
    return cluster.mean() * (1 + policy.band());
  }

  double addedWriteMillis(Shift<N> shift, int target) {
    return filter.addedWriteMillis(move(shift, target));
  }

  private Move<N> move(Shift<N> shift, int target) {
    return shift.move(view.self(), cluster.node(target).id());
  }

  /** Whether a segment in trouble is better off there. */
  private boolean isBetterOff(int target, boolean endsTrouble) {
    return ((endsTrouble && urgency != Urgency.SHED)
            || cluster.utilisation(target) <= cluster.mean())
        && cluster.node(target).roundTripMillis() <= policy.addedLatencyMax().toNanos() / 1e6;
  }

  /** Of a saturated node's segments, those with more than their part of what is short. */
  private boolean isHot(ResourceVector load) {
    ResourceVector all = cluster.node(cluster.self()).load();
    int count = view.segments().size();
    return load.cpu() * count > all.cpu() || load.network() * count > all.network();
  }

  private boolean costsZone(Shift<N> shift, int target) {
    List<String> others = new ArrayList<>(shift.members().length);
    for (int member : shift.members()) {
      if (member != cluster.self()) {
        others.add(cluster.node(member).zone());
      }
    }
    return ZoneRule.costsZone(
        others, cluster.node(cluster.self()).zone(), cluster.node(target).zone());
  }

  /** A hot key makes any node as busy. */
  private boolean isOneKey(Shift<N> shift) {
    return shift.movesRole()
        && shift.segment().hottestKeyShare() > policy.hotKeyShare()
        && shift.share() > HOT_KEY_LOAD_MIN;
  }
}
