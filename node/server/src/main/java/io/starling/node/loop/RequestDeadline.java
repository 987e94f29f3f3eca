package io.starling.node.loop;

import io.starling.node.command.LimitExceededException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Times a request that is within its work limit but slow, because the JVM has not compiled its code
 * yet or the processor is overloaded. Belongs to its loop.
 */
final class RequestDeadline {
  private static final long TURN_NANOS = Duration.ofMillis(25).toNanos();

  private final long nanosMax;
  private final LongSupplier nanos;
  private final BooleanSupplier replicated;
  private boolean running;
  private long sinceNanos;

  /**
   * @param replicated whether any segment of the loop has other members, which could take over
   */
  RequestDeadline(Duration lease, LongSupplier nanos, BooleanSupplier replicated) {
    this.nanosMax = lease.toNanos() / 3;
    this.nanos = nanos;
    this.replicated = replicated;
  }

  /** Stops a request that cannot become large before it costs the loop's leases. */
  void check() {
    if (elapsedNanos() < nanosMax) {
      return;
    }
    if (replicated.getAsBoolean()) {
      throw new LimitExceededException(
          "the request ran for more than a third of the lease; nothing was changed");
    }
    running = false;
  }

  boolean isTurnOver() {
    return elapsedNanos() >= Math.min(TURN_NANOS, nanosMax);
  }

  /** The first call of a request starts its time. */
  private long elapsedNanos() {
    long now = nanos.getAsLong();
    if (!running) {
      running = true;
      sinceNanos = now;
    }
    return now - sinceNanos;
  }

  void requestEnded() {
    running = false;
  }
}
