package io.starling.forecast.shed;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What ruled out the best move of the busiest segment, in a search that found no move. */
public record Veto(int segment, Verdict verdict) {
  /** That of the move with the highest gain among those that may start; null if there is none. */
  static <N extends Comparable<N>> @Nullable Veto ofBest(List<Explanation<N>> moves) {
    return moves.stream()
        .max(
            Comparator.<Explanation<N>, Boolean>comparing(
                    each -> each.verdict() != Verdict.RULE_WAITS)
                .thenComparingDouble(Explanation::gain))
        .map(best -> new Veto(best.move().segment(), best.verdict()))
        .orElse(null);
  }
}
