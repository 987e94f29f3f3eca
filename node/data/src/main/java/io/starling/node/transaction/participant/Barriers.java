package io.starling.node.transaction.participant;

import io.starling.storage.keyspace.TransactionId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The barriers of one primary. A barrier delays the transactions that arrive after it and hold no
 * lock anywhere. Nobody waits for those, so it causes no deadlock. It protects no data: if it is
 * lost or ignored, locking the whole segment only takes longer.
 */
final class Barriers {
  private record Barrier(long ticket, long untilNanos) {}

  /** In the order of their tickets. The clients' request windows bound their number. */
  private final Map<TransactionId, Barrier> byId = new LinkedHashMap<>();

  private final Runnable onRemoval;

  Barriers(Runnable onRemoval) {
    this.onRemoval = onRemoval;
  }

  boolean isEmpty() {
    return byId.isEmpty();
  }

  void raise(TransactionId id, long ticket, long untilNanos) {
    byId.putIfAbsent(id, new Barrier(ticket, untilNanos));
  }

  boolean hasBefore(long ticket) {
    return !byId.isEmpty() && byId.values().iterator().next().ticket() < ticket;
  }

  void remove(TransactionId id) {
    if (byId.remove(id) != null) {
      onRemoval.run();
    }
  }

  void expire(long nowNanos) {
    if (byId.values().removeIf(barrier -> nowNanos - barrier.untilNanos() > 0)) {
      onRemoval.run();
    }
  }
}
