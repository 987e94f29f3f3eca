package io.starling.forecast.shed;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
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

  /** The risk of a node now and at each horizon. */
  public List<OverloadRisk> risks(ResourceVector capacity, Outlook load) {
    double threshold = policy.nodeThreshold();
    List<OverloadRisk> risks = new ArrayList<>();
    for (int moment = 0; moment <= horizons.size(); moment++) {
      Duration horizon = moment == 0 ? Duration.ZERO : horizons.get(moment - 1);
      OverloadRisk highest = new OverloadRisk(horizon, Resource.CPU, 0, 0, threshold, 0);
      for (Resource rate : Resource.RATES) {
        double amount = capacity.get(rate);
        if (amount > 0 && policy.balanceOn().counts(rate)) {
          double mean = Math.max(0, load.mean(moment, rate.rateIndex()) / amount);
          double variance =
              Math.max(0, load.variance(moment, rate.rateIndex())) / (amount * amount)
                  + DEVIATION_MIN * DEVIATION_MIN;
          double probability = Exceedance.probability(mean - threshold, variance);
          if (probability > highest.probability()) {
            highest =
                new OverloadRisk(horizon, rate, mean, Math.sqrt(variance), threshold, probability);
          }
        }
      }
      risks.add(highest);
    }
    return risks;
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
    List<MoveSearch<N>> all =
        IntStream.rangeClosed(0, horizons.size())
            .mapToObj(moment -> within(idle).search(estimate, outlooks, moment, /* copies= */ true))
            .toList();
    return all.stream()
        .filter(search -> !search.decide().moves().isEmpty())
        .findFirst()
        .or(() -> all.stream().filter(MoveSearch::isOver).findFirst())
        .orElse(all.getFirst());
  }

  /**
   * The search for the risk at one moment. Forecasts never hold back the relief of the present, and
   * copies that are on their way count against further ones.
   *
   * @param estimate a view {@linkplain View#with with} the outlooks
   */
  public MoveSearch<N> search(View<N> estimate, Outlooks<N> outlooks, int moment, boolean copies) {
    ResourceVector capacity = estimate.own().capacity();
    OverloadRisk risk = risks(capacity, outlooks.ofNode(estimate.self())).get(moment);
    Resource rate = risk.resource();
    double deviation = Math.min(risk.deviation(), DEVIATION_MAX);
    double aim = risk.threshold() - deviation * Exceedance.quantile(policy.confidence());
    double leaving = moment == 0 ? outlooks.inTransit().mean(0, rate.rateIndex()) : 0;
    double aimOfCopies = aim + (leaving > 0 ? leaving / capacity.get(rate) : 0);
    return new MoveSearch<>(
        policy,
        _ -> 0,
        moment == 0 ? estimate.ofThePresent() : estimate,
        moment == 0 ? filter : filter.and(timely(estimate, outlooks.queuedBytes(), moment)),
        new Goal<N>(Urgency.OVERLOAD, rate, moment, aim, aimOfCopies, _ -> 1, 1)
            .withCopies(copies));
  }

  /** A copy must arrive by the horizon, and waits while that is more than one horizon too early. */
  private MoveFilter<N> timely(View<N> view, double queuedBytes, int moment) {
    TreeMap<Integer, Integer> arrivals = new TreeMap<>();
    view.segments()
        .forEach(each -> arrivals.put(each.segment(), momentOf(queuedBytes + each.bytes())));
    return move -> {
      int spare = moment - arrivals.getOrDefault(move.segment(), 0);
      return move instanceof Move.MoveCopy && (spare < 0 || spare > 1)
          ? Verdict.NO_RISK_ON_ARRIVAL
          : null;
    };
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
    ClusterUtilisation<N> cluster =
        new ClusterUtilisation<>(estimate, policy.balanceOn(), Goal.balance(0));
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
