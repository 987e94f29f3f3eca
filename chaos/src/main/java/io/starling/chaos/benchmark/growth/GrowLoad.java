package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.entries.Registers;
import io.starling.chaos.harness.load.LatencyRecorder;
import io.starling.chaos.harness.load.PacedLoad;
import io.starling.chaos.harness.workload.Answer;
import io.starling.chaos.harness.workload.StoreClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The load of {@code grow}: equally many reads and writes, with every reply checked. Each entry is
 * written by only one thread, as {@link Registers} requires.
 */
final class GrowLoad {
  /** Prevents a busy loop against a server that is down. */
  private static final long ERROR_PAUSE_NANOS = 5_000_000;

  private final Registers registers;
  private final Meter meter;
  private final PacedLoad load = new PacedLoad();
  private final List<AtomicReference<StoreClient>> clients = new ArrayList<>();

  GrowLoad(Registers registers, Meter meter) {
    this.registers = registers;
    this.meter = meter;
  }

  /** Starts one thread per client on {@code count} entries from {@code first}, at a total rate. */
  void start(List<StoreClient> pool, int first, int count, double perSecond) {
    int threads = Math.min(pool.size(), count);
    long intervalNanos = (long) (1e9 * threads / perSecond);
    LatencyRecorder recorder = meter.recorder(registers.entries().isLarge(first));
    for (int i = 0; i < threads; i++) {
      int firstOwned = first + i;
      int owned = Math.ceilDiv(count - i, threads);
      SplittableRandom random = new SplittableRandom(31L * first + i);
      AtomicReference<StoreClient> current = new AtomicReference<>(pool.get(i));
      clients.add(current);
      load.start(
          intervalNanos * i / threads,
          dueNanos -> {
            StoreClient client = Objects.requireNonNull(current.get());
            Answer answer =
                random.nextBoolean()
                    ? registers.read(client, first + random.nextInt(count))
                    : registers.write(client, firstOwned + threads * random.nextInt(owned));
            record(recorder, answer, dueNanos);
            return dueNanos + intervalNanos;
          });
    }
  }

  private static void record(LatencyRecorder recorder, Answer answer, long dueNanos) {
    if (answer.error().isPresent()) {
      recorder.failed(answer.error().get());
      LockSupport.parkNanos(ERROR_PAUSE_NANOS);
    } else {
      recorder.completed(System.nanoTime() - dueNanos);
    }
  }

  /** Switches a thread, if it exists, to another client after its current request. */
  void reconnect(int thread, StoreClient client) {
    if (thread < clients.size()) {
      clients.get(thread).set(client);
    }
  }

  /** Redirects that the clients followed; null if the library does not count them. */
  @Nullable Long redirections() {
    List<OptionalLong> counts =
        clients.stream().map(each -> Objects.requireNonNull(each.get()).redirections()).toList();
    return counts.stream().allMatch(OptionalLong::isPresent)
        ? counts.stream().mapToLong(OptionalLong::orElseThrow).sum()
        : null;
  }

  /** Stops the load and waits for the requests in flight. */
  void stop() throws IOException, InterruptedException {
    load.finish();
  }
}
