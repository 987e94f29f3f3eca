package io.starling.chaos.simulation.world;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * A task that can be suspended. It has a thread, but only one of that thread and its caller runs at
 * any time, so the simulation stays deterministic.
 */
public final class Coroutine {
  private static final Executor THREADS =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().name("simulated-worker").daemon().factory());

  /** Unwinds a cancelled task. */
  private static final class Cancellation extends Error {
    private static final long serialVersionUID = 1L;

    Cancellation() {
      super(null, null, false, false);
    }
  }

  private final Semaphore taskMayRun = new Semaphore(0);
  private final Semaphore callerMayRun = new Semaphore(0);
  private @Nullable Throwable failure;
  private boolean done;
  private boolean cancelled;

  /** Runs a task until it ends or suspends itself, and throws what it throws. */
  public void start(Runnable task) {
    THREADS.execute(() -> {
      try {
        task.run();
      } catch (RuntimeException | Error thrown) {
        failure = thrown;
      }
      done = true;
      callerMayRun.release();
    });
    awaitTask();
  }

  /** To be called by the task. */
  public void suspend() {
    if (!cancelled) {
      callerMayRun.release();
      taskMayRun.acquireUninterruptibly();
    }
    if (cancelled) {
      throw new Cancellation();
    }
  }

  /** Like {@link #start}, for a suspended task. */
  public void resume() {
    taskMayRun.release();
    awaitTask();
  }

  /** Ends a suspended task. */
  public void cancel() {
    cancelled = true;
    resume();
  }

  public boolean isDone() {
    return done;
  }

  private void awaitTask() {
    callerMayRun.acquireUninterruptibly();
    if (failure instanceof RuntimeException exception && !cancelled) {
      throw exception;
    }
    if (failure instanceof Error error && !cancelled) {
      throw error;
    }
  }
}
