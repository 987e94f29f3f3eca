package io.starling.node.keyspace;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.CommandServices;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.spec.Trait;
import org.jspecify.annotations.Nullable;

/** Limits the work of one request and the size of its write. A unit of work is about 100 ns. */
final class RequestBudget {
  /** More than an entry takes in a message besides its key and value. */
  private static final int ENTRY_OVERHEAD_BYTES = 32;

  private static final int LOOKUP_UNITS = 4;
  private static final int COPIED_BYTES_PER_UNIT = 256;

  /** To journal, store and send an entry, which happens after the evaluation. */
  private static final int APPLY_UNITS = 20;

  private static final int APPLIED_BYTES_PER_UNIT = 32;

  /** A request with less work has no deadline, so a pause of the JVM cannot fail it. */
  private static final long UNTIMED_UNITS = Limits.WORK_UNITS_MAX / 50;

  private static final long UNITS_BETWEEN_CHECKS = 1_000;

  private final CommandServices services;
  private @Nullable Command outermost;
  private long nextCheckUnits = UNTIMED_UNITS;
  private long units;
  private boolean exceeded;

  RequestBudget(CommandServices services) {
    this.services = services;
  }

  /** A view that evaluates no command has no limit: maintenance bounds its own batches. */
  void begin(Command command) {
    if (outermost == null) {
      outermost = command;
    }
  }

  void charge(long more) {
    units += Math.min(more, Limits.WORK_UNITS_MAX + 1);
    if (units > Limits.WORK_UNITS_MAX && isLimited()) {
      throw exceed("the request exceeds the work limit; use smaller ranges or several commands");
    }
    if (units > nextCheckUnits) {
      checkDeadline();
    }
  }

  /** String commands have none: release 8ebb6821 accepts them however slow the node is. */
  private void checkDeadline() {
    if (outermost != null
        && isLimited()
        && outermost.description().group() != CommandGroup.STRING) {
      try {
        services.checkDeadline();
      } catch (LimitExceededException late) {
        exceeded = true;
        throw late;
      }
    }
    nextCheckUnits = units + UNITS_BETWEEN_CHECKS;
  }

  /** Charges for reading or replacing one entry in memory. */
  void chargeAccess(long bytes) {
    charge(LOOKUP_UNITS + bytes / COPIED_BYTES_PER_UNIT);
  }

  /** Charges for the growth of the write, and checks its size. */
  void chargeGrowth(ChangeSet write, boolean newEntry, long grownBytes) {
    long bytes = write.bytes() + (long) ENTRY_OVERHEAD_BYTES * write.size();
    if (bytes > Limits.WRITE_BYTES_MAX && bytes > writeBytesMax()) {
      throw exceed("batch exceeds the limit of " + Limits.WRITE_BYTES_MAX + " bytes");
    }
    charge((newEntry ? APPLY_UNITS : 0) + grownBytes / APPLIED_BYTES_PER_UNIT);
  }

  private long writeBytesMax() {
    return outermost != null && isLimited() ? outermost.writeBytesMax() : Limits.REQUEST_BYTES_MAX;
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

  /** A transaction's driver has checked its steps, and a committed one must not fail. */
  private boolean isLimited() {
    return outermost != null
        && !outermost.has(Trait.TRANSACTION_STEP)
        && !outermost.has(Trait.BOUNDED_BY_SIZE);
  }

  private LimitExceededException exceed(String message) {
    exceeded = true;
    return new LimitExceededException(message);
  }
}
