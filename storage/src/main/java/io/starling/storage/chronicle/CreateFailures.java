package io.starling.storage.chronicle;

import io.starling.storage.directory.FileErrors;
import io.starling.storage.segment.StoreFullException;
import io.starling.storage.segment.StoreUnavailableException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports that a store or journal file could not be created. Thread-safe. */
public final class CreateFailures {
  private static final Logger LOG = LoggerFactory.getLogger(CreateFailures.class);

  /** Every write that needs the file fails in the same way. */
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final AtomicLong NEXT_LOG_NANOS = new AtomicLong(System.nanoTime());

  private CreateFailures() {}

  /** Logs the cause; returns a {@link StoreUnavailableException} unless the disk is full. */
  public static StoreFullException report(Path directory, Exception failure) {
    String message = "cannot create a file in " + directory + ": " + FileErrors.describe(failure);
    long now = System.nanoTime();
    long next = NEXT_LOG_NANOS.get();
    if (now - next >= 0 && NEXT_LOG_NANOS.compareAndSet(next, now + LOG_INTERVAL_NANOS)) {
      LOG.warn("Writes may fail: {}", message);
    }
    return FileErrors.isDiskFull(failure, directory)
        ? new StoreFullException(message)
        : new StoreUnavailableException(message);
  }
}
