package io.starling.chaos.evaluation.balance;

import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.ResourceVector;

/** A move that a node has decided on, until everybody has heard that it is over. */
final class Trip {
  final ModelNode source;
  final ModelNode target;
  final ModelSegment segment;

  /** Whether the target holds a copy already, and gets the primary role alone. */
  final boolean role;

  /** What it takes from its source and brings to its target. */
  final ResourceVector load;

  /** Whether it is to make loads even; others wait for nobody but for room. */
  final boolean balances;

  int offers;
  int offerAtSecond;
  int arrivesAtSecond = Integer.MAX_VALUE;
  boolean granted;
  boolean over;

  Trip(ModelNode source, ModelNode target, ModelSegment segment, Move<?> move, boolean balances) {
    this.source = source;
    this.target = target;
    this.segment = segment;
    this.role = move instanceof Move.PassRole;
    this.load = role ? segment.asPrimary().minus(segment.asBackup()) : segment.demandOn(source.id);
    this.balances = balances;
  }

  double bytes() {
    return role ? 0 : segment.bytes;
  }

  /** Whether what a node said in this second does not tell of it. */
  boolean isMissingIn(int second) {
    return !over || second < arrivesAtSecond;
  }
}
