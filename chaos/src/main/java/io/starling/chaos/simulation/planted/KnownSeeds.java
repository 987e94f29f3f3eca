package io.starling.chaos.simulation.planted;

import java.util.OptionalLong;

/**
 * For each planted bug, a seed that has exposed it. A change of the protocols may outdate one,
 * which only makes the search longer. {@code PlantedBugsTest} and {@code starling simulate-faults
 * --planted} then print a new one.
 */
public final class KnownSeeds {
  private KnownSeeds() {}

  /** Empty where seed 1 or a scenario finds the bug. */
  public static OptionalLong of(PlantedBug bug) {
    return switch (bug) {
      case UNCOUNTED_PAUSE,
          MAJORITY_FOR_ALL,
          MERGE_BELIEVES_ALL,
          FORGOTTEN_GAP,
          FORWARDED_AGAIN,
          LOST_FETCHED_PAGES,
          IMMORTAL_STAGED_FILE,
          LEASE_OF_AN_UNKNOWN_LIST,
          UNFINISHED_AGREEMENT,
          UNCHECKED_EARLY_ANSWER,
          UNRECORDED_LOG,
          DROPPED_BATCH,
          UNCHECKED_GENERATION ->
          OptionalLong.of(2);
      case COUNTED_BEFORE_THE_STORE_IS_SYNCED,
          HIDDEN_GAP,
          LEASE_OF_THE_WEDGED,
          OUTDATED_LEASE_READ ->
          OptionalLong.of(3);
      case IGNORED_DEADLINE, UNTOLD_DECISION, SHARED_VERSION -> OptionalLong.of(4);
      case PARTIAL_TRANSACTION,
          UNDISCARDED_SCRIPT,
          UNLOCKED_SNAPSHOT,
          OUTDATED_LOCK,
          UNAPPLIED_DELTA,
          FALSE_FAILURE ->
          OptionalLong.of(5);
      case REORDERED_QUEUE, UNGROUPED_TAG -> OptionalLong.of(6);
      case REPEATED_REQUEST, SUSPECT_LEASE_READ -> OptionalLong.of(8);
      case EARLY_HANDOVER, EXPIRED_STAGED_FILE, IGNORED_RECEIPT -> OptionalLong.of(9);
      case HALVED_DEADLINE -> OptionalLong.of(10);
      case IGNORED_WATCH -> OptionalLong.of(12);
      case FORGOTTEN_EPOCH, OWN_CLOCK -> OptionalLong.of(13);
      case INCOMPLETE_LEASE_READ -> OptionalLong.of(15);
      case SKIPPED_SEGMENT -> OptionalLong.of(16);
      case UNLOCKED_LOG -> OptionalLong.of(17);
      case FORGOTTEN_TOMBSTONES -> OptionalLong.of(26);
      case TRUSTED_ROLLBACK -> OptionalLong.of(28);
      case SEPARATE_EXPIRY -> OptionalLong.of(34);
      case WORD_OF_ANOTHER, UNRENEWED_WAIT -> OptionalLong.of(37);
      case UNCHECKED_EARLIER_KEYS, UNGUARDED_FIRST_PASS -> OptionalLong.of(39);
      case GENEROUS_GUARD -> OptionalLong.of(48);
      case STALE_READ -> OptionalLong.of(49);
      case FORGOTTEN_CLOCK -> OptionalLong.of(56);
      case UNCHECKED_SPLIT_READ -> OptionalLong.of(59);
      case OUTDATED_FLUSH, FORGOTTEN_MOVE -> OptionalLong.of(67);
      case SPOKEN_BEFORE_THE_SYNC -> OptionalLong.of(93);
      case TRUSTED_EMPTY_LINE -> OptionalLong.of(95);
      case RENEWAL_KEEPS_THE_BASE -> OptionalLong.of(96);
      case INCOMPLETE_SOURCE -> OptionalLong.of(123);
      case DECIDED_ALONE -> OptionalLong.of(144);
      case MAP_BEFORE_JOURNAL -> OptionalLong.of(175);
      case UNSYNCED_SWITCH -> OptionalLong.of(317);
      case UNSTAGED_NEWCOMER -> OptionalLong.of(460);
      default -> OptionalLong.empty();
    };
  }
}
