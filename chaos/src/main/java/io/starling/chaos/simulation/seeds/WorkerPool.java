package io.starling.chaos.simulation.seeds;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs tasks in parallel, with one thread per processor. */
public final class WorkerPool {
  private WorkerPool() {}

  /**
   * Does all tasks and hands over each result as it comes, in the caller's thread.
   *
   * @throws IllegalStateException if one of them breaks; nobody waits for the thousands behind it
   */
  public static <T> void work(Stream<Callable<T>> tasks, Consumer<T> results)
      throws InterruptedException {
    try (ExecutorService threads =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
      CompletionService<T> service = new ExecutorCompletionService<>(threads);
      List<Future<T>> submitted = tasks.map(service::submit).toList();
      for (int i = 0; i < submitted.size(); i++) {
        try {
          results.accept(service.take().get());
        } catch (ExecutionException broken) {
          threads.shutdownNow();
          throw new IllegalStateException("the simulator itself failed", broken.getCause());
        }
      }
    }
  }
}
