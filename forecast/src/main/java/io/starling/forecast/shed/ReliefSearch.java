package io.starling.forecast.shed;

import io.starling.forecast.shed.Decision.Standstill;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Searches the moves for one decision of {@link ShedRule#relieve}. */
final class ReliefSearch<N extends Comparable<N>> {
  /** A node that is less than this share of the source's load below it is even with it. */
  private static final double EVEN = 0.07;

  /**
   * Roles must together take this share of the source's load. Fewer would delay its requests by
   * their handovers, and put off the copies that can help.
   */
  private static final double WORTHWHILE = 0.15;

  /**
   * Of the source's load, or a third of the busiest copy's if that is less. Copying a smaller one
   * would add more than it removes.
   */
  private static final double COPY_MIN = 0.05;

  /** Whatever the busiest copy has. Load that is even over all segments has none that large. */
  private static final double COPY_LEAST = 0.02;

  /** A segment with a larger share of the source's load would only take the overload along. */
  private static final double DOMINANT = 0.5;

  /** Targets that gain this share of the best one's gain are as good. */
  private static final double AS_GOOD = 0.9;

  /** A move takes as long as copying this much, whatever its size. */
  private static final double MOVE_BYTES = 1e6;

  private final Policy policy;
  private final ToLongFunction<N> hash;
  private final ToDoubleFunction<N> bearable;
  private final TreeMap<Integer, SegmentView<N>> segments = new TreeMap<>();
  private final ClusterUtilisation<N> cluster;
  private final Guards<N> guards;
  private final Pressure<N> pressure;
  private final MoveScore<N> score;
  private final double before;
  private final List<Explanation<N>> taken = new ArrayList<>();
  private final TreeSet<Integer> copyTargets = new TreeSet<>();
  private double bytes;

  /** The first of this search, which begins with the best candidate. */
  private @Nullable Veto firstVeto;

  private @Nullable Veto dominant;

  ReliefSearch(
      Policy policy,
      ToLongFunction<N> hash,
      View<N> view,
      MoveFilter<N> filter,
      ToDoubleFunction<N> bearable) {
    this.policy = policy;
    this.hash = hash;
    this.bearable = bearable;
    view.segments().forEach(segment -> segments.put(segment.segment(), segment));
    this.cluster = new ClusterUtilisation<>(view, policy.balanceOn());
    this.guards = new Guards<>(policy, view, cluster, filter);
    this.pressure = new Pressure<>(policy, view, cluster, guards);
    this.score =
        new MoveScore<>(view, () -> segments, cluster, guards, new Pricing<>(policy, view));
    this.before = cluster.own();
  }

  /** Passes roles, or else moves copies. Call it once. */
  Decision<N> decide(boolean roleOnly) {
    if (!cluster.node(cluster.self()).accepts()) {
      return Decision.none(true, Standstill.SELF_LEAVING);
    }
    for (Shift<N> shift : candidates(roleOnly)) {
      if (roleOnly || wantsAnotherCopy()) {
        tryToMove(shift);
      }
    }
    if (roleOnly && cluster.own() > (1 - WORTHWHILE) * before) {
      taken.forEach(each -> veto(each.move().segment(), Verdict.BELOW_BAR));
      taken.clear();
    }
    Veto veto = firstVeto == null ? dominant : firstVeto;
    return new Decision<>(
        /* over= */ true,
        /* early= */ false,
        taken.isEmpty() ? Standstill.NOTHING_WORTHWHILE : Standstill.NONE,
        taken.stream().map(Explanation::move).toList(),
        taken,
        taken.isEmpty() ? veto : null);
  }

  private void veto(int segment, Verdict verdict) {
    firstVeto = firstVeto == null ? new Veto(segment, verdict) : firstVeto;
  }

  private boolean wantsAnotherCopy() {
    return cluster.own() > bearable.applyAsDouble(cluster.node(cluster.self()).id())
        && taken.size() < policy.batchMax()
        && policy.transferSeconds(bytes) <= MoveSearch.BATCH_SECONDS;
  }

  /** The most load for each byte first, so that few and short moves suffice. */
  private List<Shift<N>> candidates(boolean roleOnly) {
    N self = cluster.node(cluster.self()).id();
    List<Shift<N>> all =
        segments.values().stream()
            .filter(segment -> !roleOnly || segment.primary().equals(self))
            .map(segment ->
                roleOnly ? Shift.ofRole(segment, cluster) : Shift.ofCopy(segment, cluster))
            .sorted(Comparator.<Shift<N>>comparingDouble(Shift::shareOfOwn).reversed())
            .toList();
    TreeMap<Integer, Double> shares = new TreeMap<>();
    all.forEach(each -> shares.put(each.number(), each.shareOfOwn()));
    Set<Integer> negligible = NegligibleLoads.among(shares);
    List<Shift<N>> useful =
        all.stream()
            .filter(each -> !negligible.contains(each.number()) && each.shareOfOwn() <= DOMINANT)
            .toList();
    if (!all.isEmpty() && all.getFirst().shareOfOwn() > DOMINANT) {
      dominant = new Veto(all.getFirst().number(), Verdict.DOMINANT);
    }
    double least =
        roleOnly || useful.isEmpty()
            ? 0
            : Math.clamp(useful.getFirst().shareOfOwn() / 3, COPY_LEAST, COPY_MIN);
    return useful.stream()
        .filter(each -> each.shareOfOwn() >= least)
        .sorted(Comparator.<Shift<N>>comparingDouble(ReliefSearch::reliefPerByte).reversed())
        .toList();
  }

  private static double reliefPerByte(Shift<?> shift) {
    return shift.shareOfOwn() / (shift.bytes() + MOVE_BYTES);
  }

  private void tryToMove(Shift<N> shift) {
    // Where only copying helps, the hot segments must go, although the node is saturated.
    Verdict veto = guards.ofSegment(shift);
    if (veto != null && veto != Verdict.HOT_ON_SATURATED) {
      veto(shift.number(), veto);
      return;
    }
    Integer target = target(shift);
    if (target != null) {
      taken.add(score.explanation(shift, target, 0, Verdict.TAKEN));
      cluster.shift(target, shift.load(), shift.bytes());
      bytes += shift.bytes();
      if (!shift.roleOnly()) {
        copyTargets.add(target);
      }
    }
  }

  /** One of the best, by rendezvous hash: other nodes may be deciding from the same reports. */
  private @Nullable Integer target(Shift<N> shift) {
    double[] nets = new double[cluster.size()];
    double best = 0;
    Verdict ofIdlest = null;
    double idlest = Double.POSITIVE_INFINITY;
    for (int target = 0; target < nets.length; target++) {
      if (target != cluster.self() && shift.isMember(target) == shift.roleOnly()) {
        Verdict veto = against(shift, target);
        nets[target] =
            veto == null ? score.gain(shift, target) - score.costs(shift, target).total() : 0;
        best = Math.max(best, nets[target]);
        if (cluster.utilisation(target) < idlest) {
          idlest = cluster.utilisation(target);
          ofIdlest = veto == null ? Verdict.COST_OUTWEIGHS : veto;
        }
      }
    }
    if (best <= 0 && ofIdlest != null) {
      veto(shift.number(), ofIdlest);
    }
    List<N> good = new ArrayList<>();
    for (int target = 0; target < nets.length; target++) {
      if (best > 0 && nets[target] >= AS_GOOD * best) {
        good.add(cluster.node(target).id());
      }
    }
    return good.isEmpty()
        ? null
        : cluster.indexOf(Rendezvous.ranked(shift.number(), good, hash).getFirst());
  }

  private @Nullable Verdict against(Shift<N> shift, int target) {
    if (cluster.own() - cluster.utilisation(target) < EVEN * before) {
      return Verdict.TARGET_TOO_BUSY;
    }
    if (cluster.with(target, shift.amounts()) > bearable.applyAsDouble(cluster.node(target).id())) {
      return Verdict.TARGET_OVERFILLED;
    }
    Verdict veto = guards.ofTarget(target);
    if (veto != null
        && veto != Verdict.TARGET_TOO_BUSY
        && (veto != Verdict.TARGET_BUSY || !shift.roleOnly())) {
      return veto;
    }
    return shift.roleOnly() || copyTargets.contains(target) || copyTargets.size() < pressure.slots()
        ? guards.ofPair(shift, target, /* endsOverload= */ true)
        : Verdict.OUTSIDE_BUDGET;
  }
}
