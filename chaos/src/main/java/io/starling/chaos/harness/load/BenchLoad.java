package io.starling.chaos.harness.load;

import io.starling.node.bench.Bench;
import io.starling.node.bench.BenchResult;
import io.starling.node.bench.Load;
import io.starling.node.bench.Target;
import io.starling.node.bench.Totals;
import java.io.IOException;
import java.time.Duration;
import java.util.function.IntUnaryOperator;

/**
 * A uniform load from the pipelining clients of {@code starling bench}, for rates beyond the
 * blocking clients of a {@link PacedLoad}.
 *
 * @param keyNumbers maps each index below {@code keyCount} to the number in the key's name
 * @param readRatio share of reads, 0 to 1
 */
public record BenchLoad(
    Target target,
    int keyCount,
    IntUnaryOperator keyNumbers,
    int valueBytes,
    int clients,
    double readRatio) {
  private static final int FILL_ATTEMPTS_MAX = 3;
  private static final int PENDING_MAX = 1000;

  /** Long enough for the JIT compilers of three nodes on two processors. */
  private static final Duration PEAK_WARM_UP = Duration.ofSeconds(25);

  private static final Duration PEAK_DURATION = Duration.ofSeconds(10);

  /** Fifty clients that send as many reads as writes. */
  public static BenchLoad of(Target target, int keyCount, int valueBytes) {
    return new BenchLoad(target, keyCount, IntUnaryOperator.identity(), valueBytes, 50, 0.5);
  }

  public BenchLoad withClients(int count, double reads) {
    return new BenchLoad(target, keyCount, keyNumbers, valueBytes, count, reads);
  }

  public BenchLoad withKeys(int[] numbers) {
    return new BenchLoad(target, numbers.length, i -> numbers[i], valueBytes, clients, readRatio);
  }

  /**
   * Writes every key, repeatedly if necessary: a new cluster may still be assigning primaries.
   *
   * @throws IOException if more than this share of the writes failed in every attempt
   */
  public void fill(double failedShareMax) throws IOException, InterruptedException {
    double failedMax = keyCount * failedShareMax;
    try (Bench bench = open(0, Duration.ofSeconds(1), 1)) {
      Totals totals = bench.fill();
      for (int i = 1; i < FILL_ATTEMPTS_MAX && totals.failureCount() > failedMax; i++) {
        totals = bench.fill();
      }
      checkFailures(totals, failedMax);
    }
  }

  /**
   * Runs a closed loop in which each client keeps {@code pipeline} requests in flight.
   *
   * @throws IOException if any measured request failed
   */
  public BenchResult closedLoop(int pipeline, Duration warmUp, Duration duration)
      throws IOException, InterruptedException {
    try (Bench bench = open(0, duration, pipeline)) {
      if (warmUp.isPositive()) {
        bench.warmUp(warmUp);
      }
      BenchResult result = bench.run((second, totals) -> {});
      checkFailures(result.totals(), 0);
      return result;
    }
  }

  /** Measures the closed-loop throughput after a warm-up, in requests per second. */
  public double peakRate(int pipeline) throws IOException, InterruptedException {
    return closedLoop(pipeline, PEAK_WARM_UP, PEAK_DURATION).answersPerSecond();
  }

  /** Warms up, then sends at a fixed rate in the background. */
  public RunningLoad start(int perSecond, Duration duration)
      throws IOException, InterruptedException {
    return RunningLoad.start(open(perSecond, duration, PENDING_MAX));
  }

  private Bench open(int rate, Duration duration, int pipeline) throws IOException {
    long seed = System.nanoTime();
    Load load =
        new Load(rate, duration, clients, pipeline, readRatio, keyCount, valueBytes, false, seed);
    return Bench.of(load, target, keyNumbers);
  }

  private void checkFailures(Totals totals, double failedMax) throws IOException {
    if (totals.failureCount() > failedMax) {
      throw new IOException("requests to " + target.addresses() + " failed: " + totals.failures());
    }
  }
}
