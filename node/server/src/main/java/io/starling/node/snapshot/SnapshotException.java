package io.starling.node.snapshot;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A snapshot cannot be completed. The message is for the operator. */
public final class SnapshotException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final Duration STEP = Duration.ofSeconds(2);
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotException.class);

  public SnapshotException(String reason) {
    super(reason);
  }

  /** What to tell the operator. Logs the stack of any other kind of exception. */
  public static String reasonOf(Throwable thrown) {
    if (!(thrown instanceof SnapshotException)) {
      LOG.warn("Exception in a snapshot", thrown);
    }
    return Objects.requireNonNullElse(thrown.getMessage(), thrown.toString());
  }

  /** Like the other {@code await}, and runs a task every two seconds meanwhile. */
  static <T> T await(CompletableFuture<T> future, Duration limit, String what, Runnable waiting) {
    for (Duration left = limit; left.compareTo(STEP) > 0; left = left.minus(STEP)) {
      CompletableFuture<Boolean> ended =
          future
              .handle((result, thrown) -> true)
              .completeOnTimeout(false, STEP.toMillis(), TimeUnit.MILLISECONDS);
      if (await(ended, limit, what)) {
        return await(future, limit, what);
      }
      waiting.run();
    }
    throw new SnapshotException("waited " + limit.toSeconds() + " seconds for " + what);
  }

  /** Waits for a result, and turns all other outcomes into this exception. */
  static <T> T await(Future<T> future, Duration limit, String what) {
    try {
      return future.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw new SnapshotException(reasonOf(Objects.requireNonNullElse(e.getCause(), e)));
    } catch (TimeoutException e) {
      throw new SnapshotException("waited " + limit.toSeconds() + " seconds for " + what);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SnapshotException("interrupted while waiting for " + what);
    }
  }
}
