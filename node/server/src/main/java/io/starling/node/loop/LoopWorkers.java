package io.starling.node.loop;

import io.netty.channel.EventLoop;
import io.starling.node.command.CommandServices;
import io.starling.node.command.engine.ScriptMeter;
import io.starling.node.transaction.RequestMemory;
import io.starling.node.transaction.Worker;
import io.starling.node.transaction.Workers;
import io.starling.storage.id.FeatureLevel;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The workers of one event loop. Their threads end when idle. The memory budget bounds their
 * number, since a request gets its first task with its share.
 */
final class LoopWorkers implements Workers {
  private static final Logger LOG = LoggerFactory.getLogger(LoopWorkers.class);
  private static final long IDLE_SECONDS = 30;

  /** A blocked task looks this often whether the node has stopped. */
  private static final long WAIT_SECONDS = 1;

  private final EventLoop eventLoop;
  private final LoopServices services;
  private final BugGuard bugs;
  private final Executor threads =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform()
              .name("starling-large-", 1)
              .daemon()
              .stackSize(ScriptMeter.LARGE_STACK_BYTES)
              .factory());

  LoopWorkers(EventLoop eventLoop, LoopServices services, BugGuard bugs) {
    this.eventLoop = eventLoop;
    this.services = services;
    this.bugs = bugs;
  }

  @Override
  public boolean areEnabled() {
    return services.node.level().current() >= FeatureLevel.ELASTIC;
  }

  @Override
  public RequestMemory memory() {
    return services.node.memory();
  }

  @Override
  public Worker open() {
    return new ThreadWorker();
  }

  private final class ThreadWorker implements Worker {
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final AtomicBoolean hasThread = new AtomicBoolean();
    private final WorkerServices own = new WorkerServices(this, services, eventLoop);

    @Override
    public void execute(Runnable task) {
      tasks.add(task);
      if (hasThread.compareAndSet(false, true)) {
        threads.execute(this::drain);
      }
    }

    private void drain() {
      do {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
          try {
            task.run();
          } catch (RuntimeException | StackOverflowError failure) {
            if (!eventLoop.isShuttingDown()) {
              LOG.error("Unexpected exception in a large request", failure);
            }
          }
        }
        hasThread.set(false);
      } while (!tasks.isEmpty() && hasThread.compareAndSet(false, true));
    }

    @Override
    public void inLoop(Runnable task) {
      eventLoop.execute(() -> bugs.run(task));
    }

    @Override
    public void runBlocking(Runnable task) {
      task.run();
    }

    @Override
    public void await(BooleanSupplier condition) {
      try {
        while (!condition.getAsBoolean()) {
          Runnable task = tasks.poll(WAIT_SECONDS, TimeUnit.SECONDS);
          if (task != null) {
            task.run();
          } else if (eventLoop.isShuttingDown()) {
            throw new IllegalStateException("the node has stopped");
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("a large request was interrupted", e);
      }
    }

    @Override
    public CommandServices services() {
      return own;
    }

    @Override
    public long cpuNanos() {
      return LoopMeter.processorNanos();
    }

    @Override
    public ScratchFile newScratchFile() {
      return TemporaryFile.in(services.node.scratchDirectory());
    }
  }
}
