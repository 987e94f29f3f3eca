package io.starling.chaos.scenario.moves;

import io.starling.gossip.status.MovePhase;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Derives the phase of a move from its source node's log. Each phase starts with a known line, in
 * the current wording or in that of an older jar given with {@code --jar}. Verification starts when
 * the target is first reported in sync.
 */
final class Course {
  /** JVM options that enable the lines read here. The last names the logger of older jars. */
  static final List<String> LOG_OPTIONS =
      List.of(
          "-Dorg.slf4j.simpleLogger.log.io.starling.node.loop.TransitionLog=debug",
          "-Dorg.slf4j.simpleLogger.log.io.starling.node.controlloop.MoveLog=debug",
          "-Dorg.slf4j.simpleLogger.log.io.starling.node.progress.MoveLog=debug");

  private final EnumMap<MovePhase, String> beginnings = new EnumMap<>(MovePhase.class);

  /**
   * @param epoch of the segment before the move
   * @param targetName of the target, as logs have it
   */
  Course(int segment, long epoch, String targetName) {
    String here = "Segment " + segment + " epoch " + epoch + ": ";
    String next = "Adopted segment " + segment + " epoch " + (epoch + 1) + " ";
    beginnings.put(MovePhase.LOADING, "Segment " + segment + " started moving to ");
    beginnings.put(MovePhase.VERIFYING, here + targetName + " is in sync");
    beginnings.put(MovePhase.RAMPING, here + targetName + " serves ");
    beginnings.put(MovePhase.SEALED, here + "sealed");
    beginnings.put(MovePhase.SWITCHING, here + "handing over to ");
    beginnings.put(MovePhase.PROBATION, next);
  }

  /** A part of the line with which a phase begins; there is none for the first. */
  String beginningOf(MovePhase phase) {
    return Objects.requireNonNull(beginnings.get(phase));
  }

  /** Whether this log line starts the phase, in either wording. */
  boolean begins(MovePhase phase, String line) {
    String marker = beginningOf(phase);
    String legacyMarker =
        marker
            .toLowerCase(Locale.ROOT)
            .replace("started moving", "begins to move")
            .replace(" serves ", " reads ");
    return line.contains(marker) || line.contains(legacyMarker);
  }

  /** The phase in which the move is when its source has logged so much. */
  MovePhase phaseAfter(List<String> log) {
    MovePhase phase = MovePhase.OFFERED;
    for (String line : log) {
      for (MovePhase each : beginnings.keySet()) {
        if (begins(each, line)) {
          phase = each;
        }
      }
    }
    return phase;
  }
}
