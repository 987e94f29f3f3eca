package io.starling.node.pubsub;

import io.starling.node.command.Effect.Publication;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Spreads deliveries over turns of the event loop, in order. One request can publish tens of
 * thousands of messages, and each is matched against every pattern of every node.
 */
final class DeliveryQueue<T> {
  static final long BYTES_MAX = 64L << 20;

  /** Some milliseconds. The publication that exceeds it is completed. */
  static final long TURN_UNITS = 50_000;

  private static final int OVERHEAD_BYTES = 128;

  interface Delivery<T> {
    /** Returns false if it stopped because {@link Subscriptions#workUnits} reached the limit. */
    boolean deliver(T item, long workLimit, long nowNanos);
  }

  private record Queued<T>(T item, long bytes) {}

  private final Subscriptions subscriptions;
  private final long turnUnits;
  private final Delivery<T> delivery;
  private final ArrayDeque<Queued<T>> queue = new ArrayDeque<>();
  private long bytes;
  private long unitsLeft;

  DeliveryQueue(Subscriptions subscriptions, long turnUnits, Delivery<T> delivery) {
    this.turnUnits = turnUnits;
    this.unitsLeft = turnUnits;
    this.subscriptions = subscriptions;
    this.delivery = delivery;
  }

  /** Delivers an item that holds these publications, now if the turn has room. */
  void add(T item, List<Publication> publications, long nowNanos) {
    if (queue.isEmpty() && deliver(item, nowNanos)) {
      return;
    }
    long size = OVERHEAD_BYTES;
    for (Publication publication : publications) {
      size += OVERHEAD_BYTES + publication.channel().length + publication.message().length;
    }
    queue.add(new Queued<>(item, size));
    bytes += size;
  }

  void nextTurn(long nowNanos) {
    unitsLeft = turnUnits;
    while (!queue.isEmpty() && deliver(queue.getFirst().item(), nowNanos)) {
      bytes -= queue.removeFirst().bytes();
    }
  }

  private boolean deliver(T item, long nowNanos) {
    long before = subscriptions.workUnits();
    boolean complete = unitsLeft > 0 && delivery.deliver(item, before + unitsLeft, nowNanos);
    unitsLeft -= subscriptions.workUnits() - before;
    return complete;
  }

  /** Removes all items without delivering them. */
  void drainTo(Consumer<T> receiver) {
    queue.forEach(queued -> receiver.accept(queued.item()));
    queue.clear();
    bytes = 0;
  }

  long bytes() {
    return bytes;
  }
}
