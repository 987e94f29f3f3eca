package io.starling.chaos.evaluation.lapse;

import io.starling.chaos.checker.Call;
import io.starling.chaos.harness.workload.Answer;
import io.starling.chaos.harness.workload.StoreClient;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Recorder;

/**
 * A thread that calls as the day has it. Calls are timed from when they were due, so that a node
 * that cannot keep up shows in all calls that it delays.
 */
final class DayCaller implements Runnable {
  private static final double READS = 0.95;
  private static final String VALUE = "v".repeat(4_000);

  /** What clients are sent for a call, on average. */
  static final double BYTES_OF_A_CALL = READS * VALUE.length();

  /**
   * What nodes send and receive in all for each byte that clients read: a written value comes to
   * the primary, leaves it twice, and comes to two backups.
   */
  static final double TRAFFIC_OF_A_BYTE_READ = 1 + 5 * (1 - READS) / READS;

  /** What is later than that is given up: what was overloaded gets air when the load is gone. */
  private static final long BEHIND_NANOS_MAX = 1_000_000_000;

  private final Schedule schedule;
  private final SegmentKeys keys;
  private final StoreClient client;
  private final Recorder latency;
  private final AtomicLong failures;
  private final int threads;
  private final SplittableRandom random;
  private volatile boolean stopped;

  DayCaller(
      Schedule schedule,
      SegmentKeys keys,
      StoreClient client,
      Recorder latency,
      AtomicLong failures,
      int threads,
      long seed) {
    this.schedule = schedule;
    this.keys = keys;
    this.client = client;
    this.latency = latency;
    this.failures = failures;
    this.threads = threads;
    this.random = new SplittableRandom(seed);
  }

  /**
   * Gives keys their values, so that reads find some.
   *
   * @throws IOException if one is refused
   */
  static void write(StoreClient client, List<String> keys) throws IOException {
    for (String key : keys) {
      Answer answer = client.call(new Call.Write(key, VALUE));
      if (answer.error().isPresent()) {
        throw new IOException(key + " cannot be written: " + answer.error().get());
      }
    }
  }

  /** From any thread: ends after the call under way. */
  void stop() {
    stopped = true;
  }

  @Override
  public void run() {
    long dueAt = System.nanoTime();
    while (!stopped) {
      long now = System.nanoTime();
      if (dueAt - now > 0) {
        LockSupport.parkNanos(dueAt - now);
      } else {
        call(dueAt);
        double interval = threads * schedule.intervalNanos(dueAt);
        dueAt = Math.max(dueAt, now - BEHIND_NANOS_MAX);
        dueAt += (long) (-Math.log(1 - random.nextDouble()) * interval);
      }
    }
  }

  private void call(long dueAt) {
    String key = keys.any(schedule.segment(dueAt, random), random);
    Call call = random.nextDouble() < READS ? new Call.Read(key) : new Call.Write(key, VALUE);
    Answer answer = client.call(call);
    latency.recordValue(Math.max(0, System.nanoTime() - dueAt));
    if (answer.error().isPresent()) {
      failures.incrementAndGet();
    }
  }
}
