package io.starling.chaos.checker;

import java.time.Duration;
import java.util.Optional;

/** Says when a value that was written for a while may go, and when it must be gone. */
public final class Deadlines {
  /** Nobody in particular. */
  private static final int NO_CLIENT = -1;

  private Deadlines() {}

  /**
   * The end of what a call has written. The deadline is fixed at the moment at which the write
   * takes effect, so it is known as exactly as that moment: not at all if nobody knows when, or
   * whether, that was. Then the value may go at any time from the first possible one on, or never.
   *
   * @param written whose ticks are nanoseconds
   * @param apart by how much two clocks that deadlines are fixed and judged by may differ
   * @return empty if the call has written nothing that goes
   */
  public static Optional<Operation> end(Operation written, Duration apart) {
    if (!(written.call() instanceof Call.WriteFor(String key, String value, Duration life))
        || written.outcome() instanceof Outcome.NotApplied) {
      return Optional.empty();
    }
    long soonest = Math.max(0, life.minus(apart).toNanos());
    return Optional.of(
        new Operation(
            NO_CLIENT,
            written.invokedAt() + soonest,
            written.completedAt() + life.plus(apart).toNanos(),
            new Call.Expire(key, value),
            written.outcome()));
  }
}
