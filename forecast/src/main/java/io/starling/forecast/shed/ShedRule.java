package io.starling.forecast.shed;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/**
 * Which of its segments a node should hand over now, and to whom: a pure function of what it knows.
 * The same input gives the same answer on every machine, to the bit: no unordered collection, no
 * function of the mathematics library whose last bit is left to the machine, sums in the order of
 * names.
 *
 * <p>It lowers a convex {@link Potential} of the nodes' utilisation, and takes a move only if the
 * drop outweighs the {@link Costs} by a bar, which sinks while the node stays over its threshold.
 * Gain, costs and bar are shares of what the deciding node has to lose at mean utilisation. Passing
 * primary roles comes first; copies move only when that gains too little. Of the good targets of a
 * segment the choice is by rendezvous hash, so that many nodes with the same idea do not all go to
 * the emptiest one.
 *
 * <p>Law: with constant load, each taken move lowers the potential by at least a fixed amount, so
 * repeated application comes to rest.
 *
 * @param <N> the name of a node
 */
public final class ShedRule<N extends Comparable<N>> {
  private final Policy policy;
  private final ToLongFunction<N> hash;
  private final MoveFilter<N> filter;

  /**
   * @param hash spreads names over all 64-bit numbers; the same on all nodes
   */
  public ShedRule(Policy policy, ToLongFunction<N> hash) {
    this(policy, hash, MoveFilter.none());
  }

  private ShedRule(Policy policy, ToLongFunction<N> hash, MoveFilter<N> filter) {
    this.policy = policy;
    this.hash = hash;
    this.filter = filter;
  }

  /** The same rule, choosing only among the moves that a filter allows. */
  public ShedRule<N> within(MoveFilter<N> allowed) {
    return new ShedRule<>(policy, hash, allowed);
  }

  /** What was decided, and by which view of things. */
  private record Judgement<N extends Comparable<N>>(View<N> view, Decision<N> decision) {}

  /**
   * What to shed now; explains what it takes.
   *
   * <p>A node has reason to shed if it is too busy now, or would come over its threshold. What goes
   * where is then judged by all moments at once, so that nothing is moved now that would have to go
   * back later. If nothing is good for all of them, and the node is over its threshold now, the
   * present alone decides: forecasts never keep a node from helping itself. So it does at once if
   * the mean of all nodes is over the threshold too: there is no room to keep for later, and nodes
   * that went by the one and by the other in turn would undo each other's moves.
   */
  public Decision<N> decide(View<N> view) {
    return judge(view).decision();
  }

  /**
   * The moves that take an overloaded node to an even share in one step. Gains, costs and guards
   * are those of {@link #decide}, but nothing waits, and neither a bar nor the move budget applies.
   * A segment with most of the node's load stays, and so do negligible ones.
   *
   * @param bearable the utilisation up to which each target may be filled, and at which this node
   *     moves no further copy
   * @param copies whether copies may move if passing primary roles would help little
   */
  public Decision<N> relieve(View<N> view, ToDoubleFunction<N> bearable, boolean copies) {
    Goal<N> goal =
        new Goal<>(
            Urgency.SATURATION, null, 0, 0, bearable.applyAsDouble(view.self()), bearable, 1);
    return new MoveSearch<>(policy, hash, view.ofThePresent(), filter, goal.withCopies(copies))
        .decide();
  }

  private MoveSearch<N> search(View<N> view) {
    return new MoveSearch<>(policy, hash, view, filter, Goal.balance(Goal.ALL_MOMENTS));
  }

  private Judgement<N> judge(View<N> view) {
    View<N> present = view.ofThePresent();
    MoveSearch<N> now = search(present);
    if (!view.looksAhead() || (now.isBeyondThreshold() && now.isCrowded())) {
      return new Judgement<>(present, now.decide());
    }
    View<N> whole = now.isOver() ? view : view.withoutWaiting(policy);
    MoveSearch<N> all = search(whole);
    if (now.isOver() || all.isBeyondThreshold()) {
      boolean early = all.isBeyondThreshold() && !now.isBeyondThreshold();
      Decision<N> decision = all.decide().because(now.isOver(), early);
      if (!decision.moves().isEmpty() || !now.isBeyondThreshold()) {
        return new Judgement<>(whole, decision);
      }
    }
    return new Judgement<>(present, now.decide());
  }

  /**
   * Every way to be rid of a segment that this node holds, roles first, in the order of names: how
   * it is judged now, before any other move is taken.
   */
  public List<Explanation<N>> explain(View<N> view, int segment) {
    Judgement<N> judgement = judge(view);
    return search(judgement.view()).explain(segment, judgement.decision());
  }
}
