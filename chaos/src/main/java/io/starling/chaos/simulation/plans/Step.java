package io.starling.chaos.simulation.plans;

import io.starling.forecast.shed.Placement;

/**
 * One move of a plan, followed from where its segment is then.
 *
 * @param number in the plan, from 1 on
 * @param copy whether a copy moves; otherwise the primary role alone
 * @param bytes that are shipped
 * @param after where the segment is when it is done
 */
record Step(
    int number,
    int segment,
    boolean copy,
    String from,
    String to,
    long bytes,
    Placement<String> after) {
  /** Whether the one that it goes to is the primary then. */
  boolean withRole() {
    return after.primary().equals(to);
  }
}
