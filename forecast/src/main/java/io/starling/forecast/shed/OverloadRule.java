package io.starling.forecast.shed;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Chooses the moves of a node that is too likely to exceed its threshold, now or at a forecast
 * horizon. The nearest risk goes first. It is a {@link MoveSearch} for {@link Urgency#OVERLOAD},
 * and so a pure and deterministic function.
 *
 * @param <N> the name of a node
 */
public final class OverloadRule<N extends Comparable<N>> {
  /** No utilisation is known more exactly. */
  private static final double DEVIATION_MIN = 0.02;

  /** Room for a larger error would empty erratic nodes, and leave the others without any. */
  private static final double DEVIATION_MAX = 0.05;

  private final Policy policy;
  private final List<Duration> horizons;
  private final MoveFilter<N> filter;

  /**
   * @param horizons of the forecasts, nearest first; empty to react only
   */
  public OverloadRule(Policy policy, List<Duration> horizons) {
    this(policy, horizons, MoveFilter.none());
  }

  private OverloadRule(Policy policy, List<Duration> horizons, MoveFilter<N> filter) {
    this.policy = policy;
    this.horizons = List.copyOf(horizons);
    this.filter = filter;
  }

  /** The same rule, choosing only among the moves that a filter allows. */
  public OverloadRule<N> within(MoveFilter<N> allowed) {
    return new OverloadRule<>(policy, horizons, allowed);
  }

  /** The highest risk of a node now and at each horizon. */
  public List<OverloadRisk> risks(ResourceVector capacity, Outlook load) {
    return IntStream.rangeClosed(0, horizons.size())
        .mapToObj(moment -> risks(capacity, load, moment).getFirst())
        .toList();
  }

  /** The risk of each balanced rate at a moment, highest first. It has at least one. */
  public List<OverloadRisk> risks(ResourceVector capacity, Outlook load, int moment) {
    double threshold = policy.nodeThreshold();
    Duration horizon = moment == 0 ? Duration.ZERO : horizons.get(moment - 1);
    List<OverloadRisk> risks = new ArrayList<>();
    for (Resource rate : Resource.RATES) {
      double amount = capacity.get(rate);
      if (amount > 0 && policy.balanceOn().counts(rate)) {
        double mean = Math.max(0, load.mean(moment, rate.rateIndex()) / amount);
        double variance =
            Math.max(0, load.variance(moment, rate.rateIndex())) / (amount * amount)
                + DEVIATION_MIN * DEVIATION_MIN;
        double probability = Exceedance.probability(mean - threshold, variance);
        risks.add(
            new OverloadRisk(horizon, rate, mean, Math.sqrt(variance), threshold, probability));
      }
    }
    risks.sort(Comparator.comparingDouble(risk -> -risk.probability()));
    return risks.isEmpty()
        ? List.of(new OverloadRisk(horizon, Resource.CPU, 0, 0, threshold, 0))
        : risks;
  }

  /** The moves to start now. Prospects in the view are ignored. */
  public Decision<N> decide(View<N> view, Outlooks<N> outlooks) {
    return deciding(view, outlooks).decide();
  }

  /** Every possible move of a segment, judged before any other move is taken. */
  public List<Explanation<N>> explain(View<N> view, Outlooks<N> outlooks, int segment) {
    MoveSearch<N> search = deciding(view, outlooks);
    return search.explain(segment, search.decide());
  }

  /** The search of the nearest moment that has moves, or else of the nearest that is at risk. */
  private MoveSearch<N> deciding(View<N> view, Outlooks<N> outlooks) {
    View<N> estimate = view.with(outlooks, horizons.size());
    MoveFilter<N> idle =
        filter.and(move -> outlooks.isMoving(move.segment()) ? Verdict.ALREADY_MOVING : null);
    List<MoveSearch<N>> all = new ArrayList<>();
    for (int moment = 0; moment <= horizons.size(); moment++) {
      // A copy waits while it would be more than one horizon too early.
      int earliest = moment - 1;
      OverloadRule<N> rule = within(idle.and(arriving(view, outlooks, at -> at >= earliest)));
      for (OverloadRisk risk : risks(view.own().capacity(), outlooks.ofNode(view.self()), moment)) {
        all.add(rule.search(estimate, outlooks, risk, /* copies= */ true));
      }
    }
    return all.stream()
        .filter(search -> !search.decide().moves().isEmpty())
        .findFirst()
        .or(() -> all.stream().filter(MoveSearch::isOver).findFirst())
        .orElse(all.getFirst());
  }

  /**
   * The search for one risk. Forecasts never hold back the relief of the present, and copies that
   * are on their way count against further ones. A copy for a forecast must arrive by its horizon.
   *
   * @param estimate a view {@linkplain View#with with} the outlooks
   */
  public MoveSearch<N> search(
      View<N> estimate, Outlooks<N> outlooks, OverloadRisk risk, boolean copies) {
    int moment = 1 + horizons.indexOf(risk.horizon());
    Resource rate = risk.resource();
    double deviation = Math.min(risk.deviation(), DEVIATION_MAX);
    double aim = risk.threshold() - deviation * Exceedance.quantile(policy.confidence());
    if (moment > 0) {
      // There is time, so no target is put at risk, even if all nodes at risk choose it.
      long rivals =
          estimate.nodes().stream()
              .filter(node -> node.load().at(rate, moment) > aim * node.capacity().get(rate))
              .count();
      Goal<N> goal = new Goal<>(Urgency.OVERLOAD, rate, moment, aim, aim, _ -> aim, (int) rivals);
      MoveFilter<N> timely = filter.and(arriving(estimate, outlooks, at -> at <= moment));
      return new MoveSearch<>(policy, _ -> 0, estimate, timely, goal.withCopies(copies));
    }
    double leaving = outlooks.inTransit().mean(0, rate.rateIndex());
    double aimOfCopies = aim + (leaving > 0 ? leaving / estimate.own().capacity().get(rate) : 0);
    // A declared capacity can be exceeded, and that excess is shared.
    Goal<N> goal =
        new Goal<>(Urgency.OVERLOAD, rate, 0, aim, aimOfCopies, _ -> Double.POSITIVE_INFINITY, 1);
    return new MoveSearch<>(
        policy, _ -> 0, estimate.ofThePresent(), filter, goal.withCopies(copies));
  }

  /** Allows the copies that would arrive at certain moments. */
  private MoveFilter<N> arriving(View<N> view, Outlooks<N> outlooks, IntPredicate moments) {
    double queuedBytes = outlooks.queuedBytes();
    Set<Integer> untimely =
        view.segments().stream()
            .filter(each -> !moments.test(momentOf(queuedBytes + each.bytes())))
            .map(SegmentView::segment)
            .collect(Collectors.toCollection(TreeSet::new));
    return move ->
        move instanceof Move.MoveCopy && untimely.contains(move.segment())
            ? Verdict.NO_RISK_ON_ARRIVAL
            : null;
  }

  /**
   * Removes from another rule's decision the moves that would overload their target.
   *
   * @param optional whether to keep them only if this node is at risk
   */
  public Decision<N> review(
      View<N> view, Outlooks<N> outlooks, Decision<N> decision, boolean optional) {
    if (decision.moves().isEmpty()) {
      return decision;
    }
    boolean needed =
        !optional
            || risks(view.own().capacity(), outlooks.ofNode(view.self())).stream()
                .anyMatch(risk -> risk.triggers(policy.confidence()));
    View<N> estimate = view.with(outlooks, horizons.size());
    // This goal leaves out every rate, so each is checked at every moment.
    Goal<N> goal = new Goal<>(Urgency.SHED, Resource.PRESENCE, 0, 0, 0, _ -> 0, 1);
    ClusterUtilisation<N> cluster = new ClusterUtilisation<>(estimate, policy.balanceOn(), goal);
    List<Explanation<N>> kept = new ArrayList<>();
    for (Explanation<N> each : decision.explanations()) {
      Shift<N> shift = Shift.of(each.move(), estimate, cluster);
      int target = cluster.indexOf(each.move().to());
      if (needed && !cluster.overloadsOtherwise(target, shift.amounts(), Guards.safe(policy))) {
        cluster.shift(target, 1, shift);
        kept.add(each);
      }
    }
    return decision.keeping(kept);
  }

  /** How long a copy of this size takes. */
  public double transferSeconds(double bytes) {
    return policy.transferSeconds(bytes);
  }

  /**
   * The first moment at which a transfer of this size counts: 0 is now, and the horizons follow.
   */
  public int momentOf(double bytes) {
    double seconds = policy.transferSeconds(bytes);
    int moment = bytes > 0 && !horizons.isEmpty() ? 1 : 0;
    while (moment > 0
        && moment < horizons.size()
        && horizons.get(moment - 1).toMillis() < 1000 * seconds) {
      moment++;
    }
    return moment;
  }
}
