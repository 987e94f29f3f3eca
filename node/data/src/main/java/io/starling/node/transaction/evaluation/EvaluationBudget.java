package io.starling.node.transaction.evaluation;

import io.starling.node.command.CommandServices;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.argument.Limits;

/** Limits the work of one evaluation, and more tightly once it runs on guesses. */
final class EvaluationBudget {
  private static final long SPECULATION_UNITS_MIN = Limits.WORK_UNITS_MAX / 20;
  private static final long UNTIMED_UNITS = Limits.WORK_UNITS_MAX / 50;
  private static final long UNITS_BETWEEN_CHECKS = 1_000;
  private static final int ACCESS_UNITS = 2;
  private static final int NEW_ENTRY_UNITS = 8;
  private static final int COPIED_BYTES_PER_UNIT = 256;

  /** Lets the changes of a transaction hold at most 64 MB. */
  private static final int HELD_BYTES_PER_UNIT = 32;

  private final CommandServices services;
  private long limit = Limits.WORK_UNITS_MAX;
  private long nextCheck = UNTIMED_UNITS;
  private long units;
  private long misses;

  EvaluationBudget(CommandServices services) {
    this.services = services;
  }

  void charge(long more) {
    units += Math.min(more, Limits.WORK_UNITS_MAX + 1);
    if (units > limit) {
      throw new LimitExceededException(
          "the request exceeds the work limit; use smaller ranges or several commands");
    }
    if (units > nextCheck) {
      nextCheck = units + UNITS_BETWEEN_CHECKS;
      services.checkDeadline();
    }
  }

  void chargeAccess(long bytes) {
    charge(ACCESS_UNITS + bytes / COPIED_BYTES_PER_UNIT);
  }

  void chargeGrowth(boolean newEntry, long bytes) {
    charge((newEntry ? NEW_ENTRY_UNITS : 0) + bytes / HELD_BYTES_PER_UNIT);
  }

  /** Unless something is known, the evaluation goes on only to find out what else it needs. */
  boolean require(boolean known) {
    if (!known && misses++ == 0) {
      limit = Math.min(limit, 2 * units + SPECULATION_UNITS_MIN);
    }
    return known;
  }

  /** How often something was required that is not known. */
  long misses() {
    return misses;
  }

  long units() {
    return units;
  }
}
