package io.starling.node.control.migration;

import java.util.Collection;

/** The highest priority among a node's inbound or outbound migrations. */
public enum MigrationPriority {
  /** There are none. */
  NONE,
  /** All of them only even out what nodes hold: nothing is missing, and nobody waits for them. */
  LOW,
  /** At least one is missing, takes load off a node, or was ordered. */
  HIGH;

  static MigrationPriority of(Collection<MoveKind> underWay) {
    if (underWay.isEmpty()) {
      return NONE;
    }
    return underWay.stream().allMatch(MoveKind.SPREAD::equals) ? LOW : HIGH;
  }
}
