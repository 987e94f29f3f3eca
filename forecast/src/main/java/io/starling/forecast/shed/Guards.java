package io.starling.forecast.shed;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a move must not do, whatever it gains. Null means that nothing is against it. */
final class Guards<N extends Comparable<N>> {
  /** Of processor or network: beyond it, shipping what is hot would take what its clients need. */
  private static final double SATURATED = 0.95;

  /** Of the mean utilisation: a segment with less load than that cannot be anybody's trouble. */
  private static final double HOT_KEY_LOAD_MIN = 0.05;

  private final Policy policy;
  private final View<N> view;
  private final ClusterUtilisation<N> standing;

  private final MoveFilter<N> filter;
  private final boolean saturated;
  private final double tooBusy;
  private final boolean[] taken;

  Guards(Policy policy, View<N> view, ClusterUtilisation<N> standing, MoveFilter<N> filter) {
    this.filter = filter;
    this.policy = policy;
    this.view = view;
    this.standing = standing;
    this.saturated = standing.isSaturated(SATURATED);
    this.taken = new boolean[standing.size()];
    this.tooBusy = Math.min(standing.own(), standing.mean() * (1 + policy.band()));
  }

  /** This decision sends something to a target: nothing else goes there. */
  void take(int target) {
    taken[target] = true;
  }

  /** Against a target, whatever goes there. */
  @Nullable Verdict ofTarget(int target) {
    NodeView<N> node = standing.node(target);
    if (!node.accepts()) {
      return Verdict.TARGET_REFUSES;
    }
    if (node.distrusted()) {
      return Verdict.TARGET_DISTRUSTED;
    }
    if (node.movesIn() > 0 || taken[target]) {
      return Verdict.TARGET_BUSY;
    }
    return standing.utilisation(target) >= tooBusy ? Verdict.TARGET_TOO_BUSY : null;
  }

  /** Against moving a segment, wherever it goes. */
  @Nullable Verdict ofSegment(Shift<N> shift) {
    SegmentView<N> segment = shift.segment();
    if (segment.pastMoves().isWithin(view.nowMillis(), policy.freeze().toMillis())) {
      return Verdict.SEGMENT_FROZEN;
    }
    if (shift.members().length < segment.members().size()) {
      return Verdict.MEMBER_MISSING;
    }
    return !shift.roleOnly() && saturated && isHot(shift.load()) ? Verdict.HOT_ON_SATURATED : null;
  }

  /**
   * How busy a target may be afterwards: no busier than makes a node shed. Only what is so large
   * that nobody could bear it may go where the excess is at least halved.
   */
  double bearable(boolean tooLargeForAll) {
    double wanted = standing.mean() * (1 + policy.band());
    return tooLargeForAll ? Math.max(wanted, (standing.own() + standing.mean()) / 2) : wanted;
  }

  /** Against moving a segment to a target. */
  @Nullable Verdict ofPair(Shift<N> shift, int target) {
    return ofPair(shift, target, /* endsOverload= */ false);
  }

  /**
   * @param endsOverload whether the move avoids a forecast overload and causes none at the target
   */
  @Nullable Verdict ofPair(Shift<N> shift, int target, boolean endsOverload) {
    SegmentView<N> segment = shift.segment();
    N name = standing.node(target).id();
    if (!segment.refusedBy().isEmpty() && segment.refusedBy().contains(name)) {
      return Verdict.TARGET_DECLINED;
    }
    if (shift.roleOnly()) {
      if (!segment.inSync().contains(name)) {
        return Verdict.NOT_IN_SYNC;
      }
    } else if (!standing.hasSpace(target, shift.load(), segment.bytes())) {
      return Verdict.TARGET_FULL;
    } else if (costsZone(shift, target)) {
      return Verdict.ZONE_TAKEN;
    }
    if (!endsOverload && isOneKey(shift, target)) {
      return Verdict.ONE_HOT_KEY;
    }
    return segment.urgency() >= SegmentView.URGENT && !isRelief(target, endsOverload)
        ? Verdict.TARGET_NO_RELIEF
        : filter.against(shift.move(view.self(), name));
  }

  double addedWriteMillis(Shift<N> shift, int target) {
    return filter.addedWriteMillis(shift.move(view.self(), standing.node(target).id()));
  }

  /** Whether a segment in trouble is better off there. */
  private boolean isRelief(int target, boolean endsOverload) {
    double addedMillis = standing.node(target).roundTripMillis();
    return (endsOverload || standing.utilisation(target) <= standing.mean())
        && addedMillis <= policy.addedLatencyMax().toNanos() / 1e6;
  }

  /** Of a saturated node's segments, those with more than their part of what is short. */
  private boolean isHot(ResourceVector load) {
    ResourceVector all = standing.node(standing.self()).load();
    int count = view.segments().size();
    return load.cpu() * count > all.cpu() || load.network() * count > all.network();
  }

  private boolean costsZone(Shift<N> shift, int target) {
    List<String> others = new ArrayList<>(shift.members().length);
    for (int member : shift.members()) {
      if (member != standing.self()) {
        others.add(standing.node(member).zone());
      }
    }
    return ZoneRule.costsZone(
        others, standing.node(standing.self()).zone(), standing.node(target).zone());
  }

  /** A hot key makes any node as busy; unless that node is so large that the trouble ends there. */
  private boolean isOneKey(Shift<N> shift, int target) {
    return shift.movesRole()
        && shift.segment().hottestKeyShare() > policy.hotKeyShare()
        && shift.share() > HOT_KEY_LOAD_MIN
        && standing.with(target, shift.amounts()) > standing.mean() * (1 + policy.band());
  }
}
