package io.starling.node.load;

import org.jspecify.annotations.Nullable;

/**
 * What a segment will be asked at some moment ahead.
 *
 * @param demand of all copies together, without appends; null if all that can be said is that it
 *     stays as it is
 * @param margin by how much it may be more, as a share of it; hardly ever it is
 * @param added by events, on top of that
 */
public record ExpectedDemand(@Nullable Demand demand, double margin, RequestRate added) {
  /** There is no better guess than the present. */
  public static final ExpectedDemand STAYS = new ExpectedDemand(null, 0);

  /** A demand to which no event adds. */
  public ExpectedDemand(@Nullable Demand demand, double margin) {
    this(demand, margin, RequestRate.NONE);
  }
}
