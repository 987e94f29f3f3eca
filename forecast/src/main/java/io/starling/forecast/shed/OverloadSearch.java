package io.starling.forecast.shed;

import io.starling.forecast.shed.Decision.Standstill;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleToIntFunction;
import org.jspecify.annotations.Nullable;

/** Searches the candidate moves for one decision of {@link OverloadRule}. */
final class OverloadSearch<N extends Comparable<N>> {
  /** A node with more copies has smaller ones, and needs proportionally less gain from each. */
  private static final double TYPICAL_COPIES = 32;

  /** As a fraction of the policy's minimum gain. */
  private static final double MINIMUM_GAIN = 0.5;

  /** The highest recency cost for each unit of load that moves. */
  private static final double RECENCY_MAX = 0.1;

  /** A rise of the expected overload below this fraction of the minimum gain is harmless. */
  private static final double HARMLESS = 0.25;

  /** A fall by this fraction is worth an optional move. */
  private static final double HELPFUL = 0.1;

  private final Policy policy;
  private final Outlooks<N> outlooks;
  private final int moments;
  private final DoubleToIntFunction momentOf;
  private final TreeMap<Integer, SegmentView<N>> segments = new TreeMap<>();
  private final ClusterUtilisation<N> cluster;
  private final Guards<N> guards;
  private final Pressure<N> pressure;
  private final MoveScore<N> score;
  private final ExpectedOverload<N> overload;
  private final double minimumGain;
  private final double queuedBytes;
  private final List<Explanation<N>> taken = new ArrayList<>();

  /** Decided before the first move of a kind is taken. */
  private final Map<Boolean, Set<Integer>> negligible = new TreeMap<>();

  private double bytes;

  /** The last moment that counts in gains. */
  private int lastMoment;

  /**
   * @param first the moment from which the move counts
   */
  private record Candidate<N extends Comparable<N>>(Shift<N> shift, Outlook load, int first) {}

  private record Choice<N extends Comparable<N>>(Candidate<N> candidate, int target, double net) {}

  OverloadSearch(
      Policy policy,
      View<N> view,
      Outlooks<N> outlooks,
      int moments,
      DoubleToIntFunction momentOf,
      MoveFilter<N> filter) {
    this.policy = policy;
    this.outlooks = outlooks;
    this.queuedBytes = outlooks.queuedBytes();
    this.moments = moments;
    this.lastMoment = moments - 1;
    this.momentOf = momentOf;
    view.segments().forEach(segment -> segments.put(segment.segment(), segment));
    this.cluster = new ClusterUtilisation<>(view, policy.balanceOn());
    this.guards = new Guards<>(policy, view, cluster, filter);
    this.pressure = new Pressure<>(policy, view, cluster, guards);
    this.score =
        new MoveScore<>(view, () -> segments, cluster, guards, new Pricing<>(policy, view));
    this.overload = new ExpectedOverload<>(policy, cluster, outlooks, moments);
    this.minimumGain =
        MINIMUM_GAIN
            * policy.minGain()
            * pressure.caution()
            * Math.min(1, TYPICAL_COPIES / segments.size());
  }

  Decision<N> decide() {
    boolean over = overload.isAtRisk(0, 0);
    Standstill standstill = pressure.standstill(overload.isAtRisk(0, moments), /* certain= */ true);
    // A role passes in a second, so it does not wait for slow copies to free a slot.
    if (standstill != Standstill.NONE && standstill != Standstill.MOVES_UNDER_WAY) {
      return Decision.none(over, standstill);
    }
    takeBest(/* roleOnly= */ true);
    if (taken.isEmpty() && over && moments > 1) {
      // A forecast never keeps a node from relieving its present overload.
      lastMoment = 0;
      takeBest(/* roleOnly= */ true);
      lastMoment = moments - 1;
    }
    if (taken.isEmpty() && standstill == Standstill.NONE) {
      if (moments == 1) {
        // Without horizons a copy counts at once, and so must those already on their way.
        overload.remove(outlooks.inTransit());
      }
      takeBest(/* roleOnly= */ false);
    }
    Decision<N> decision = decision(over, !over);
    return taken.isEmpty() ? decision.with(veto(decision)) : decision;
  }

  private @Nullable Veto veto(Decision<N> decision) {
    return segments.keySet().stream()
        .max(Comparator.comparingDouble(this::shareAtRisk))
        .map(busiest -> Veto.ofBest(explain(busiest, decision)))
        .orElse(null);
  }

  private double shareAtRisk(int segment) {
    return Math.max(
        overload.shareAtRisk(outlooks.ofMove(segment, /* roleOnly= */ true)),
        overload.shareAtRisk(outlooks.ofMove(segment, /* roleOnly= */ false)));
  }

  Decision<N> review(Decision<N> proposed, boolean optional) {
    for (Explanation<N> each : proposed.explanations()) {
      Move<N> move = each.move();
      Candidate<N> candidate =
          candidate(
              Objects.requireNonNull(segments.get(move.segment())), move instanceof Move.PassRole);
      int target = cluster.indexOf(move.to());
      if (gain(candidate, target) > (optional ? HELPFUL : -HARMLESS) * minimumGain) {
        overload.shift(target, candidate.load(), candidate.first());
        taken.add(each);
      }
    }
    Veto veto = new Veto(proposed.moves().getFirst().segment(), Verdict.DEFERRED);
    return decision(proposed.over(), proposed.early()).with(taken.isEmpty() ? veto : null);
  }

  List<Explanation<N>> explain(int number, Decision<N> decision) {
    List<Explanation<N>> all = new ArrayList<>();
    SegmentView<N> segment = segments.get(number);
    for (boolean roleOnly : new boolean[] {true, false}) {
      if (segment != null && (!roleOnly || leads(segment))) {
        Candidate<N> candidate = candidate(segment, roleOnly);
        for (int target = 0; target < cluster.size(); target++) {
          if (isPossible(candidate, target)) {
            all.add(explanation(candidate, target, verdict(candidate, target, decision)));
          }
        }
      }
    }
    return all;
  }

  private Decision<N> decision(boolean over, boolean early) {
    return new Decision<>(
        over,
        early,
        taken.isEmpty() ? Standstill.NOTHING_WORTHWHILE : Standstill.NONE,
        taken.stream().map(Explanation::move).toList(),
        taken);
  }

  /**
   * Ranks the segments once, and scores each again when its turn comes. A batch of copies has one
   * target.
   */
  private void takeBest(boolean roleOnly) {
    List<Choice<N>> ranked = new ArrayList<>();
    for (SegmentView<N> segment : segments.values()) {
      Choice<N> choice =
          (!roleOnly || leads(segment)) && mayRelieve(segment, roleOnly)
              ? best(candidate(segment, roleOnly), 0, cluster.size())
              : null;
      if (choice != null) {
        ranked.add(choice);
      }
    }
    ranked.sort(Comparator.<Choice<N>>comparingDouble(Choice::net).reversed());
    for (Choice<N> next : ranked) {
      int target = ranked.getFirst().target();
      Choice<N> choice =
          roleOnly
              ? best(next.candidate(), 0, cluster.size())
              : best(next.candidate(), target, target + 1);
      if (choice != null) {
        take(choice.candidate(), choice.target());
      }
      if (taken.size() >= policy.batchMax()
          || policy.transferSeconds(bytes) > MoveSearch.BATCH_SECONDS) {
        return;
      }
    }
  }

  /** A cheap test that most segments fail. */
  private boolean mayRelieve(SegmentView<N> segment, boolean roleOnly) {
    return overload.relief(
            outlooks.ofMove(segment.segment(), roleOnly),
            firstMoment(segment, roleOnly),
            lastMoment)
        >= minimumGain;
  }

  private int firstMoment(SegmentView<N> segment, boolean roleOnly) {
    return roleOnly ? 0 : momentOf.applyAsInt(queuedBytes + segment.bytes());
  }

  private @Nullable Choice<N> best(Candidate<N> candidate, int fromTarget, int toTarget) {
    double relief = overload.relief(candidate.load(), candidate.first(), lastMoment);
    if (relief < minimumGain || against(candidate) != null) {
      return null;
    }
    Choice<N> best = null;
    for (int target = fromTarget; target < toTarget; target++) {
      if (isPossible(candidate, target)) {
        double toBeat = best == null ? minimumGain : best.net();
        double gain =
            relief - overload.burden(target, candidate.load(), candidate.first(), lastMoment);
        double net = gain > toBeat ? gain - costs(candidate, target).total() : 0;
        if (net > toBeat && against(candidate, target) == null) {
          best = new Choice<>(candidate, target, net);
        }
      }
    }
    return best;
  }

  private void take(Candidate<N> candidate, int target) {
    taken.add(explanation(candidate, target, Verdict.TAKEN));
    bytes += candidate.shift().bytes();
    cluster.shift(target, candidate.shift().load(), candidate.shift().bytes());
    overload.shift(target, candidate.load(), candidate.first());
  }

  private Candidate<N> candidate(SegmentView<N> segment, boolean roleOnly) {
    return new Candidate<>(
        roleOnly ? Shift.ofRole(segment, cluster) : Shift.ofCopy(segment, cluster),
        outlooks.ofMove(segment.segment(), roleOnly),
        firstMoment(segment, roleOnly));
  }

  private boolean leads(SegmentView<N> segment) {
    return segment.primary().equals(cluster.node(cluster.self()).id());
  }

  private boolean isPossible(Candidate<N> candidate, int target) {
    return target != cluster.self()
        && candidate.shift().isMember(target) == candidate.shift().roleOnly();
  }

  private @Nullable Verdict against(Candidate<N> candidate) {
    if (outlooks.isMoving(candidate.shift().number())) {
      return Verdict.ALREADY_MOVING;
    }
    // A copy for a distant risk waits until its duration requires it to start.
    int last = candidate.shift().roleOnly() ? moments : candidate.first() + 1;
    if (!overload.isAtRisk(candidate.first(), last)) {
      return Verdict.NO_RISK_ON_ARRIVAL;
    }
    if (negligible
        .computeIfAbsent(candidate.shift().roleOnly(), this::findNegligible)
        .contains(candidate.shift().number())) {
      return Verdict.BELOW_BAR;
    }
    return pressure.isWithinChurn(taken.size(), bytes + candidate.shift().bytes())
        ? guards.ofSegment(candidate.shift())
        : Verdict.OUTSIDE_BUDGET;
  }

  private Set<Integer> findNegligible(boolean roleOnly) {
    TreeMap<Integer, Double> shares = new TreeMap<>();
    for (SegmentView<N> segment : segments.values()) {
      if (!roleOnly || leads(segment)) {
        shares.put(
            segment.segment(), overload.shareAtRisk(outlooks.ofMove(segment.segment(), roleOnly)));
      }
    }
    return NegligibleLoads.among(shares, overload.excessShare());
  }

  private @Nullable Verdict against(Candidate<N> candidate, int target) {
    Outlook load = candidate.load();
    if (overload.burden(target, load, 0, 0) - overload.relief(load, 0, 0) > minimumGain) {
      return Verdict.TARGET_OVERFILLED;
    }
    Verdict verdict = guards.ofTarget(target);
    // The gain already accounts for the target's load, at every moment.
    boolean open =
        verdict == null
            || verdict == Verdict.TARGET_TOO_BUSY
            || (verdict == Verdict.TARGET_BUSY && candidate.shift().roleOnly());
    boolean endsOverload =
        !overload.isAtRisk(0, 0) && overload.peak(target, load, 1, 0) <= policy.nodeThreshold();
    return open ? guards.ofPair(candidate.shift(), target, endsOverload) : verdict;
  }

  private double gain(Candidate<N> candidate, int target) {
    return overload.relief(candidate.load(), candidate.first(), lastMoment)
        - overload.burden(target, candidate.load(), candidate.first(), lastMoment);
  }

  /** Earlier moves of a segment must not make it too expensive to end an overload. */
  private Costs costs(Candidate<N> candidate, int target) {
    Costs costs = score.costs(candidate.shift(), target);
    // The shed rule prices load relative to the mean, which is far too much in a cluster that is
    // still idle.
    double scale = Math.min(1, cluster.mean() / policy.nodeThreshold());
    return new Costs(
        scale * costs.room(),
        costs.transfer(),
        costs.disruption(),
        scale * costs.distance(),
        scale * costs.coLocation(),
        scale * Math.min(costs.recency(), RECENCY_MAX * candidate.shift().share()));
  }

  private Verdict verdict(Candidate<N> candidate, int target, Decision<N> decision) {
    Explanation<N> scored = explanation(candidate, target, Verdict.TAKEN);
    if (decision.moves().contains(scored.move())) {
      return Verdict.TAKEN;
    }
    Verdict veto = against(candidate);
    veto = veto == null ? against(candidate, target) : veto;
    if (veto != null) {
      return veto;
    }
    if (scored.net() <= 0) {
      return scored.gain() <= 0 ? Verdict.NO_DROP : Verdict.COST_OUTWEIGHS;
    }
    if (scored.net() <= minimumGain) {
      return Verdict.BELOW_BAR;
    }
    return candidate.shift().roleOnly() || pressure.slots() > 0
        ? Verdict.NOT_CHOSEN
        : Verdict.OUTSIDE_BUDGET;
  }

  private Explanation<N> explanation(Candidate<N> candidate, int target, Verdict verdict) {
    int self = cluster.self();
    Outlook load = candidate.load();
    int first = candidate.first();
    return new Explanation<>(
        candidate.shift().move(cluster.node(self).id(), cluster.node(target).id()),
        overload.peak(self, load, 0, first),
        overload.peak(self, load, -1, first),
        overload.peak(target, load, 0, first),
        overload.peak(target, load, 1, first),
        gain(candidate, target),
        costs(candidate, target),
        minimumGain,
        verdict);
  }
}
