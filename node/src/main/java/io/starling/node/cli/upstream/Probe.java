package io.starling.node.cli.upstream;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A repeated request with at most one attempt in flight, so that a hung node delays no other. */
final class Probe<T> {
  private final Callable<T> request;
  private @Nullable FutureTask<T> attempt;

  Probe(Callable<T> request) {
    this.request = request;
  }

  /** Starts an attempt, unless the previous one has not been collected yet. */
  FutureTask<T> start() {
    FutureTask<T> current = attempt;
    if (current == null) {
      current = new FutureTask<>(request);
      attempt = current;
      Thread.startVirtualThread(current);
    }
    return current;
  }

  /** Collects the answer. An attempt that misses the deadline continues for the next call. */
  T await(long deadlineNanos) throws IOException, InterruptedException {
    try {
      T answer = start().get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      attempt = null;
      return answer;
    } catch (TimeoutException e) {
      throw new IOException("timed out", e);
    } catch (ExecutionException e) {
      attempt = null;
      throw e.getCause() instanceof IOException cause
          ? cause
          : new IOException("malformed response", e);
    }
  }
}
