package io.starling.forecast.shed;

import org.jspecify.annotations.Nullable;

/**
 * Constraints that a {@link View} does not express. A rule applies them during its search, so that
 * it finds the best move among those allowed.
 *
 * @param <N> the name of a node
 */
@FunctionalInterface
public interface MoveFilter<N extends Comparable<N>> {
  /** Why a move must not start, or null if it may. */
  @Nullable Verdict against(Move<N> move);

  /** By how much a move delays each write of its segment; a rule counts that as a cost. */
  default double addedWriteMillis(Move<N> move) {
    return 0;
  }

  /** This filter, with the vetoes of another after its own. */
  default MoveFilter<N> and(MoveFilter<N> other) {
    return new MoveFilter<>() {
      @Override
      public @Nullable Verdict against(Move<N> move) {
        Verdict veto = MoveFilter.this.against(move);
        return veto == null ? other.against(move) : veto;
      }

      @Override
      public double addedWriteMillis(Move<N> move) {
        return MoveFilter.this.addedWriteMillis(move);
      }
    };
  }

  /** Allows every move. */
  static <N extends Comparable<N>> MoveFilter<N> none() {
    return move -> null;
  }
}
