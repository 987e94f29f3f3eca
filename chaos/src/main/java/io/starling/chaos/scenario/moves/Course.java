package io.starling.chaos.scenario.moves;

import io.starling.gossip.status.MovePhase;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * How far a move has come, by what its source writes into its log: the line with which each phase
 * begins. A copy counts as verified from when it was found equal for the first time.
 */
final class Course {
  private final EnumMap<MovePhase, String> beginnings = new EnumMap<>(MovePhase.class);

  /**
   * @param epoch of the segment before the move
   * @param targetName of the target, as logs have it
   */
  Course(int segment, long epoch, String targetName) {
    String here = "segment " + segment + " epoch " + epoch + ": ";
    String next = "adopted segment " + segment + " epoch " + (epoch + 1) + " ";
    beginnings.put(MovePhase.LOADING, "segment " + segment + " begins to move to ");
    beginnings.put(MovePhase.VERIFYING, here + targetName + " is in sync");
    beginnings.put(MovePhase.RAMPING, here + targetName + " reads ");
    beginnings.put(MovePhase.SEALED, here + "sealed");
    beginnings.put(MovePhase.SWITCHING, here + "handing over to ");
    beginnings.put(MovePhase.PROBATION, next);
  }

  /** A part of the line with which a phase begins; there is none for the first. */
  String beginningOf(MovePhase phase) {
    return Objects.requireNonNull(beginnings.get(phase));
  }

  /** The phase in which the move is when its source has logged so much. */
  MovePhase phaseAfter(List<String> log) {
    MovePhase phase = MovePhase.OFFERED;
    for (String line : log) {
      for (Map.Entry<MovePhase, String> each : beginnings.entrySet()) {
        if (line.contains(each.getValue())) {
          phase = each.getKey();
        }
      }
    }
    return phase;
  }
}
