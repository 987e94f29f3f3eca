package io.starling.forecast.shed;

import java.util.List;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Computes the gain and cost of a move at the current cluster utilisation. */
final class MoveScore<N extends Comparable<N>> {
  private final N self;
  private final Supplier<SortedMap<Integer, SegmentView<N>>> held;
  private final ClusterUtilisation<N> utilisation;
  private final Guards<N> guards;
  private final Pricing<N> pricing;
  private final double unit;

  /**
   * @param held what this node holds, by number
   */
  MoveScore(
      View<N> view,
      Supplier<SortedMap<Integer, SegmentView<N>>> held,
      ClusterUtilisation<N> utilisation,
      Guards<N> guards,
      Pricing<N> pricing) {
    this.self = view.self();
    this.held = held;
    this.utilisation = utilisation;
    this.guards = guards;
    this.pricing = pricing;
    this.unit = utilisation.weight(utilisation.self()) * Potential.stake(utilisation.mean());
  }

  /** By how much the potential drops, as a share of what this node has to lose. */
  double gain(Shift<N> shift, int target) {
    return unit > 0 ? utilisation.drop(target, shift.amounts()) / unit : 0;
  }

  Costs costs(Shift<N> shift, int target) {
    NodeView<N> node = utilisation.node(target);
    double lost = coLocationLost(shift, node.id());
    double added = shift.movesRole() ? guards.addedWriteMillis(shift, target) : 0;
    return shift.roleOnly()
        ? pricing.ofRole(shift.segment(), shift.share(), lost, added)
        : pricing.ofCopy(
            shift.segment(), node, shift.share(), utilisation.reserveFree(target), lost, added);
  }

  Explanation<N> explanation(Shift<N> shift, int target, double bar, Verdict verdict) {
    return new Explanation<>(
        shift.move(self, utilisation.node(target).id()),
        utilisation.own(),
        utilisation.ownWithout(shift.amounts()),
        utilisation.utilisation(target),
        utilisation.with(target, 1, shift.amounts()),
        gain(shift, target),
        costs(shift, target),
        bar,
        verdict);
  }

  /** Of the segments accessed with it, the share that it would part from. */
  private double coLocationLost(Shift<N> shift, N target) {
    List<Integer> together = shift.segment().coAccessed();
    if (!shift.movesRole() || together.isEmpty()) {
      return 0;
    }
    int lost = 0;
    for (Integer other : together) {
      SegmentView<N> known = held.get().get(other);
      if (known != null && known.primary().equals(self)) {
        lost++;
      } else if (known != null && known.primary().equals(target)) {
        lost--;
      }
    }
    return Math.max(0, lost) / (double) together.size();
  }
}
