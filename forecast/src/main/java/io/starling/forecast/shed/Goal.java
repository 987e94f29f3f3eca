package io.starling.forecast.shed;

import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * What one {@link MoveSearch} is to achieve. Amounts are utilisations.
 *
 * @param resource the one to relieve; null for each node's most used one
 * @param moment 0 for the present, a forecast horizon from 1, or {@link #ALL_MOMENTS}
 * @param aim at which this node passes no further role
 * @param aimOfCopies the same for copies; infinite if none may move
 * @param limit up to which each target may be filled
 * @param rivals the nodes that may be filling the same targets, with this one
 * @param <N> the name of a node
 */
public record Goal<N>(
    Urgency urgency,
    @Nullable Resource resource,
    int moment,
    double aim,
    double aimOfCopies,
    ToDoubleFunction<N> limit,
    int rivals) {
  /** Each node counts as at its busiest moment. */
  static final int ALL_MOMENTS = -1;

  /** More rivals do not shrink each one's part of a target further. */
  private static final int RIVALS_MAX = 4;

  public Goal {
    rivals = Math.clamp(rivals, 1, RIVALS_MAX);
  }

  /** To even out the most used resources at a moment. */
  public static <N> Goal<N> balance(int moment) {
    return new Goal<>(Urgency.SHED, null, moment, 0, 0, _ -> Double.POSITIVE_INFINITY, 1);
  }

  /** The same goal, by passing roles alone unless {@code allowed}. */
  public Goal<N> withCopies(boolean allowed) {
    return allowed
        ? this
        : new Goal<>(urgency, resource, moment, aim, Double.POSITIVE_INFINITY, limit, rivals);
  }
}
