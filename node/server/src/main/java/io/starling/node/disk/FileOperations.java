package io.starling.node.disk;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/**
 * Creates, unmaps and deletes the files of stores, in order and off the event loops. Unlike the
 * file thread's other tasks, these are not dropped at a stop: each may own a mapping and a file.
 *
 * <p>The queue holds a few operations for each store that is being resized or dropped.
 */
final class FileOperations implements Executor {
  private final Executor thread;
  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
  private volatile boolean inBackground;

  FileOperations(Executor thread) {
    this.thread = thread;
  }

  /**
   * Uses the thread from now on. Until then operations run at once: recovery has no loop to stall,
   * and may need the space of a replaced file.
   */
  void start() {
    inBackground = true;
  }

  @Override
  public void execute(Runnable operation) {
    if (inBackground) {
      waiting.add(operation);
      thread.execute(this::runNext);
    } else {
      operation.run();
    }
  }

  /** Runs what the thread has left, after it has ended. */
  void finish() {
    while (!waiting.isEmpty()) {
      runNext();
    }
  }

  private void runNext() {
    Runnable next = waiting.poll();
    if (next != null) {
      next.run();
    }
  }
}
