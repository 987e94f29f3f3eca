package io.starling.storage.segment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a task for each segment at start-up, on the processors that the caller leaves idle. Its
 * threads end with the last task.
 */
public final class SegmentTasks {
  /** Beyond this many, the disk is the limit. */
  private static final int HELPERS_MAX = 7;

  private final Queue<Integer> waiting;
  private final IntConsumer task;
  private final List<CompletableFuture<Void>> helpers = new ArrayList<>();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  private SegmentTasks(Collection<Integer> segments, IntConsumer task) {
    this.waiting = new ConcurrentLinkedQueue<>(segments);
    this.task = task;
  }

  /** Starts the threads. The caller must call {@link #finish} or {@link #await}. */
  public static SegmentTasks start(
      String threadName, Collection<Integer> segments, IntConsumer task) {
    return start(
        threadName,
        Math.min(HELPERS_MAX, Runtime.getRuntime().availableProcessors() - 1),
        segments,
        task);
  }

  static SegmentTasks start(
      String threadName, int helpers, Collection<Integer> segments, IntConsumer task) {
    SegmentTasks tasks = new SegmentTasks(segments, task);
    Thread.Builder threads = Thread.ofPlatform().name(threadName + "-", 1).daemon();
    for (int i = 0; i < Math.min(helpers, segments.size()); i++) {
      tasks.helpers.add(CompletableFuture.runAsync(tasks::work, threads::start));
    }
    return tasks;
  }

  /**
   * Takes part in the work, and returns when no task runs any more. If a task threw, no more were
   * begun, and this throws the same.
   */
  public void finish() {
    work();
    await();
  }

  /** The same, but the caller works only if there is no other thread. */
  public void await() {
    helpers.forEach(CompletableFuture::join);
    work();
    Throwable first = failure.get();
    if (first instanceof Error error) {
      throw error;
    }
    if (first instanceof RuntimeException exception) {
      throw exception;
    }
  }

  private void work() {
    try {
      for (Integer segment = waiting.poll(); segment != null; segment = waiting.poll()) {
        task.accept(segment);
      }
    } catch (RuntimeException | Error e) {
      waiting.clear();
      failure.compareAndSet(null, e);
    }
  }
}
