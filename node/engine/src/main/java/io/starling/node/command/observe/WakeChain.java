package io.starling.node.command.observe;

import org.jspecify.annotations.Nullable;

/**
 * The wake-ups that follow from one write, directly or through the waiters that it serves. The
 * write's reply waits for them briefly, so that the writer's next command finds them served.
 */
public final class WakeChain {
  private final long startedNanos;
  private int open;
  private @Nullable Runnable whenDone;

  WakeChain(long startedNanos) {
    this.startedNanos = startedNanos;
  }

  /** Runs this once, when every woken waiter has come or the time is up. */
  public void whenDone(Runnable task) {
    whenDone = task;
  }

  long startedNanos() {
    return startedNanos;
  }

  boolean isOpen() {
    return open > 0;
  }

  void woken() {
    open++;
  }

  void arrived() {
    open--;
  }

  void release() {
    Runnable task = whenDone;
    whenDone = null;
    if (task != null) {
      task.run();
    }
  }
}
