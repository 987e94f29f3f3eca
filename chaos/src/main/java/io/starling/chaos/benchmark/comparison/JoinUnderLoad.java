package io.starling.chaos.benchmark.comparison;

import static io.starling.chaos.report.Decimals.fixed;

import io.starling.chaos.benchmark.growth.GrowingCluster;
import io.starling.chaos.benchmark.growth.Growth;
import io.starling.chaos.benchmark.growth.PhasedRun;
import io.starling.chaos.benchmark.stage.Stage;
import io.starling.chaos.harness.load.BenchLoad;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;

/**
 * The same join with and without clients. The former uses the warm nodes that {@link
 * PipelinedReplication} left on the stage, if there are any.
 *
 * @param loadShare share of peak throughput to send
 */
record JoinUnderLoad(Comparison comparison, int entries, double loadShare, boolean oneSession)
    implements Part {
  /** Longer than any join; the load is stopped when the join has ended. */
  private static final Duration LOAD_MAX = Duration.ofMinutes(10);

  private static final int FLUSH_TIMEOUT_MILLIS = 30_000;

  private record Loaded(Growth join, String text) {}

  @Override
  public String run(Stage stage) throws IOException, InterruptedException {
    Optional<ClusterUnderTest> warm = stage.leftRunning();
    Loaded loaded;
    try (ClusterUnderTest nodes =
        warm.isPresent() ? warm.get() : stage.starlingWithSpare(oneSession)) {
      loaded = underLoad(nodes, warm.isPresent());
    }
    double seconds = loaded.join().secondsFromJoin();
    comparison.progress().println("join under load: " + fixed(seconds, 1) + " s");
    Growth idle = Join.starling().procedure().run(stage, entries);
    comparison.idleJoins().put(entries, idle);
    double idleSeconds = idle.secondsFromJoin();
    return String.format(
        Locale.ROOT,
        "**A join with %,d entries** of %d B takes %.1f s without load and %.1f s under load. %s",
        entries,
        Growth.VALUE_BYTES,
        idleSeconds,
        seconds,
        loaded.text());
  }

  private Loaded underLoad(ClusterUnderTest nodes, boolean warm)
      throws IOException, InterruptedException {
    if (warm) {
      flush(nodes);
    }
    BenchLoad clients = Growth.fill(nodes, entries);
    GrowingCluster cluster = GrowingCluster.settled(nodes);
    double peak =
        warm
            ? clients
                .closedLoop(1, Duration.ofSeconds(10), Duration.ofSeconds(4))
                .answersPerSecond()
            : clients.peakRate(1);
    int rate = Math.max(1, (int) (peak * loadShare));
    comparison.progress().println("sending " + fixed(rate, 0) + " requests/s");
    try (PhasedRun run = new PhasedRun(clients.start(rate, LOAD_MAX))) {
      run.baseline(Duration.ofSeconds(comparison.quick() ? 8 : 15));
      Growth join = run.join(cluster, entries).growth();
      String text =
          """
          %d cluster clients send %.0f %% of their closed-loop peak of %,.0f requests/s, half of them \
          writes. Latency counts from when a request was due.

          %s\
          """
              .formatted(clients.clients(), 100 * loadShare, peak, run.table());
      return new Loaded(join, text);
    }
  }

  private static void flush(ClusterUnderTest nodes) {
    Address address = nodes.addresses(ClientPort.ANY_KEY).getFirst();
    JedisClientConfig config =
        DefaultJedisClientConfig.builder()
            .password(nodes.password())
            .socketTimeoutMillis(FLUSH_TIMEOUT_MILLIS)
            .build();
    try (Jedis client = new Jedis(address.host(), address.port(), config)) {
      client.flushAll();
    }
  }
}
