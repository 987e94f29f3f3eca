package io.starling.node.transaction.driver;

import io.starling.node.command.Command;
import io.starling.node.command.TurnLimits;
import io.starling.node.command.argument.Limits;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.node.transaction.Worker;
import io.starling.node.transaction.Workers;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** The large requests of one event loop's clients. Each first queues for memory. */
final class LargeRequests {
  private final TransactionDriver loop;
  private final Workers workers;
  private final RandomGenerator random;

  /** Those that have got memory. */
  private final Set<WorkerHost> running = new LinkedHashSet<>();

  LargeRequests(TransactionDriver loop, Workers workers, RandomGenerator random) {
    this.loop = loop;
    this.workers = workers;
    this.random = random;
  }

  int stepBytes() {
    return workers.settings().stepBytes();
  }

  boolean isEnabled() {
    return workers.areEnabled();
  }

  /** Whether requests of this node wait for memory. */
  boolean hasQueue() {
    return workers.memory().waitingCount() > 0;
  }

  /** Whether a request is too large even to begin on the event loop. */
  boolean takes(List<byte[]> arguments) {
    TurnLimits limits = loop.services().turnLimits();
    return isEnabled()
        && (arguments.size() > limits.arguments()
            || Limits.requestBytes(arguments) > limits.heldBytes());
  }

  void run(
      Command command, Transaction transaction, long seed, TransactionRunner.Listener listener) {
    Worker worker = workers.open();
    MemoryShare memory = new MemoryShare(workers.memory());
    WorkerHost host = new WorkerHost(loop, worker, memory, random.nextLong());
    TransactionRunner.Listener inLoop =
        (reply, segments) ->
            worker.inLoop(() -> {
              running.remove(host);
              try {
                listener.finished(reply, segments);
              } finally {
                worker.execute(host::release);
              }
            });
    loop.counters().large().increment();
    LargeRun run =
        new LargeRun(
            host,
            workers.settings(),
            command,
            transaction,
            seed,
            TransactionRunner.Listener.timing(
                nanos -> worker.inLoop(() -> listener.took(nanos)), inLoop));
    memory.acquire(
        workers.settings().firstShareBytes(),
        () ->
            worker.execute(() -> {
              worker.inLoop(() -> started(host));
              host.execute(run, run::start);
            }));
  }

  private void started(WorkerHost host) {
    running.add(host);
    loop.needTick();
  }

  void tick() {
    running.forEach(WorkerHost::tick);
  }

  boolean hasWork() {
    return !running.isEmpty();
  }
}
