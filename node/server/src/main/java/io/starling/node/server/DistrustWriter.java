package io.starling.node.server;

import io.starling.node.ping.Distrust;
import io.starling.node.platform.Threads;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link DistrustFile} current, on a thread that exists only while there is something to
 * write. One update waits at most, since each writes the latest state. Safe in any thread.
 */
final class DistrustWriter {
  private static final Logger LOG = LoggerFactory.getLogger(DistrustWriter.class);
  private static final long IDLE_SECONDS = 30;
  private static final long CLOSE_MILLIS_MAX = 1000;

  private final DistrustFile file;
  private final Supplier<@Nullable Distrust> latest;
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          0,
          1,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          Threads.daemon("starling-clock"),
          new ThreadPoolExecutor.DiscardPolicy());
  private volatile @Nullable Distrust stored;
  private volatile boolean failing;

  /**
   * @param latest gives what the file holds, until that changes
   */
  DistrustWriter(DistrustFile file, Supplier<@Nullable Distrust> latest) {
    this.file = file;
    this.latest = latest;
    this.stored = latest.get();
  }

  /** Does not block. A write that fails is repeated at the next call. */
  void update() {
    if (failing || !Objects.equals(latest.get(), stored)) {
      thread.execute(this::write);
    }
  }

  private void write() {
    Distrust distrust = latest.get();
    try {
      file.write(distrust);
      stored = distrust;
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.warn("Cannot update the file {}; retrying: {}", DistrustFile.NAME, e.toString());
      }
      failing = true;
    }
  }

  void close() {
    update();
    thread.shutdown();
    try {
      boolean _ = thread.awaitTermination(CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }
}
