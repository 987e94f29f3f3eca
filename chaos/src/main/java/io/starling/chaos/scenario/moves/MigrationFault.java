package io.starling.chaos.scenario.moves;

import io.starling.chaos.harness.arena.EnumNames;
import io.starling.gossip.status.MovePhase;
import java.util.Arrays;
import java.util.List;

/** A fault injected while a segment moves. */
enum MigrationFault {
  /** SIGKILL to the primary that hands over. */
  SOURCE,
  /** SIGKILL to the node that is to be the primary. */
  TARGET,
  /** SIGKILL to another member. */
  THIRD,
  /** SIGKILL to two of these three at once. */
  TWO,
  /** Nothing can be written at the target any more. */
  DISK,
  /** The connections between source and target are reset, some times in a row. */
  CUT;

  /** The phases in which it makes sense: only a copy that loads needs a stream or disk space. */
  List<MovePhase> phases() {
    return switch (this) {
      case SOURCE, TARGET, THIRD, TWO -> PHASES;
      case DISK, CUT -> List.of(MovePhase.LOADING);
    };
  }

  /** Those that a move goes through. */
  static final List<MovePhase> PHASES =
      Arrays.stream(MovePhase.values()).filter(phase -> phase != MovePhase.UNDOING).toList();

  boolean kills() {
    return this != DISK && this != CUT;
  }

  /** The word of the command line. */
  String word() {
    return EnumNames.of(this);
  }

  /**
   * @param word as in {@link #word}
   * @throws IllegalArgumentException if there is none of that name
   */
  static MigrationFault ofWord(String word) {
    return EnumNames.parse("fault", word, List.of(values()));
  }

  /**
   * A phase by its word.
   *
   * @throws IllegalArgumentException if there is none of that name
   */
  static MovePhase phaseOfWord(String word) {
    return EnumNames.parse("phase", word, PHASES);
  }

  static String word(MovePhase phase) {
    return EnumNames.of(phase);
  }
}
