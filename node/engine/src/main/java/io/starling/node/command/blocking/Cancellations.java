package io.starling.node.command.blocking;

import io.starling.node.command.observe.WaitQueues;
import io.starling.node.command.reply.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Repeats the cancellations that were refused, until their registrations have lapsed. A waiter that
 * is gone would otherwise hold up those behind it for a whole turn.
 */
final class Cancellations {
  private record Cancellation(long waiter, Registration.Message message, long sinceNanos) {}

  private final Map<Long, Cancellation> refused = new LinkedHashMap<>();
  private final LongSupplier nanos;
  private final Runnable needTick;

  Cancellations(LongSupplier nanos, Runnable needTick) {
    this.nanos = nanos;
    this.needTick = needTick;
  }

  boolean isEmpty() {
    return refused.isEmpty();
  }

  void send(long waiter, Registration.Message message) {
    attempt(new Cancellation(waiter, message, nanos.getAsLong()));
  }

  /** Does nothing unless this waiter's cancellation was refused. */
  void repeat(long waiter) {
    Cancellation cancellation = refused.remove(waiter);
    if (cancellation != null) {
      attempt(cancellation);
    }
  }

  void repeatAll() {
    List.copyOf(refused.keySet()).forEach(this::repeat);
  }

  private void attempt(Cancellation cancellation) {
    cancellation.message().send(reply -> answered(cancellation, reply));
  }

  private void answered(Cancellation cancellation, Reply reply) {
    if (Finding.isTransient(reply)
        && nanos.getAsLong() - cancellation.sinceNanos() < WaitQueues.LEASE.toNanos()) {
      refused.put(cancellation.waiter(), cancellation);
      needTick.run();
    }
  }
}
