package io.starling.node.transaction.evaluation;

import io.starling.node.command.CommandServices;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.Outgrown;
import io.starling.node.command.argument.Limits;
import io.starling.storage.entry.Entry;
import io.starling.storage.id.FeatureLevel;
import java.util.function.BooleanSupplier;

/** The budget of an evaluation on an event loop, which cannot wait. */
final class LoopBudget extends EvaluationBudget {
  private static final long UNTIMED_UNITS = Limits.WORK_UNITS_MAX / 50;
  private static final long UNITS_BETWEEN_CHECKS = 1_000;

  private final CommandServices services;
  private final boolean mayOutgrow;
  private final long unitsMax;
  private long speculationEnd = Long.MAX_VALUE;
  private long heldBytes;

  LoopBudget(CommandServices services, boolean mayOutgrow) {
    this.services = services;
    this.mayOutgrow = mayOutgrow;
    this.unitsMax = mayOutgrow ? services.turnLimits().workUnits() : Limits.WORK_UNITS_MAX;
  }

  @Override
  long check() {
    if (units() > speculationEnd) {
      throw endOfSpeculation();
    }
    boolean timed = units() > UNTIMED_UNITS;
    if (units() > unitsMax || (timed && mayOutgrow && services.isTurnOver())) {
      throw tooLarge("the request exceeds the work limit; use smaller ranges or several commands");
    }
    if (timed && !mayOutgrow) {
      services.checkDeadline();
    }
    return Math.min(
        Math.min(unitsMax, speculationEnd),
        Math.max(UNTIMED_UNITS, units() + UNITS_BETWEEN_CHECKS));
  }

  @Override
  boolean require(BooleanSupplier need) {
    boolean known = need.getAsBoolean();
    if (!known) {
      speculationEnd = Math.min(speculationEnd, units() + missed());
    }
    return known;
  }

  @Override
  public void checkValue(long length) {
    if (mayOutgrow) {
      services.limits().checkValue(length);
    }
    if (mayOutgrow && length > Entry.VALUE_LENGTH_MAX) {
      throw Outgrown.exception();
    }
    Limits.checkValue(length);
  }

  @Override
  public void checkReply(long bytes) {
    checkHeld(bytes);
    Limits.checkReply(bytes);
  }

  @Override
  public void hold(long bytes) {
    heldBytes += bytes;
    checkHeld(heldBytes);
  }

  private void checkHeld(long bytes) {
    if (mayOutgrow && bytes > services.turnLimits().heldBytes()) {
      throw Outgrown.exception();
    }
  }

  /** Bounds the changes of one segment, so that a committed intent always fits a write. */
  void checkWrite(long bytes) {
    if (bytes > (mayOutgrow ? services.turnLimits().writeBytes() : WriteLimit.BYTES_MAX)) {
      throw tooLarge(
          "a transaction across segments can write at most "
              + WriteLimit.BYTES_MAX
              + " bytes to one segment; nothing was changed");
    }
  }

  @Override
  public LimitExceededException tooLarge(String message) {
    return mayOutgrow ? Outgrown.exception() : new LimitExceededException(message);
  }

  @Override
  int featureLevel() {
    return mayOutgrow ? FeatureLevel.ELASTIC : FeatureLevel.DATA_TYPES;
  }
}
