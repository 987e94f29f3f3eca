package io.starling.chaos.benchmark.scale;

import static io.starling.chaos.report.Decimals.fixed;

import io.starling.chaos.benchmark.growth.GrowingCluster;
import io.starling.chaos.benchmark.growth.Growth;
import io.starling.chaos.benchmark.growth.JoinTimer;
import io.starling.chaos.harness.entries.SegmentKeys;
import io.starling.chaos.harness.load.BenchLoad;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.ProcessUsage;
import io.starling.chaos.harness.process.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Pipeline;

/** Measures one cluster, and reports each figure as soon as it is known. */
final class ScaleRun {
  static final int PIPELINE = 16;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(10);

  private final ScaleCase size;
  private final ClusterUnderTest nodes;
  private final BiConsumer<String, String> figures;

  /**
   * @param nodes three running nodes and a spare
   * @param figures takes the name and the value of each figure
   */
  ScaleRun(ScaleCase size, ClusterUnderTest nodes, BiConsumer<String, String> figures) {
    this.size = size;
    this.nodes = nodes;
    this.figures = figures;
  }

  void run(Duration warmUp, Duration duration) throws IOException, InterruptedException {
    GrowingCluster _ = GrowingCluster.settled(nodes);
    BenchLoad load = fill();
    // Reads come first: they bring back the pages that the kernel reclaimed during a long load.
    throughput("GET", load.withClients(load.clients(), 1), warmUp, duration);
    throughput("SET", load.withClients(load.clients(), 0), warmUp, duration);
    ServerProcess victim = nodes.members().getLast();
    failOver(victim);
    long begin = System.nanoTime();
    victim.start();
    nodes.awaitReady(TIMEOUT);
    figures.accept("restart after kill -9, s", fixed(secondsSince(begin), 1));
    Growth join =
        GrowingCluster.settled(nodes).timeJoin(size.keys(), JoinTimer.FAST_POLL, TIMEOUT).growth();
    figures.accept("join, s", fixed(join.secondsFromJoin(), 1));
    figures.accept("join, CPU us/copy", fixed(join.cpuMicros(), 1));
  }

  private BenchLoad fill() throws IOException, InterruptedException {
    double empty = mean(ProcessUsage::residentBytes);
    figures.accept("resident memory of an empty node, MiB", fixed(empty / (1 << 20), 0));
    long begin = System.nanoTime();
    BenchLoad load = Growth.fill(nodes, size.keys());
    figures.accept("loading with MSET, keys/s", fixed(size.keys() / secondsSince(begin), 0));
    figures.accept(
        "added resident memory, B/key",
        fixed((mean(ProcessUsage::residentBytes) - empty) / size.keys(), 0));
    figures.accept(
        "memory outside mapped files, MiB", fixed(mean(ProcessUsage::ownBytes) / (1 << 20), 0));
    return load;
  }

  private void throughput(String command, BenchLoad load, Duration warmUp, Duration duration)
      throws IOException, InterruptedException {
    figures.accept(
        command + "/s", fixed(load.closedLoop(PIPELINE, warmUp, duration).answersPerSecond(), 0));
  }

  /** Times from the kill until every segment has acknowledged a write through a survivor. */
  private void failOver(ServerProcess victim) throws IOException, InterruptedException {
    List<String> keys =
        SegmentKeys.ofBench(size.segments()).firstOfEach(1).stream().map(List::getFirst).toList();
    Address address = nodes.addresses(ClientPort.ANY_KEY).getFirst();
    JedisClientConfig config =
        DefaultJedisClientConfig.builder()
            .password(nodes.password())
            .socketTimeoutMillis((int) TIMEOUT.toMillis())
            .build();
    try (Jedis client = new Jedis(address.host(), address.port(), config)) {
      writeAll(client, keys); // keeps the client's start out of the figure
      long begin = System.nanoTime();
      victim.kill();
      writeAll(client, keys);
      figures.accept("failover of all segments, s", fixed(secondsSince(begin), 2));
    }
  }

  private static void writeAll(Jedis client, List<String> keys)
      throws IOException, InterruptedException {
    long begin = System.nanoTime();
    for (List<String> left = write(client, keys); !left.isEmpty(); left = write(client, left)) {
      if (secondsSince(begin) > TIMEOUT.toSeconds()) {
        throw new IOException(
            left.size() + " segments took no write for " + TIMEOUT.toSeconds() + " s");
      }
      Thread.sleep(RETRY_PAUSE);
    }
  }

  /** Returns the keys whose write was not acknowledged. */
  private static List<String> write(Jedis client, List<String> keys) {
    try (Pipeline pipeline = client.pipelined()) {
      keys.forEach(key -> pipeline.set(key, key));
      List<Object> replies = pipeline.syncAndReturnAll();
      return IntStream.range(0, keys.size())
          .filter(i -> !"OK".equals(replies.get(i)))
          .mapToObj(keys::get)
          .toList();
    }
  }

  private double mean(ToLongFunction<ProcessUsage> figure) throws IOException {
    long sum = 0;
    for (ServerProcess node : nodes.members()) {
      sum += figure.applyAsLong(node.usage());
    }
    return (double) sum / nodes.members().size();
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }
}
