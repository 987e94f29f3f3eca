package io.starling.chaos.harness.load;

import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.node.bench.Bench;
import io.starling.storage.id.HashSlot;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.JedisClusterCRC16;

/**
 * Stores the keys of {@code starling bench} with random values, by {@code MSET} and one hash slot
 * after the other. That is much faster than single writes all over the keyspace.
 */
public final class BulkFill {
  private static final int THREADS = 8;
  private static final int BATCH_KEYS = 200;
  private static final int TIMEOUT_MILLIS = 30_000;
  private static final int ATTEMPTS_MAX = 50;
  private static final Duration RETRY_PAUSE = Duration.ofMillis(200);

  private BulkFill() {}

  /** Returns when every key has been acknowledged. The servers must speak Redis Cluster. */
  public static void run(ClusterUnderTest servers, int keys, int valueBytes)
      throws IOException, InterruptedException {
    List<IntStream.Builder> bySlot =
        Stream.generate(IntStream::builder).limit(HashSlot.COUNT).toList();
    for (int number = 0; number < keys; number++) {
      bySlot.get(JedisClusterCRC16.getSlot(Bench.key(number))).add(number);
    }
    Address seed = servers.addresses(ClientPort.CLUSTER).getFirst();
    JedisClientConfig config =
        DefaultJedisClientConfig.builder()
            .password(servers.password())
            .timeoutMillis(TIMEOUT_MILLIS)
            .build();
    try (var client =
        RedisClusterClient.builder()
            .nodes(Set.of(new HostAndPort(seed.host(), seed.port())))
            .clientConfig(config)
            .build()) {
      ParallelTasks.run(
          THREADS,
          HashSlot.COUNT,
          (thread, task) -> {
            // Concurrent tasks go to different segments.
            int slot = task % THREADS * (HashSlot.COUNT / THREADS) + task / THREADS;
            int[] numbers = bySlot.get(slot).build().toArray();
            for (int from = 0; from < numbers.length; from += BATCH_KEYS) {
              write(client, batch(numbers, from, valueBytes));
            }
          });
    }
  }

  private static byte[][] batch(int[] numbers, int from, int valueBytes) {
    SplittableRandom random = new SplittableRandom(numbers[from]);
    byte[][] pairs = new byte[2 * Math.min(BATCH_KEYS, numbers.length - from)][];
    for (int i = 0; i < pairs.length; i += 2) {
      pairs[i] = Bench.key(numbers[from + i / 2]);
      pairs[i + 1] = new byte[valueBytes];
      random.nextBytes(pairs[i + 1]);
    }
    return pairs;
  }

  /** Repeats after an error reply, because a new cluster may still be assigning primaries. */
  private static void write(UnifiedJedis client, byte[][] pairs)
      throws IOException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        client.mset(pairs);
        return;
      } catch (JedisDataException refused) {
        if (attempt == ATTEMPTS_MAX) {
          throw new IOException("could not store the entries: " + refused.getMessage(), refused);
        }
        Thread.sleep(RETRY_PAUSE);
      }
    }
  }
}
