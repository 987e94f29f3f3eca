package io.starling.node.transaction.driver;

import java.util.concurrent.atomic.LongAdder;

/**
 * What one driver has done. Readable from any thread.
 *
 * @param started transactions, whatever their outcome
 * @param waits times that one queued for a lock
 * @param retries attempts that were given up and repeated
 * @param timeouts transactions that reached their deadline
 * @param large requests that were given to a worker
 */
public record TransactionCounters(
    LongAdder started, LongAdder waits, LongAdder retries, LongAdder timeouts, LongAdder large) {
  TransactionCounters() {
    this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
  }
}
