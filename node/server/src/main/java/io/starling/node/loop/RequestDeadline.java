package io.starling.node.loop;

import io.starling.node.command.LimitExceededException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Stops a request that is within its budget but too slow for the loop's leases, because the JVM has
 * not compiled its code yet or the processor is overloaded. Belongs to its loop.
 */
final class RequestDeadline {
  private final long nanosMax;
  private final LongSupplier nanos;
  private final BooleanSupplier replicated;
  private boolean running;
  private long deadline;

  /**
   * @param replicated whether any segment of the loop has other members, which could take over
   */
  RequestDeadline(Duration lease, LongSupplier nanos, BooleanSupplier replicated) {
    this.nanosMax = lease.toNanos() / 3;
    this.nanos = nanos;
    this.replicated = replicated;
  }

  /** The first call of a request starts its time. */
  void check() {
    long now = nanos.getAsLong();
    if (running && now - deadline < 0) {
      return;
    }
    if (running && replicated.getAsBoolean()) {
      throw new LimitExceededException(
          "the request ran for more than a third of the lease; nothing was changed");
    }
    running = true;
    deadline = now + nanosMax;
  }

  void requestEnded() {
    running = false;
  }
}
