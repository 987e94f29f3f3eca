package io.starling.node.keyspace;

import io.starling.node.command.Allowance;
import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.CommandServices;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.Outgrown;
import io.starling.node.command.TurnLimits;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.spec.Trait;
import io.starling.storage.entry.Entry;
import io.starling.storage.id.FeatureLevel;
import org.jspecify.annotations.Nullable;

/**
 * Limits the work of one request on an event loop, and the size of its write. A unit of work is
 * about 100 ns. A request that can become large has the {@link TurnLimits}; any other has the fixed
 * {@link Limits}.
 */
final class RequestBudget implements Allowance {
  /** More than an entry takes in a message besides its key and value. */
  private static final int ENTRY_OVERHEAD_BYTES = 32;

  private static final int LOOKUP_UNITS = 4;
  private static final int COPIED_BYTES_PER_UNIT = 256;

  /** To journal, store and send an entry, which happens after the evaluation. */
  private static final int APPLY_UNITS = 20;

  private static final int APPLIED_BYTES_PER_UNIT = 32;

  /** A request with less work has no deadline, so a pause of the JVM cannot end it. */
  private static final long UNTIMED_UNITS = Limits.WORK_UNITS_MAX / 50;

  private static final long UNITS_BETWEEN_CHECKS = 1_000;

  private final CommandServices services;
  private final int featureLevel;
  private @Nullable Command outermost;
  private long nextCheckUnits = UNTIMED_UNITS;
  private long uncheckedWriteBytes = Limits.WRITE_BYTES_MAX;
  private long units;
  private long heldBytes;
  private boolean exceeded;

  RequestBudget(CommandServices services, int featureLevel) {
    this.services = services;
    this.featureLevel = featureLevel;
  }

  /** A view that evaluates no command has no limit: maintenance bounds its own batches. */
  void begin(Command command) {
    if (outermost == null) {
      outermost = command;
      TurnLimits turn = services.turnLimits();
      // A blocking command must be able to find nothing and wait, which it cannot as a large one.
      if (!command.has(Trait.CARRIES_BLOCKING_COMMAND) && !command.has(Trait.TRIAL)) {
        nextCheckUnits = Math.min(nextCheckUnits, turn.workUnits());
      }
      uncheckedWriteBytes = turn.writeBytes();
    }
  }

  void charge(long more) {
    units += Math.min(more, Limits.WORK_UNITS_MAX + 1);
    if (units > nextCheckUnits) {
      checkWork();
    }
  }

  private void checkWork() {
    long unitsMax = Long.MAX_VALUE;
    if (mayOutgrow()) {
      unitsMax = services.turnLimits().workUnits();
      if (units > unitsMax || services.isTurnOver()) {
        throw outgrown();
      }
    } else if (isLimited()) {
      unitsMax = Limits.WORK_UNITS_MAX;
      if (units > unitsMax) {
        throw exceed("the request exceeds the work limit; use smaller ranges or several commands");
      }
      checkDeadline();
    }
    nextCheckUnits = Math.min(unitsMax, units + UNITS_BETWEEN_CHECKS);
  }

  /** String commands have none: release 8ebb6821 accepts them however slow the node is. */
  private void checkDeadline() {
    if (featureLevel < FeatureLevel.ELASTIC
        && outermost != null
        && outermost.description().group() != CommandGroup.STRING) {
      try {
        services.checkDeadline();
      } catch (LimitExceededException late) {
        exceeded = true;
        throw late;
      }
    }
  }

  /** Charges for reading or replacing one entry in memory. */
  void chargeAccess(long bytes) {
    charge(LOOKUP_UNITS + bytes / COPIED_BYTES_PER_UNIT);
  }

  /** Charges for the growth of the write, and checks its size. */
  void chargeGrowth(ChangeSet write, boolean newEntry, long grownBytes) {
    long bytes = write.bytes() + (long) ENTRY_OVERHEAD_BYTES * write.size();
    if (bytes > uncheckedWriteBytes && (mayOutgrow() || bytes > writeBytesMax())) {
      throw tooLarge("batch exceeds the limit of " + Limits.WRITE_BYTES_MAX + " bytes");
    }
    charge((newEntry ? APPLY_UNITS : 0) + grownBytes / APPLIED_BYTES_PER_UNIT);
  }

  private long writeBytesMax() {
    if (services.isOffline()) {
      return Long.MAX_VALUE;
    }
    return outermost != null && isLimited() ? outermost.writeBytesMax() : Limits.REQUEST_BYTES_MAX;
  }

  @Override
  public void checkValue(long length) {
    if (featureLevel >= FeatureLevel.ELASTIC) {
      services.limits().checkValue(length);
    }
    if (length > Entry.VALUE_LENGTH_MAX && mayOutgrow()) {
      throw outgrown();
    }
    if (length > Entry.VALUE_LENGTH_MAX && !services.isOffline()) {
      Limits.checkValue(length);
    }
  }

  @Override
  public void checkReply(long bytes) {
    checkHeld(bytes);
    if (bytes > Limits.REPLY_BYTES_MAX && !services.isOffline()) {
      Limits.checkReply(bytes);
    }
  }

  /** What a command holds counts until the request ends, which is soon. */
  @Override
  public void hold(long bytes) {
    heldBytes += bytes;
    checkHeld(heldBytes);
  }

  private void checkHeld(long bytes) {
    if (bytes > services.turnLimits().heldBytes() && mayOutgrow()) {
      throw outgrown();
    }
  }

  /** Repeats work that has passed the limits once, where no exception may be thrown. */
  void withoutLimit(Runnable repeated) {
    Command command = outermost;
    outermost = null;
    repeated.run();
    outermost = command;
  }

  long units() {
    return units;
  }

  boolean isExceeded() {
    return exceeded;
  }

  private boolean mayOutgrow() {
    return featureLevel >= FeatureLevel.ELASTIC
        && outermost != null
        && outermost.mayOutgrow()
        && !services.isOffline();
  }

  /** A transaction's driver has checked its steps, and a committed one must not fail. */
  private boolean isLimited() {
    return outermost != null
        && !outermost.has(Trait.TRANSACTION_STEP)
        && !outermost.has(Trait.BOUNDED_BY_SIZE)
        && !services.isOffline();
  }

  @Override
  public LimitExceededException tooLarge(String message) {
    return mayOutgrow() ? outgrown() : exceed(message);
  }

  private LimitExceededException outgrown() {
    exceeded = true;
    return Outgrown.exception();
  }

  private LimitExceededException exceed(String message) {
    exceeded = true;
    return new LimitExceededException(message);
  }
}
