package io.starling.forecast.risk;

import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * Which node, if any, is emptied because it is likely to fail. One function of what all nodes say
 * of themselves, so that nodes that have heard the same agree without talking about it.
 *
 * <ul>
 *   <li>At most one: if several are being evacuated, because news was late, the one with the
 *       highest risk goes on and the others stop.
 *   <li>It begins from a high risk on and ends below a low one. What lies between changes nothing.
 *   <li>It never begins while a node is away: a prediction does not take a second one out.
 *   <li>It never begins if half of the others are at risk as well: the cause is then a common one,
 *       which the targets have too.
 * </ul>
 *
 * <p>Feed it with risks that are {@link SteadyRisk steady}.
 *
 * @param begin risk from which on a node is evacuated
 * @param end risk below which an evacuation ends, and a node counts as sound
 */
public record EvacuationRule(double begin, double end) {
  /** More likely than not to fail; until it is as sound as one in five. */
  public static final EvacuationRule USUAL = new EvacuationRule(0.5, 0.2);

  /** Fewer cannot do without one. */
  private static final int NODES_MIN = 3;

  /**
   * What a node says of itself.
   *
   * @param present whether it is there
   * @param risk of its failure, 0 to 1
   * @param evacuated whether it is being emptied on a prediction
   */
  public record Standing(boolean present, double risk, boolean evacuated) {}

  public EvacuationRule {
    if (!(0 < end && end < begin && begin <= 1)) {
      throw new IllegalArgumentException(
          "evacuation thresholds must satisfy 0 < end < begin <= 1: begin "
              + begin
              + ", end "
              + end);
    }
  }

  /**
   * The risk of a node to act upon. One with which nothing is wrong is sound, whatever nodes like
   * it have come to.
   *
   * @param risk of a node with these signs, as it was learned
   */
  public double risk(double risk, Severities signs) {
    return signs.areSerious() ? risk : Math.min(risk, end / 2);
  }

  /**
   * The node to empty, or to go on emptying.
   *
   * @param nodes all members of the cluster, those that are away included
   */
  public <N extends Comparable<N>> Optional<N> evacuee(SortedMap<N, Standing> nodes) {
    Optional<N> present =
        riskiest(nodes, standing -> standing.evacuated() && standing.risk() >= end);
    if (present.isPresent()) {
      return present;
    }
    return mayBegin(nodes)
        ? riskiest(nodes, standing -> standing.risk() >= begin)
        : Optional.empty();
  }

  private <N extends Comparable<N>> boolean mayBegin(SortedMap<N, Standing> nodes) {
    long atRisk = nodes.values().stream().filter(each -> each.risk() >= end).count();
    return nodes.size() >= NODES_MIN
        && nodes.values().stream().allMatch(Standing::present)
        && 2 * (atRisk - 1) < nodes.size() - 1;
  }

  /** Of those with the highest risk, the first by name. */
  private static <N extends Comparable<N>> Optional<N> riskiest(
      SortedMap<N, Standing> nodes, Predicate<Standing> eligible) {
    N riskiest = null;
    double most = -1;
    for (var entry : nodes.entrySet()) {
      Standing standing = entry.getValue();
      if (standing.present() && eligible.test(standing) && standing.risk() > most) {
        riskiest = entry.getKey();
        most = standing.risk();
      }
    }
    return Optional.ofNullable(riskiest);
  }
}
