package io.starling.chaos.harness.traffic;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A thread that submits a batch of requests at a fixed interval, whatever becomes of the earlier
 * ones. Latency counts from when a request was due, and so does the second that it belongs to.
 * Seconds are numbered from 0. One thread controls the loop.
 */
public final class OpenLoop implements AutoCloseable {
  static final long SECOND_NANOS = 1_000_000_000;

  /** The usual time between two batches. */
  public static final Duration INTERVAL = Duration.ofMillis(5);

  /** Longer than any request can be pending. */
  private static final Duration RESULT_TIMEOUT = Duration.ofSeconds(30);

  private final PipelinedClient client;
  private final ConcurrentSkipListMap<Integer, Traffic> schedule = new ConcurrentSkipListMap<>();
  private final long batchNanos;
  private final long startNanos = System.nanoTime();
  private final Thread thread;
  private volatile boolean stopped;

  // Of the loop's thread.
  private final SplittableRandom random = new SplittableRandom(2);
  private final List<DueSecond> begun = new ArrayList<>();
  private long batches;
  private double owed;

  // Guarded by this. Only the loop's thread changes them.
  private final List<DueSecond> complete = new ArrayList<>();
  private @Nullable Exception failure;

  private OpenLoop(PipelinedClient client, Traffic first, Duration interval) {
    this.client = client;
    this.batchNanos = interval.toNanos();
    schedule.put(0, first);
    thread = Thread.ofPlatform().daemon().name("open-loop").unstarted(this::run);
  }

  /** Takes over the client until {@link #close}. */
  public static OpenLoop start(PipelinedClient client, Traffic first) {
    return start(client, first, INTERVAL);
  }

  /** The same with another interval, which must divide a second. */
  public static OpenLoop start(PipelinedClient client, Traffic first, Duration interval) {
    OpenLoop loop = new OpenLoop(client, first, interval);
    loop.thread.start();
    return loop;
  }

  /** Changes the traffic at the start of a future second. */
  public void schedule(int second, Traffic traffic) {
    schedule.put(second, traffic);
  }

  /** The first second that has not begun. */
  public int nextSecond() {
    return secondOf(System.nanoTime()) + 1;
  }

  /** The time until a second begins; negative if it has. */
  public Duration until(int second) {
    return Duration.ofNanos(startNanos + second * SECOND_NANOS - System.nanoTime());
  }

  public void sleepUntil(int second) throws InterruptedException {
    Thread.sleep(until(second));
  }

  /** How many seconds have a {@link #result} without waiting. */
  public synchronized int completeSeconds() {
    return complete.size();
  }

  /**
   * Waits until a second has passed and all its requests have ended.
   *
   * @throws IOException if the client has failed, so that the load was not as scheduled
   */
  public synchronized DueSecond result(int second) throws IOException, InterruptedException {
    while (complete.size() <= second) {
      requireNoFailure();
      long leftNanos = until(second).plus(RESULT_TIMEOUT).toNanos();
      if (leftNanos <= 0) {
        throw new IOException("the client has no result for second " + second);
      }
      TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
    }
    return complete.get(second);
  }

  private synchronized void requireNoFailure() throws IOException {
    if (failure != null) {
      throw new IOException("the client failed: " + failure.getMessage(), failure);
    }
  }

  private int secondOf(long nanos) {
    return (int) ((nanos - startNanos) / SECOND_NANOS);
  }

  private long nextBatchNanos() {
    return startNanos + batches * batchNanos;
  }

  private void run() {
    PipelinedClient.Listener listener = this::ended;
    try {
      while (!stopped || client.pending() > 0) {
        long now = System.nanoTime();
        while (!stopped && now - nextBatchNanos() >= 0) {
          submitBatch(now);
        }
        client.poll(Math.max(1, Math.ceilDiv(nextBatchNanos() - now, 1_000_000)), listener);
        publish();
      }
    } catch (IOException | RuntimeException failed) {
      synchronized (this) {
        failure = failed;
        notifyAll();
      }
    }
  }

  private void submitBatch(long nowNanos) {
    long dueNanos = nextBatchNanos();
    int number = secondOf(dueNanos);
    if (number == begun.size()) {
      begun.add(new DueSecond());
    }
    DueSecond second = begun.get(number);
    second.clientLagNanos = Math.max(second.clientLagNanos, nowNanos - dueNanos);
    Traffic traffic = Objects.requireNonNull(schedule.floorEntry(number)).getValue();
    owed += traffic.perSecond().applyAsDouble((dueNanos - startNanos) / 1e9) * batchNanos / 1e9;
    for (; owed >= 1; owed--) {
      second.pending++;
      client.submit(traffic.draw(random, dueNanos));
    }
    batches++;
  }

  private void ended(Request request, long nowNanos, @Nullable String error) {
    DueSecond second = begun.get(secondOf(request.dueNanos));
    second.pending--;
    second.add(nowNanos - request.dueNanos, error);
  }

  private synchronized void publish() {
    while (complete.size() < secondOf(nextBatchNanos())
        && begun.get(complete.size()).pending == 0) {
      complete.add(begun.get(complete.size()));
      notifyAll();
    }
  }

  /** Stops, waits for the pending requests, and gives the client back. */
  @Override
  public void close() throws IOException {
    stopped = true;
    try {
      if (!thread.join(RESULT_TIMEOUT)) {
        throw new IOException("the client did not stop");
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while stopping the client", interrupted);
    }
    requireNoFailure();
  }
}
