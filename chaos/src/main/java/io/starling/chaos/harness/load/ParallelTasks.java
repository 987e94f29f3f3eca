package io.starling.chaos.harness.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs numbered tasks round-robin on a fixed number of threads. */
public final class ParallelTasks {
  private ParallelTasks() {}

  /** A task. Threads and tasks are numbered from 0. */
  @FunctionalInterface
  public interface Task {
    void run(int thread, int number) throws IOException, InterruptedException;
  }

  /** Waits for all threads. A thread stops at its first failure, which is rethrown. */
  public static void run(int threads, int count, Task task)
      throws IOException, InterruptedException {
    try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
      List<Future<?>> running = new ArrayList<>();
      for (int i = 0; i < threads; i++) {
        int thread = i;
        running.add(
            pool.submit(() -> {
              for (int number = thread; number < count; number += threads) {
                task.run(thread, number);
              }
              return null;
            }));
      }
      for (Future<?> each : running) {
        each.get();
      }
    } catch (ExecutionException failed) {
      throw new IOException(failed.getCause());
    }
  }
}
