package io.starling.node.transaction.evaluation;

import io.starling.node.command.Allowance;
import io.starling.node.command.Command;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.argument.Limits;
import java.util.function.BooleanSupplier;

/** Limits one evaluation of a transaction, and decides what happens where it lacks data. */
abstract class EvaluationBudget implements Allowance {
  private static final int ACCESS_UNITS = 2;
  private static final int NEW_ENTRY_UNITS = 8;
  private static final int COPIED_BYTES_PER_UNIT = 256;

  /** Lets the changes of a transaction on an event loop hold at most 64 MB. */
  private static final int HELD_BYTES_PER_UNIT = 32;

  private static final long SPECULATION_UNITS_MIN = Limits.WORK_UNITS_MAX / 20;

  private long units;
  private long nextCheckUnits;
  private long misses;

  /** Called when the work has passed the last result, which is at first 0. Throws to end it. */
  abstract long check();

  /**
   * Whether something is known. If not, the evaluation goes on with a guess, only to find out what
   * else it needs.
   *
   * @param need tells the same, and notes the need in the read set
   */
  abstract boolean require(BooleanSupplier need);

  abstract int featureLevel();

  /** A command begins, perhaps within another. Returns the argument for {@link #leave}. */
  long enter(Command command) {
    return 0;
  }

  void leave(Command command, long entered) {}

  final void charge(long more) {
    units += Math.min(more, Integer.MAX_VALUE);
    if (units > nextCheckUnits) {
      nextCheckUnits = check();
    }
  }

  final void chargeAccess(long bytes) {
    charge(ACCESS_UNITS + bytes / COPIED_BYTES_PER_UNIT);
  }

  /** For memory that lasts until the evaluation ends. */
  void chargeGrowth(boolean newEntry, long bytes) {
    charge((newEntry ? NEW_ENTRY_UNITS : 0) + bytes / HELD_BYTES_PER_UNIT);
  }

  /** Counts a guess, and returns the work that looking for further needs is worth. */
  final long missed() {
    misses++;
    nextCheckUnits = Math.min(nextCheckUnits, units);
    return units + SPECULATION_UNITS_MIN;
  }

  /** How often something was required that is not known. */
  final long misses() {
    return misses;
  }

  final long units() {
    return units;
  }

  static LimitExceededException endOfSpeculation() {
    return new LimitExceededException("the evaluation has guessed enough");
  }
}
