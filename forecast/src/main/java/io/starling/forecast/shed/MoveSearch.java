package io.starling.forecast.shed;

import io.starling.forecast.shed.Decision.Standstill;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The search for the moves of one decision, at any {@link Urgency}. It takes the move with the
 * highest gain less costs that {@link Guards} allow, and repeats that until this node has reached
 * its {@link Goal}. Copies move only if passing roles would gain too little.
 *
 * <p>The same input gives the same answer on every machine, to the bit. Not thread-safe.
 *
 * @param <N> the name of a node
 */
public final class MoveSearch<N extends Comparable<N>> {
  /** The copies of one step may take this long. A longer one is known too late to be wrong. */
  private static final double STEP_SECONDS = 10;

  /** The highest {@link SegmentView#urgency} makes up for this much less gain. */
  private static final double COMPARABLE = 0.2;

  /** A move takes as long as copying this much, whatever its size. */
  private static final double MOVE_BYTES = 1e6;

  /**
   * The roles of a relief must together take this share of the source's load. Fewer would delay its
   * requests by their handovers, and put off the copies that can help.
   */
  private static final double WORTHWHILE = 0.15;

  private final Policy policy;
  private final ToLongFunction<N> hash;
  private final View<N> view;
  private final Goal<N> goal;
  private final Urgency urgency;
  private final TreeMap<Integer, SegmentView<N>> segments = new TreeMap<>();
  private final ClusterUtilisation<N> cluster;
  private final Guards<N> guards;
  private final Pressure<N> pressure;
  private final MoveScore<N> score;
  private final boolean over;
  private final double bar;

  /** A segment with its best target. */
  private record Choice<N extends Comparable<N>>(Shift<N> shift, int target, double rank) {}

  /**
   * @param hash spreads names over all 64-bit numbers; the same on all nodes
   */
  public MoveSearch(
      Policy policy, ToLongFunction<N> hash, View<N> view, MoveFilter<N> filter, Goal<N> goal) {
    this.policy = policy;
    this.hash = hash;
    this.view = view;
    this.goal = goal;
    this.urgency = goal.urgency();
    this.cluster = new ClusterUtilisation<>(view, policy.balanceOn(), goal);
    this.guards = new Guards<>(policy, view, cluster, filter, goal);
    this.pressure = new Pressure<>(policy, view, cluster, guards);
    this.score =
        new MoveScore<>(view, this::segments, cluster, guards, new Pricing<>(policy, view));
    this.over = urgency == Urgency.SHED ? pressure.isOver() : cluster.own() > aim(true);
    this.bar = urgency == Urgency.SHED ? pressure.bar() : 0;
  }

  boolean isBeyondThreshold() {
    return cluster.own() > policy.nodeThreshold();
  }

  /** Whether all nodes would be over the threshold if load were even. */
  boolean isCrowded() {
    return cluster.mean() > policy.nodeThreshold();
  }

  /** Whether this node, or one of its segments, is busier than it should be. */
  boolean isOver() {
    return over || hasLarge();
  }

  /** The moves to start now. */
  public Decision<N> decide() {
    Standstill standstill = pressure.standstill(urgency, isOver(), hasLarge());
    if (standstill != Standstill.NONE) {
      return Decision.none(isOver(), standstill);
    }
    List<Explanation<N>> taken = new Step().take(/* roleOnly= */ true);
    if (taken.isEmpty()) {
      taken = new Step().take(/* roleOnly= */ false);
    }
    boolean early = goal.moment() > 0;
    Decision<N> decision =
        new Decision<>(
            !early,
            early,
            taken.isEmpty() ? Standstill.NOTHING_WORTHWHILE : Standstill.NONE,
            taken.stream().map(Explanation::move).toList(),
            taken);
    return taken.isEmpty() ? decision.with(veto(decision)) : decision;
  }

  private @Nullable Veto veto(Decision<N> decision) {
    return shifts(/* roleOnly= */ false).stream()
        .max(Comparator.comparingDouble(Shift::shareOfOwn))
        .map(busiest -> Veto.ofBest(explain(busiest.number(), decision)))
        .orElse(null);
  }

  /** Every move of a segment, roles first, judged before any move of a decision is taken. */
  public List<Explanation<N>> explain(int segment, Decision<N> decision) {
    List<Explanation<N>> all = new ArrayList<>();
    for (boolean roleOnly : new boolean[] {true, false}) {
      List<Shift<N>> shifts = shifts(roleOnly);
      double least = guards.leastShare(shifts);
      for (Shift<N> shift : shifts) {
        for (int target = 0; shift.number() == segment && target < cluster.size(); target++) {
          if (isPossible(shift, target)) {
            Verdict veto = against(shift, least);
            all.add(score.explanation(shift, target, bar, verdict(shift, target, veto, decision)));
          }
        }
      }
    }
    return all;
  }

  private Verdict verdict(
      Shift<N> shift, int target, @Nullable Verdict ofSegment, Decision<N> decision) {
    Move<N> move = shift.move(view.self(), cluster.node(target).id());
    for (Explanation<N> chosen : decision.explanations()) {
      if (chosen.move().equals(move)) {
        return chosen.verdict();
      }
    }
    Verdict veto = ofSegment == null ? guards.ofMove(shift, target) : ofSegment;
    if (veto != null) {
      return veto;
    }
    double gain = score.gain(shift, target);
    double net = gain - score.costs(shift, target).total();
    if (net <= 0) {
      return gain <= 0 ? Verdict.NO_DROP : Verdict.COST_OUTWEIGHS;
    }
    return switch (decision.standstill()) {
      case NOT_OVER, NOT_YET_CERTAIN, BACKED_OFF -> Verdict.NOT_OVER;
      case MOVES_UNDER_WAY, CHURN_SPENT -> Verdict.OUTSIDE_BUDGET;
      case SELF_DISTRUSTED, SELF_LEAVING -> Verdict.SELF_STANDS_STILL;
      case NONE -> net < bar ? Verdict.BELOW_BAR : Verdict.NOT_CHOSEN;
      case NOTHING_WORTHWHILE ->
          Objects.requireNonNullElse(new Step().againstAdding(shift, target), Verdict.BELOW_BAR);
    };
  }

  private @Nullable Verdict against(Shift<N> shift, double leastShare) {
    Verdict veto = guards.ofSegment(shift, leastShare);
    if (veto != null || isWanted(shift)) {
      return veto;
    }
    return over ? Verdict.RULE_WAITS : Verdict.NOT_OVER;
  }

  private boolean isWanted(Shift<N> shift) {
    double aim = aim(shift.roleOnly());
    return (over && cluster.own() > aim) || (isLarge(shift) && Double.isFinite(aim));
  }

  /** Where all nodes are about as busy, only a clear imbalance is an overload. */
  private double aim(boolean roleOnly) {
    double aim = roleOnly ? goal.aim() : goal.aimOfCopies();
    double tolerated = cluster.mean() * policy.band();
    return switch (urgency) {
      case SATURATION, SURGE -> aim;
      case OVERLOAD ->
          Math.max(
              aim + Math.max(0, cluster.mean() + tolerated - policy.nodeThreshold()),
              cluster.mean() + tolerated / 2);
      case SHED -> Math.max(aim, cluster.mean() + tolerated / 4);
    };
  }

  /** Indexed on first use, since most decisions end before they look at a segment. */
  private SortedMap<Integer, SegmentView<N>> segments() {
    if (segments.isEmpty()) {
      view.segments().forEach(segment -> segments.put(segment.segment(), segment));
    }
    return segments;
  }

  private List<Shift<N>> shifts(boolean roleOnly) {
    return segments().values().stream()
        .filter(segment -> !roleOnly || segment.primary().equals(view.self()))
        .map(segment -> roleOnly ? Shift.ofRole(segment, cluster) : Shift.ofCopy(segment, cluster))
        .toList();
  }

  private boolean hasLarge() {
    return policy.segmentThreshold().isPresent()
        && shifts(/* roleOnly= */ false).stream().anyMatch(this::isLarge);
  }

  /** Whether a segment is over the threshold that an operator has set for segments. */
  private boolean isLarge(Shift<N> shift) {
    return urgency == Urgency.SHED
        && policy.segmentThreshold().isPresent()
        && Shift.ofCopy(shift.segment(), cluster).share() * cluster.mean()
            > policy.segmentThreshold().getAsDouble();
  }

  private boolean isPossible(Shift<N> shift, int target) {
    return target != cluster.self() && shift.isMember(target) == shift.roleOnly();
  }

  /** The roles, or the copies, of one decision. It leaves the utilisations as it found them. */
  private final class Step {
    private final List<Explanation<N>> taken = new ArrayList<>();
    private final TreeMap<N, Integer> perTarget = new TreeMap<>();
    private final ArrayDeque<ClusterUtilisation.Mark> marks = new ArrayDeque<>();
    private double bytes;

    List<Explanation<N>> take(boolean roleOnly) {
      double before = cluster.own();
      takeAll(shifts(roleOnly));
      boolean pays =
          (roleOnly && urgency.isRelief())
              ? cluster.own() <= (1 - WORTHWHILE) * before
              : taken.stream().mapToDouble(Explanation::net).sum() >= bar;
      marks.forEach(cluster::restore);
      taken.replaceAll(each ->
          perTarget.getOrDefault(each.move().to(), 0) > 1
              ? each.with(Verdict.TAKEN_IN_BATCH)
              : each);
      return pays ? taken : List.of();
    }

    /** Each move lowers the others' gains. They are ranked anew when the best has lost half. */
    private void takeAll(List<Shift<N>> shifts) {
      double least = guards.leastShare(shifts);
      ArrayDeque<Choice<N>> ranked =
          rank(shifts.stream().filter(shift -> against(shift, least) == null));
      while (!ranked.isEmpty()) {
        Choice<N> before = ranked.getFirst();
        Choice<N> choice = choose(before.shift());
        if (choice == null || 2 * choice.rank() < before.rank()) {
          ranked = rank(ranked.stream().map(Choice::shift));
        } else {
          add(ranked.removeFirst().shift(), choice.target());
        }
      }
    }

    private ArrayDeque<Choice<N>> rank(Stream<Shift<N>> shifts) {
      List<Choice<N>> choices = new ArrayList<>();
      shifts.forEach(shift -> Optional.ofNullable(choose(shift)).ifPresent(choices::add));
      choices.sort(
          Comparator.<Choice<N>>comparingDouble(choice -> -choice.rank())
              .thenComparingInt(choice -> choice.shift().number()));
      return new ArrayDeque<>(choices);
    }

    private @Nullable Choice<N> choose(Shift<N> shift) {
      if (!isWanted(shift)) {
        return null;
      }
      double[] nets = new double[cluster.size()];
      double best = 0;
      for (int target = 0; target < nets.length; target++) {
        nets[target] = isPossible(shift, target) ? net(shift, target, best) : 0;
        best = Math.max(best, nets[target]);
      }
      int chosen = -1;
      double preference = -1;
      for (int target = 0; target < nets.length; target++) {
        if (best > 0 && nets[target] >= urgency.goodShare * best) {
          long hashed = hash.applyAsLong(cluster.node(target).id());
          double weight =
              Rendezvous.weightAbove(preference, shift.number(), hashed, cluster.weight(target));
          if (weight > preference) {
            preference = weight;
            chosen = target;
          }
        }
      }
      double time = urgency.isRelief() ? 1 + shift.bytes() / MOVE_BYTES : 1;
      double rank = best * (1 + COMPARABLE * shift.segment().urgency()) / time;
      return chosen < 0 ? null : new Choice<>(shift, chosen, rank);
    }

    /** The gain less the costs; 0 if the move is ruled out, or cannot be good beside the best. */
    private double net(Shift<N> shift, int target, double best) {
      double gain = score.gain(shift, target);
      if (gain <= 0
          || gain < urgency.goodShare * best
          || againstAdding(shift, target) != null
          || guards.ofMove(shift, target) != null) {
        return 0;
      }
      double net = gain - score.costs(shift, target).total();
      return net > bar / policy.batchMax() ? net : 0;
    }

    /** Against one more move in this step. A surge has time to correct a single move too many. */
    @Nullable Verdict againstAdding(Shift<N> shift, int target) {
      int times = urgency == Urgency.SURGE && taken.isEmpty() ? 1 : goal.rivals();
      if (cluster.with(target, times, shift.amounts()) > guards.limit(shift, target)) {
        return Verdict.TARGET_OVERFILLED;
      }
      return (shift.roleOnly() && urgency.isRelief()) || isWithinBudget(shift, target)
          ? null
          : Verdict.OUTSIDE_BUDGET;
    }

    /** Urgent roles do not wait for a free slot. */
    private boolean isWithinBudget(Shift<N> shift, int target) {
      int sent = perTarget.getOrDefault(cluster.node(target).id(), 0);
      return (urgency == Urgency.SHED ? sent : taken.size()) < policy.batchMax()
          && (sent > 0
              || perTarget.size() < pressure.slots()
              || (shift.roleOnly() && urgency != Urgency.SHED))
          && policy.transferSeconds(bytes) <= STEP_SECONDS
          && (urgency.isRelief() || pressure.isWithinChurn(taken.size(), bytes + shift.bytes()));
    }

    /** Each rival is assumed to send the target as much. */
    private void add(Shift<N> shift, int target) {
      taken.add(score.explanation(shift, target, bar, Verdict.TAKEN));
      perTarget.merge(cluster.node(target).id(), 1, Integer::sum);
      bytes += shift.bytes();
      marks.push(cluster.mark(target));
      cluster.shift(target, goal.rivals(), shift);
    }
  }
}
