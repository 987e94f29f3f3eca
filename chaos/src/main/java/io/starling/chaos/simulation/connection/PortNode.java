package io.starling.chaos.simulation.connection;

import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.snapshot.proto.SnapshotProto.Read;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.storage.id.KnownLayout;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * A process as a client connection sees it. Replies come in later steps of the loop, as from
 * another event loop, so no request is submitted from within a shard.
 */
record PortNode(Cluster cluster, NodeProcess process) implements Executor {

  @Override
  public void execute(Runnable task) {
    after(0, task);
  }

  void after(long delayNanos, Runnable task) {
    cluster.queue().after(delayNanos, () -> process.inLoop(task));
  }

  long nanoTime() {
    return process.now().monotonicNanos();
  }

  SegmentRouter router() {
    return cluster
        .sabotage()
        .router(
            (request, receiver) ->
                process.ask(request, reply -> execute(() -> receiver.receive(reply))));
  }

  KnownLayout layouts() {
    return process.services().layouts();
  }

  TransactionRunner runner() {
    return cluster
        .sabotage()
        .runner(new LoopRunner(this), router(), layouts().get().segmentCount());
  }

  private record LoopRunner(PortNode node) implements TransactionRunner {
    @Override
    public void run(Transaction transaction, Listener listener) {
      node.process.drive(driver -> driver.run(transaction, later(listener)));
    }

    @Override
    public void atOneInstant(List<byte[]> command, Listener listener) {
      node.process.drive(driver -> driver.atOneInstant(command, later(listener)));
    }

    @Override
    public void fenced(List<DatabaseKey> keys, Read read, Listener listener) {
      node.process.drive(driver -> driver.fenced(keys, read, later(listener)));
    }

    private Listener later(Listener listener) {
      return (reply, segments) -> node.execute(() -> listener.finished(reply, segments));
    }
  }
}
