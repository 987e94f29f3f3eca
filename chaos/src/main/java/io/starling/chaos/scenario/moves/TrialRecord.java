package io.starling.chaos.scenario.moves;

import io.starling.gossip.status.MovePhase;
import org.jspecify.annotations.Nullable;

/**
 * What came of a move that was to be hit.
 *
 * @param aimed phase that was aimed at
 * @param phase in which the move was when the blow fell; null if it did not come as far as it was
 *     to be hit, and was left alone
 * @param nodes that were hit, by name; empty if none was
 * @param role whether only the primary role moved
 * @param millis from the healing until the move had come to an end, and all nodes were ready
 */
record TrialRecord(
    MovePhase aimed,
    @Nullable MovePhase phase,
    MigrationFault blow,
    int segment,
    String nodes,
    boolean role,
    End end,
    long millis) {

  /** A move that did not come so far in time. */
  static TrialRecord spared(Trial trial, int segment, boolean role, End end) {
    return new TrialRecord(trial.phase(), null, trial.blow(), segment, "", role, end, 0);
  }

  /** Whether the blow fell. */
  boolean wasHit() {
    return phase != null;
  }

  /** How a move has ended. */
  enum End {
    /** The target is the primary, or a member where it was none. */
    COMPLETED,
    /** The segment is where it was. */
    UNDONE,
    /** It still was under way after the time that it is given. */
    UNFINISHED
  }
}
