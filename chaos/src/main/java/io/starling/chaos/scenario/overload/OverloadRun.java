package io.starling.chaos.scenario.overload;

import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;

/**
 * Runs one bulk load beside a bystander on each node: a client that sends one small command at a
 * time.
 */
final class OverloadRun {
  private static final Duration BYSTANDER_PAUSE = Duration.ofMillis(20);

  /** A step that may fail or wait. */
  interface Step {
    void run() throws IOException, InterruptedException;
  }

  private final List<ServerProcess> nodes;
  private final @Nullable String secret;
  private final BulkLoad load;
  private final LoadTally tally = new LoadTally();
  private volatile boolean stopWriting;
  private volatile boolean finished;

  OverloadRun(List<ServerProcess> nodes, @Nullable String secret, BulkLoad load) {
    this.nodes = nodes;
    this.secret = secret;
    this.load = load;
  }

  /**
   * @param meanwhile the load lasts as long as this
   * @param failovers counts the failovers of the cluster so far
   */
  OverloadReport.Row run(Step meanwhile, LongSupplier failovers) {
    long failoversBefore = failovers.getAsLong();
    long startNanos = System.nanoTime();
    try (ExecutorService bystanders = Executors.newCachedThreadPool()) {
      IntStream.range(0, nodes.size())
          .forEach(node -> bystanders.execute(() -> record(() -> standBy(node))));
      try (ExecutorService bulk = Executors.newCachedThreadPool()) {
        record(() -> startBulkClients(bulk));
        record(meanwhile);
        stopWriting = true;
      } finally {
        finished = true;
      }
    }
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    record(this::flush);
    return tally.row(load, seconds, failovers.getAsLong() - failoversBefore);
  }

  private void startBulkClients(ExecutorService threads) throws IOException {
    byte[] filler = new byte[load.valueBytes() - Long.BYTES];
    new SplittableRandom(1).nextBytes(filler);
    for (int number = 0; number < load.connections(); number++) {
      BulkClient client = new BulkClient(address(number), load, number, filler, tally);
      threads.execute(() -> record(client::read));
      threads.execute(() -> record(() -> client.write(secret, () -> stopWriting)));
    }
  }

  private void standBy(int node) throws InterruptedException {
    try (Jedis client = connect(node)) {
      for (long i = 0; !finished; i++) {
        String key = "bystander" + node + ":" + i / 2;
        long startNanos = System.nanoTime();
        boolean right =
            i % 2 == 0 ? "OK".equals(client.set(key, key)) : key.equals(client.get(key));
        tally.bystanderAnswered(System.nanoTime() - startNanos);
        if (!right) {
          tally.error("wrong reply to another client");
        }
        Thread.sleep(BYSTANDER_PAUSE);
      }
    }
  }

  private void flush() {
    try (Jedis client = connect(0)) {
      client.flushAll();
    }
  }

  private Jedis connect(int node) {
    Address address = address(node);
    return new Jedis(
        address.host(),
        address.port(),
        DefaultJedisClientConfig.builder()
            .password(secret)
            .timeoutMillis(BulkClient.TIMEOUT_MILLIS)
            .build());
  }

  private Address address(int client) {
    return nodes.get(client % nodes.size()).server().address(ClientPort.ANY_KEY);
  }

  private void record(Step step) {
    try {
      step.run();
    } catch (IOException | RuntimeException failed) {
      tally.error(failed.toString());
    } catch (InterruptedException interrupted) {
      tally.error("interrupted");
      Thread.currentThread().interrupt();
    }
  }
}
