package io.starling.chaos.harness.entries;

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
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Paced reads and writes of {@link Registers}, which check every reply. Each client gets a thread.
 * The caller must not give an entry to two writers. One thread starts and stops the load.
 */
public final class RegisterLoad implements AutoCloseable {
  /** Prevents a busy loop against a server that is down. */
  private static final long ERROR_PAUSE_NANOS = 5_000_000;

  private final Registers registers;
  private final PacedLoad load = new PacedLoad();
  private final List<AtomicReference<StoreClient>> clients = new ArrayList<>();

  /**
   * The entries that a stream of requests uses, and where its latencies and errors are recorded.
   *
   * @param perSecond the rate of all its clients together, which may change over time
   */
  public record Traffic(int first, int count, DoubleSupplier perSecond, LatencyRecorder recorder) {}

  public RegisterLoad(Registers registers) {
    this.registers = registers;
  }

  /** Starts equally many reads and writes of random entries. Each entry gets one writer. */
  public void startMixed(List<StoreClient> pool, Traffic traffic) {
    int threads = Math.min(pool.size(), traffic.count());
    start(
        pool.subList(0, threads),
        traffic,
        thread -> {
          int owned = Math.ceilDiv(traffic.count() - thread, threads);
          int first = traffic.first();
          SplittableRandom random = new SplittableRandom(31L * first + thread);
          return client ->
              random.nextBoolean()
                  ? registers.read(client, first + random.nextInt(traffic.count()))
                  : registers.write(client, first + thread + threads * random.nextInt(owned));
        });
  }

  /** Starts to read the entries in turn. */
  public void startReads(List<StoreClient> pool, Traffic traffic) {
    IntSupplier entries = inTurn(traffic);
    start(pool, traffic, thread -> client -> registers.read(client, entries.getAsInt()));
  }

  /** Starts to write the entries in turn. In the first pass, no write can hide a lost one. */
  public void startWrites(StoreClient writer, Traffic traffic) {
    IntSupplier entries = inTurn(traffic);
    start(
        List.of(writer), traffic, thread -> client -> registers.write(client, entries.getAsInt()));
  }

  private static IntSupplier inTurn(Traffic traffic) {
    AtomicLong sent = new AtomicLong();
    return () -> traffic.first() + Math.floorMod(sent.getAndIncrement(), traffic.count());
  }

  private void start(
      List<StoreClient> pool,
      Traffic traffic,
      IntFunction<Function<StoreClient, Answer>> requestOfThread) {
    LongSupplier intervalNanos =
        () -> (long) (1e9 * pool.size() / traffic.perSecond().getAsDouble());
    for (int thread = 0; thread < pool.size(); thread++) {
      Function<StoreClient, Answer> request = requestOfThread.apply(thread);
      AtomicReference<StoreClient> current = new AtomicReference<>(pool.get(thread));
      clients.add(current);
      load.start(
          intervalNanos.getAsLong() * thread / pool.size(),
          dueNanos -> {
            record(
                traffic.recorder(), request.apply(Objects.requireNonNull(current.get())), dueNanos);
            return dueNanos + intervalNanos.getAsLong();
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
  public void reconnect(int thread, StoreClient client) {
    if (thread < clients.size()) {
      clients.get(thread).set(client);
    }
  }

  /** Redirects that the clients followed; null if the library does not count them. */
  public @Nullable Long redirections() {
    List<OptionalLong> counts =
        clients.stream().map(each -> Objects.requireNonNull(each.get()).redirections()).toList();
    return counts.stream().allMatch(OptionalLong::isPresent)
        ? counts.stream().mapToLong(OptionalLong::orElseThrow).sum()
        : null;
  }

  /** Stops the load and waits for the requests in flight. */
  public void stop() throws IOException, InterruptedException {
    load.finish();
  }

  /** Stops the load without waiting. */
  @Override
  public void close() {
    load.close();
  }
}
