package io.starling.chaos.evaluation.comparison;

import io.starling.node.cli.CommandFailedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Executes the runs that have no saved result on all cores, saves them, and reports progress. */
final class RunQueue {
  private final ResultStore store;
  private final Consumer<String> progress;
  private final List<Callable<String>> pending = new ArrayList<>();
  private int reused;

  RunQueue(ResultStore store, Consumer<String> progress) {
    this.store = store;
    this.progress = progress;
  }

  /**
   * Queues a run unless its result is saved.
   *
   * @param name shown as progress
   * @param parameters with the name, everything that the result depends on except the build
   * @return complete once {@link #runAll} has returned
   */
  <T> Future<T> add(String name, String parameters, Class<T> type, Supplier<T> run)
      throws IOException {
    String key = name + " " + parameters;
    Optional<T> saved = store.find(key, type);
    if (saved.isPresent()) {
      reused++;
      return CompletableFuture.completedFuture(saved.get());
    }
    CompletableFuture<T> future = new CompletableFuture<>();
    pending.add(() -> {
      T result = execute(name, run);
      store.save(key, result);
      future.complete(result);
      return name;
    });
    return future;
  }

  private static <T> T execute(String name, Supplier<T> run) throws CommandFailedException {
    try {
      return run.get();
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(name + ": " + e.getMessage());
    }
  }

  /** After a failure, runs in progress finish and no others start. */
  void runAll() throws IOException, InterruptedException, CommandFailedException {
    int total = reused + pending.size();
    progress.accept("%d of %d runs are already saved".formatted(reused, total));
    long startNanos = System.nanoTime();
    ExecutorService pool = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    try {
      CompletionService<String> finished = new ExecutorCompletionService<>(pool);
      pending.forEach(finished::submit);
      // Lets the cluster of a finished run be collected.
      pending.clear();
      for (int done = reused + 1; done <= total; done++) {
        String name = finished.take().get();
        progress.accept(
            "[%d/%d, %d s] %s"
                .formatted(
                    done,
                    total,
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos),
                    name));
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException cause) {
        throw cause;
      }
      if (e.getCause() instanceof CommandFailedException cause) {
        throw cause;
      }
      throw new IllegalStateException("a simulation failed: " + e.getCause(), e);
    } finally {
      pool.shutdownNow();
      pool.close();
    }
  }
}
