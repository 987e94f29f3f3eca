package io.starling.forecast.shed;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node should shed now.
 *
 * @param over whether the node has reason to shed anything as things are now; who asks again says
 *     since when, see {@link Past#overSinceMillis}
 * @param early whether it is for a load to come: one that brings the node over its threshold, which
 *     it is not now
 * @param standstill why nothing is shed at all
 * @param moves to be begun now; those to one target are one batch: offered, granted, and counted as
 *     one
 * @param explanations of what was taken, or of every candidate if asked for
 * @param veto null unless the rule searched, and ruled out a move without finding another
 * @param <N> the name of a node
 */
public record Decision<N extends Comparable<N>>(
    boolean over,
    boolean early,
    Standstill standstill,
    List<Move<N>> moves,
    List<Explanation<N>> explanations,
    @Nullable Veto veto) {
  /** A decision without a veto. */
  public Decision(
      boolean over,
      boolean early,
      Standstill standstill,
      List<Move<N>> moves,
      List<Explanation<N>> explanations) {
    this(over, early, standstill, moves, explanations, null);
  }

  public Decision {
    moves = List.copyOf(moves);
    explanations = List.copyOf(explanations);
  }

  /** Why a node sheds nothing. */
  public enum Standstill {
    NONE("shedding load"),
    NOT_OVER("load is in balance with the other nodes"),
    NOT_YET_CERTAIN("waiting to see whether the high load persists"),
    SELF_DISTRUSTED("the node's view of the cluster is currently unreliable"),
    SELF_LEAVING(
        "the node is draining, leaving or ailing, so its segments are already being reassigned"),
    MOVES_UNDER_WAY("the concurrent move limit is reached"),
    CHURN_SPENT("the move budget for this window is used up"),
    NOTHING_WORTHWHILE("no move gains more than it costs"),
    /** Not produced; kept for programs that name it. */
    BACKED_OFF("backed off: the load is noisy, and the imbalance has not lasted long enough");

    private final String text;

    Standstill(String text) {
      this.text = text;
    }

    /** In words, for people. */
    public String text() {
      return text;
    }
  }

  /** The same, of a node that has these reasons to shed anything. */
  Decision<N> because(boolean isOver, boolean isEarly) {
    return new Decision<>(isOver, isEarly, standstill, moves, explanations, veto);
  }

  /** The same with only some of its moves. If none is left, the first counts as deferred. */
  public Decision<N> keeping(List<Explanation<N>> kept) {
    boolean lost = kept.isEmpty() && !moves.isEmpty();
    return new Decision<>(
        over,
        early,
        lost ? Standstill.NOTHING_WORTHWHILE : standstill,
        kept.stream().map(Explanation::move).toList(),
        kept,
        lost ? new Veto(moves.getFirst().segment(), Verdict.DEFERRED) : veto);
  }

  Decision<N> with(@Nullable Veto found) {
    return new Decision<>(over, early, standstill, moves, explanations, found);
  }

  static <N extends Comparable<N>> Decision<N> none(boolean over, Standstill standstill) {
    return new Decision<>(over, /* early= */ false, standstill, List.of(), List.of());
  }
}
