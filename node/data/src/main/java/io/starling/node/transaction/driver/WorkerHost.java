package io.starling.node.transaction.driver;

import io.starling.node.command.CommandServices;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.transaction.Worker;
import io.starling.storage.keyspace.TransactionId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Lets the runs of one large request work on its worker. Steps leave through the event loop. */
final class WorkerHost implements RunHost {
  private final TransactionDriver loop;
  private final Worker worker;
  private final MemoryShare memory;
  private final long id;
  private final AtomicBoolean tickIsQueued = new AtomicBoolean();
  private final List<Runnable> delayed = new ArrayList<>();
  private long attempts;

  WorkerHost(TransactionDriver loop, Worker worker, MemoryShare memory, long id) {
    this.loop = loop;
    this.worker = worker;
    this.memory = memory;
    this.id = id;
  }

  Worker worker() {
    return worker;
  }

  MemoryShare memory() {
    return memory;
  }

  /** The request is answered. Its last steps may go on, and must not keep its data on the heap. */
  void release() {
    delayed.clear();
    memory.release();
  }

  /** Called in the event loop. */
  void tick() {
    if (tickIsQueued.compareAndSet(false, true)) {
      worker.execute(this::queueDelayed);
    }
  }

  /** Each is a task of its own, since it may block. */
  private void queueDelayed() {
    tickIsQueued.set(false);
    delayed.forEach(worker::execute);
    delayed.clear();
  }

  @Override
  public long nanos() {
    return loop.nanos();
  }

  @Override
  public long wallMillis() {
    return loop.wallMillis();
  }

  @Override
  public CommandServices services() {
    return worker.services();
  }

  @Override
  public TransactionCounters counters() {
    return loop.counters();
  }

  @Override
  public StepSender newAttempt(WriteLevel level) {
    SegmentRouter router =
        (request, receiver) ->
            worker.inLoop(() ->
                loop.router()
                    .submit(request, reply -> worker.execute(() -> receiver.receive(reply))));
    return new StepSender(router, new TransactionId(id, ++attempts), level);
  }

  @Override
  public void execute(LockingRun run, Runnable action) {
    if (run.isFinished()) {
      return;
    }
    boolean ended = false;
    try {
      action.run();
      ended = true;
    } finally {
      if (!ended) {
        run.abort(TransactionDriver.INTERNAL_ERROR);
      }
    }
  }

  @Override
  public void executeAtNextTick(LockingRun run, Runnable action) {
    delayed.add(() -> execute(run, action));
  }

  /** A large run accounts for its memory itself. */
  @Override
  public boolean reserve(long moreBytes) {
    return true;
  }
}
