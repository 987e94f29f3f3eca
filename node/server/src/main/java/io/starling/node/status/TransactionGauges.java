package io.starling.node.status;

import io.starling.node.loop.LoopTransactions;
import io.starling.node.loop.NodeLoop;
import io.starling.node.loop.NodeLoops;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.transaction.RequestMemory;
import java.util.function.ToLongFunction;

/** The metrics of transactions across segments and of large requests. */
public final class TransactionGauges {
  private TransactionGauges() {}

  public static void register(NodeMetrics metrics, NodeLoops loops, RequestMemory memory) {
    metrics.gauge(
        "large.request.memory.bytes",
        "Heap that large requests and their replies hold.",
        memory::usedBytes);
    metrics.gauge(
        "large.request.memory.limit.bytes", "The setting large-request-memory.", memory::bytesMax);
    metrics.gauge(
        "large.requests.waiting", "Large requests that queue for memory.", memory::waitingCount);
    metrics.total(
        "large.requests",
        "Requests that this node has given to a worker.",
        () -> sum(loops, it -> it.counters().large().sum()));
    metrics.total(
        "transactions",
        "Transactions across segments that this node started.",
        () -> sum(loops, it -> it.counters().started().sum()));
    metrics.total(
        "transactions.lock.waits",
        "Times that one of them queued for a lock.",
        () -> sum(loops, it -> it.counters().waits().sum()));
    metrics.total(
        "transactions.retries",
        "Attempts that were given up and repeated.",
        () -> sum(loops, it -> it.counters().retries().sum()));
    metrics.total(
        "transactions.timeouts",
        "Transactions that failed at their deadline.",
        () -> sum(loops, it -> it.counters().timeouts().sum()));
    metrics.gauge(
        "transactions.in.doubt",
        "Intents that wait for an unavailable segment.",
        () -> sum(loops, it -> it.inDoubt().size()));
  }

  private static long sum(NodeLoops loops, ToLongFunction<LoopTransactions> figure) {
    return loops.all().stream().map(NodeLoop::transactions).mapToLong(figure).sum();
  }
}
