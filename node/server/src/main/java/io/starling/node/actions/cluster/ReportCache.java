package io.starling.node.actions.cluster;

import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shares each report between all its readers. A report is built only on demand, and at most once
 * per lifetime. Thread-safe.
 */
final class ReportCache {

  /** Beyond this, the report that was read longest ago is dropped. */
  static final int REPORTS_MAX = 64;

  private final Duration lifetime;
  private final Duration wait;
  private final LongSupplier nanoTime;
  private final LinkedHashMap<Object, Build> builds = new LinkedHashMap<>();

  /**
   * @param previous the successful build before this one, served if this one is slow
   */
  private record Build(
      long startNanos, CompletableFuture<Snapshot> result, @Nullable Build previous) {}

  /**
   * @param wait how long after the start of a build its readers give up
   */
  ReportCache(Duration lifetime, Duration wait, LongSupplier nanoTime) {
    this.lifetime = lifetime;
    this.wait = wait;
    this.nanoTime = nanoTime;
  }

  /**
   * Returns a report with its age.
   *
   * @param builder starts a build without blocking
   */
  Outcome read(Object key, Supplier<CompletableFuture<Snapshot>> builder) {
    try {
      Build build = current(key, builder);
      try {
        return await(build);
      } catch (TimeoutException slow) {
        Build previous = build.previous();
        if (previous == null) {
          throw slow;
        }
        return await(previous);
      }
    } catch (TimeoutException | RejectedExecutionException busy) {
      return new Refused("the report is not ready yet: retry in a few seconds");
    } catch (ExecutionException failed) {
      return new Refused("the report failed: " + failed.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Refused("the node is stopping");
    }
  }

  private Outcome await(Build build)
      throws InterruptedException, ExecutionException, TimeoutException {
    Snapshot snapshot = build.result().get(wait.toNanos() - ageNanos(build), TimeUnit.NANOSECONDS);
    return new Done(
        snapshot.toJson(
            System.currentTimeMillis(), TimeUnit.NANOSECONDS.toMillis(ageNanos(build))));
  }

  private synchronized Build current(Object key, Supplier<CompletableFuture<Snapshot>> builder) {
    Build build = builds.get(key);
    if (build == null || (build.result().isDone() && ageNanos(build) >= lifetime.toNanos())) {
      Build previous =
          build == null || build.result().isCompletedExceptionally()
              ? null
              : new Build(build.startNanos(), build.result(), null);
      build = new Build(nanoTime.getAsLong(), builder.get(), previous);
    }
    builds.putLast(key, build);
    if (builds.size() > REPORTS_MAX) {
      builds.pollFirstEntry();
    }
    return build;
  }

  private long ageNanos(Build build) {
    return nanoTime.getAsLong() - build.startNanos();
  }
}
