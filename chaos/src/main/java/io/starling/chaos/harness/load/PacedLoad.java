package io.starling.chaos.harness.load;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Threads that each repeat a request on a schedule. A late request is sent as soon as possible and
 * keeps its due time, so a server pause counts against every request it delays (no coordinated
 * omission). One thread starts and stops the load.
 */
public final class PacedLoad implements AutoCloseable {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);

  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean stopped;
  private volatile @Nullable Exception failure;

  /** The work of one thread. */
  @FunctionalInterface
  public interface Sender {
    /** Sends the request that was due at this time, and returns when the next one is due. */
    long send(long dueNanos) throws IOException;
  }

  /** Starts another thread, whose first request is due after the delay. */
  public void start(long delayNanos, Sender sender) {
    String name = "load-" + threads.size();
    threads.add(Thread.ofPlatform().daemon().name(name).start(() -> run(delayNanos, sender)));
  }

  private void run(long delayNanos, Sender sender) {
    long dueNanos = System.nanoTime() + delayNanos;
    try {
      while (!stopped) {
        long waitNanos = dueNanos - System.nanoTime();
        if (waitNanos > 0) {
          LockSupport.parkNanos(waitNanos);
        } else {
          dueNanos = sender.send(dueNanos);
        }
      }
    } catch (IOException | RuntimeException failed) {
      failure = failed;
    }
  }

  /**
   * Stops sending and waits for the requests in flight.
   *
   * @throws IOException if a sender threw or hangs: the load was lower than requested
   */
  public void finish() throws IOException, InterruptedException {
    close();
    for (Thread thread : threads) {
      if (!thread.join(STOP_TIMEOUT)) {
        throw new IOException(thread.getName() + " did not stop within " + STOP_TIMEOUT);
      }
    }
    if (failure != null) {
      throw new IOException("load generator failed: " + failure, failure);
    }
  }

  /** Stops sending without waiting. */
  @Override
  public void close() {
    stopped = true;
    threads.forEach(LockSupport::unpark);
  }
}
