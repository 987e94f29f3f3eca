package io.starling.node.control.balance;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What holds the rule for load back before or without a search. The names are values of a metric's
 * label.
 */
enum Obstacle {
  PAUSED("moves are paused"),
  TOO_FEW_NODES("balancing is suspended: the cluster has fewer nodes than the replication factor"),
  NO_SEGMENTS("it holds no segments"),
  NO_REPORTS("another node has not reported its load yet"),
  QUOTA_CUT("its CPU quota was cut, and the other nodes may not have reported theirs"),
  REPORTS_LAG("the other nodes' reports may not show the last relief or surge yet"),
  LOAD_CHANGED("its load has just changed, and averages and reports do not show that yet"),
  OUTRANKED("more urgent moves were chosen"),
  MOVES_PENDING("its earlier moves are still in progress"),
  SETTLING("averages still hold the load from before a relief"),
  COPIES_NOT_DUE("no primary role would help enough, and copies are not due yet"),
  FORECAST_UNSTEADY("the forecast has just changed, and the other nodes' reports may not show it"),
  OVERLOAD_FIRST("the present overload goes first"),
  RISE_BEGUN("a forecast rise has just begun, and its cost is not known yet"),
  BEING_FILLED("it is being filled, and its CPU load from copying and compiling will pass"),
  FILLING("load balancing waits until an underfilled node is filled, except under overload"),
  BURST("its load has been erratic, so it waits to see whether the overload lasts"),
  PATIENCE("the overload has not lasted long enough"),
  UNMOVABLE(
      "the excess is work that does not move with a segment, such as forwarding, a busy"
          + " connection, copying or garbage collection"),
  NO_TARGET("it does not lead its busiest segment, and every other node has a copy; add nodes"),
  EVEN("the other nodes are nearly as busy; add nodes");

  private final String text;

  Obstacle(String text) {
    this.text = text;
  }

  /** A hold that has no known end. */
  Hold hold() {
    return new Hold(this, Hold.NO_SEGMENT, text, null);
  }

  /** The same, or null unless a condition is met. */
  @Nullable Hold when(boolean holds) {
    return holds ? hold() : null;
  }

  /** A hold for some more nanoseconds; null if none are left. */
  @Nullable Hold lasting(long nanos) {
    return nanos > 0 ? new Hold(this, Hold.NO_SEGMENT, text, Duration.ofNanos(nanos)) : null;
  }
}
