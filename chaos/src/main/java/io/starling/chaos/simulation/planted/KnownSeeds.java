package io.starling.chaos.simulation.planted;

import java.util.OptionalLong;

/**
 * For each planted bug, a seed that has exposed it. A change of the protocols may outdate one,
 * which only makes the search longer. {@code starling simulate-faults --planted} then prints a new
 * one.
 */
public final class KnownSeeds {
  private KnownSeeds() {}

  /** Empty where seed 1 or a scenario finds the bug. */
  public static OptionalLong of(PlantedBug bug) {
    return switch (bug) {
      case UNCOUNTED_PAUSE,
          MAJORITY_FOR_ALL,
          IGNORED_DEADLINE,
          MERGE_BELIEVES_ALL,
          IMMORTAL_STAGED_FILE ->
          OptionalLong.of(2);
      case SPOKEN_BEFORE_THE_SYNC, HIDDEN_GAP -> OptionalLong.of(3);
      case UNSYNCED_SWITCH, FORGOTTEN_EPOCH -> OptionalLong.of(4);
      case PARTIAL_TRANSACTION, UNDISCARDED_SCRIPT, UNRECORDED_LOG -> OptionalLong.of(5);
      case REORDERED_QUEUE, SKIPPED_SEGMENT -> OptionalLong.of(6);
      case EXPIRED_STAGED_FILE -> OptionalLong.of(9);
      case HALVED_DEADLINE -> OptionalLong.of(10);
      case OUTDATED_LOCK, UNGROUPED_TAG -> OptionalLong.of(11);
      case IGNORED_WATCH -> OptionalLong.of(12);
      case FORGOTTEN_MOVE -> OptionalLong.of(14);
      case UNLOCKED_LOG -> OptionalLong.of(18);
      case WORD_OF_ANOTHER -> OptionalLong.of(28);
      case EARLY_HANDOVER -> OptionalLong.of(30);
      case STALE_READ -> OptionalLong.of(32);
      case SEPARATE_EXPIRY -> OptionalLong.of(34);
      case MAP_BEFORE_JOURNAL -> OptionalLong.of(35);
      case UNRENEWED_WAIT -> OptionalLong.of(37);
      case UNCHECKED_EARLIER_KEYS, UNGUARDED_FIRST_PASS, TRUSTED_EMPTY_LINE, INCOMPLETE_SOURCE ->
          OptionalLong.of(39);
      case IGNORED_RECEIPT -> OptionalLong.of(42);
      case DECIDED_ALONE, OUTDATED_FLUSH -> OptionalLong.of(43);
      case UNCHECKED_SPLIT_READ -> OptionalLong.of(59);
      case RENEWAL_KEEPS_THE_BASE -> OptionalLong.of(103);
      case UNLOCKED_SNAPSHOT -> OptionalLong.of(112);

      case TWO_PROPOSALS_IN_A_BALLOT -> OptionalLong.of(587);
      default -> OptionalLong.empty();
    };
  }
}
