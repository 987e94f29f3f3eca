package io.starling.chaos.harness.workload;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.Operation;
import io.starling.chaos.checker.Outcome;
import java.util.ArrayDeque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Large values beside the other calls, each written once, under a key of its own: so many that
 * servers begin one journal file after the other. What is lost at the end of a file is missed here,
 * for no later write hides it.
 *
 * <p>Histories have only the key, from which a value is made. Safe for use by many threads.
 */
final class Bulk {
  private static final int VALUE_BYTES = 1 << 16;

  /** Eight mebibytes a second. */
  private static final long INTERVAL_NANOS = 8_000_000;

  /** As many as fill four journal files: servers need not hold more and more of them. */
  private static final int KEPT = 1_024;

  private final long run;
  private final Pace pace = new Pace(INTERVAL_NANOS, System.nanoTime());
  private final ArrayDeque<Operation> written = new ArrayDeque<>();
  private boolean grows;
  private int begun;
  private long acknowledged;

  /**
   * @param run that has its keys
   */
  Bulk(long run) {
    this.run = run;
  }

  /** Whether more is to be written; otherwise what is there is judged. */
  synchronized void grow(boolean wanted) {
    grows = wanted;
    acknowledged = 0;
  }

  /** Of what was acknowledged since it was last told whether to grow. */
  synchronized long bytes() {
    return acknowledged * VALUE_BYTES;
  }

  /**
   * What is to be written now; empty if nothing is.
   *
   * @param tag hash tag of the slot that it goes to
   */
  synchronized Optional<Call> next(String tag, long now) {
    if (!grows || !isDue(now)) {
      return Optional.empty();
    }
    String key = "{%s}bulk.%d.%d".formatted(tag, run, begun++);
    return Optional.of(new Call.Write(key, whole(key)));
  }

  private boolean isDue(long now) {
    boolean due = pace.untilDue(now) <= 0;
    if (due) {
      pace.begin(now);
    }
    return due;
  }

  /** Takes what came of it. */
  synchronized void add(Operation write) {
    String key = write.keys().getFirst();
    acknowledged += write.happened() ? 1 : 0;
    if (!write.changedNothing()) {
      written.add(told(write, new Call.Write(key, key), write.outcome()));
    }
  }

  /** The oldest write, if it has served, for somebody to judge it; empty if none has. */
  synchronized Optional<Operation> served(long now) {
    boolean hasServed = grows ? written.size() > KEPT : !written.isEmpty() && isDue(now);
    return hasServed ? oldest() : Optional.empty();
  }

  /** The oldest write, whether it has served or not. */
  synchronized Optional<Operation> oldest() {
    return Optional.ofNullable(written.poll());
  }

  /** It could not be judged just now. */
  synchronized void giveBack(Operation write) {
    written.addFirst(write);
  }

  /** What was read, as histories have it: what is not whole is nothing that anybody wrote. */
  static Operation asWritten(Operation read) {
    String key = read.keys().getFirst();
    return read.outcome() instanceof Outcome.Returned(String value)
        ? told(read, read.call(), new Outcome.Returned(consistsOf(key, value)))
        : read;
  }

  private static @Nullable String consistsOf(String key, @Nullable String value) {
    if (value == null) {
      return null;
    }
    return value.equals(whole(key)) ? key : "(corrupt value, %,d B)".formatted(value.length());
  }

  private static String whole(String key) {
    return key + Incompressible.text(VALUE_BYTES - key.length(), key.hashCode());
  }

  private static Operation told(Operation operation, Call call, Outcome outcome) {
    return new Operation(
        operation.client(), operation.invokedAt(), operation.completedAt(), call, outcome);
  }
}
