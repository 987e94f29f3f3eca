package io.starling.node.client.io;

import java.util.concurrent.Executor;

/** Runs tasks one at a time. Any thread. Two instances for one loop are equal. */
public interface TaskLoop extends Executor {
  /** A task that has not run yet. */
  @FunctionalInterface
  interface Timer {
    void cancel();
  }

  /** Unlike {@link #execute}, this lets sockets and due timers go first even without a delay. */
  Timer schedule(Runnable task, long delayNanos);

  /** A monotonic clock. */
  long nanoTime();

  /** Whether the caller runs in this loop. */
  boolean isCurrent();

  /** Whether it may refuse further tasks. */
  boolean isStopping();
}
