package io.starling.node.cli.demo;

import io.starling.node.settings.HostAndPort;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Writes orders in the background, one at a time, until it is closed. */
final class OrderWriter implements AutoCloseable {
  private static final long PAUSE_MILLIS = 25;

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final OrderStore store;
  private final OrderLedger ledger;
  private int failures;
  private long slowestNanos;

  OrderWriter(HostAndPort address, OrderLedger ledger) {
    this.store = new OrderStore(address);
    this.ledger = ledger;
  }

  void start() {
    var _ = thread.scheduleWithFixedDelay(this::write, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void write() {
    long start = System.nanoTime();
    boolean acknowledged = ledger.write(store);
    count(acknowledged, System.nanoTime() - start);
  }

  private synchronized void count(boolean acknowledged, long nanos) {
    failures += acknowledged ? 0 : 1;
    slowestNanos = Math.max(slowestNanos, nanos);
  }

  synchronized String summary() {
    return "Orders: %,d acknowledged, %,d not. The slowest took %.1f s."
        .formatted(ledger.acknowledgedCount(), failures, slowestNanos / 1e9);
  }

  @Override
  public void close() {
    thread.close();
    store.close();
  }
}
