package io.starling.chaos.simulation.connection;

import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.snapshot.proto.SnapshotProto.Read;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.storage.id.KnownLayout;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A process as the loop of its client connections. Replies come in later steps of the loop, as from
 * another event loop, so no request is submitted from within a shard.
 */
record PortNode(Cluster cluster, NodeProcess process, RequestDelays delays) implements TaskLoop {
  @Override
  public void execute(Runnable task) {
    cluster.queue().after(0, () -> process.inLoop(task));
  }

  /** A clock that drifts may not be there yet, so it gets time to move before the next look. */
  @Override
  public Timer schedule(Runnable task, long delayNanos) {
    AtomicBoolean cancelled = new AtomicBoolean();
    Runnable due =
        () -> {
          if (!cancelled.get()) {
            task.run();
          }
        };
    cluster.queue().after(Math.max(0, delayNanos) + 1_000, () -> process.inLoop(due));
    return () -> cancelled.set(true);
  }

  @Override
  public long nanoTime() {
    return process.now().monotonicNanos();
  }

  @Override
  public boolean isCurrent() {
    return true;
  }

  @Override
  public boolean isStopping() {
    return !process.isAlive();
  }

  SegmentRouter router() {
    return cluster.sabotage().router(new PortRouter(this));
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
