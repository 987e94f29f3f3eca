package io.starling.node.cli.demo;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Writes numbered orders, each once, and checks the acknowledged ones. One thread writes, any
 * reads.
 */
final class OrderLedger {
  private final ConcurrentLinkedQueue<Integer> acknowledged = new ConcurrentLinkedQueue<>();
  private int attempts;

  /** Runs a Redis command. An error reply is an exception, and nil is empty. */
  @FunctionalInterface
  interface Store {
    Optional<String> call(String... words) throws IOException;
  }

  /** Writes the next order, and returns whether it was acknowledged. */
  boolean write(Store store) {
    int order = ++attempts;
    try {
      return store.call("SET", key(order), value(order)).equals(Optional.of("OK"))
          && acknowledged.add(order);
    } catch (IOException e) {
      return false;
    }
  }

  int acknowledgedCount() {
    return acknowledged.size();
  }

  /** Passes only if there are acknowledged orders and each is read with its value. */
  Check readBack(Store store) {
    List<Integer> orders = List.copyOf(acknowledged);
    if (orders.isEmpty()) {
      return new Check(false, "no order was acknowledged.");
    }
    List<String> lost = new ArrayList<>();
    for (int order : orders) {
      try {
        if (!store.call("GET", key(order)).equals(Optional.of(value(order)))) {
          lost.add(key(order));
        }
      } catch (IOException e) {
        return new Check(false, "could not read %s: %s".formatted(key(order), e.getMessage()));
      }
    }
    return lost.isEmpty()
        ? new Check(
            true, "read back all %,d acknowledged orders; none is lost.".formatted(orders.size()))
        : new Check(
            false,
            "%,d of %,d acknowledged orders are missing or wrong, first %s."
                .formatted(lost.size(), orders.size(), lost.getFirst()));
  }

  private static String key(int order) {
    return "order:" + order;
  }

  private static String value(int order) {
    return "receipt-" + order;
  }
}
