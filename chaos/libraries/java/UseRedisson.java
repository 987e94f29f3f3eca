import static java.util.concurrent.TimeUnit.SECONDS;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.redisson.Redisson;
import org.redisson.api.BatchOptions;
import org.redisson.api.RLock;
import org.redisson.api.RateType;
import org.redisson.api.RedissonClient;
import org.redisson.api.TransactionOptions;
import org.redisson.config.Config;

/** Locks, collections, messages and transactions. Needs {@code java -ea}. */
final class UseRedisson {
  public static void main(String[] arguments) throws Exception {
    Config config = new Config();
    config.useSingleServer().setAddress(System.getenv("REDIS_URL"));
    RedissonClient client = Redisson.create(config);
    try {
      for (RLock lock :
          List.of(
              client.getLock("plain"),
              client.getFairLock("fair"),
              client.getReadWriteLock("shared").writeLock())) {
        countUnder(lock, client);
      }
      collections(client);
      messages(client);
      transactions(client);
    } finally {
      client.shutdown();
    }
  }

  private static void countUnder(RLock lock, RedissonClient client) {
    var counter = client.<Integer>getBucket("counter");
    counter.set(0);
    IntStream.range(0, 30)
        .parallel()
        .forEach(
            i -> {
              lock.lock();
              try {
                counter.set(counter.get() + 1);
              } finally {
                lock.unlock();
              }
            });
    assert counter.get() == 30;
  }

  private static void collections(RedissonClient client) {
    var cache = client.getMapCache("cache");
    cache.put("key", "value", 600, SECONDS);
    assert cache.get("key").equals("value") && cache.remainTimeToLive("key") > 0;
    var filter = client.getBloomFilter("filter");
    filter.tryInit(1_000, 0.001);
    filter.add("in");
    assert filter.contains("in") && !filter.contains("out");
    var limiter = client.getRateLimiter("limiter");
    limiter.trySetRate(RateType.OVERALL, 5, Duration.ofHours(1));
    assert IntStream.range(0, 20).filter(i -> limiter.tryAcquire()).count() == 5;
  }

  private static void messages(RedissonClient client) throws Exception {
    var moved = client.getBlockingQueue("todo").takeLastAndOfferFirstToAsync("doing");
    client.getQueue("todo").add("job");
    assert moved.get(10, SECONDS).equals("job") && client.getQueue("doing").contains("job");
    var heard = new CompletableFuture<String>();
    client.getTopic("news").addListener(String.class, (channel, text) -> heard.complete(text));
    client.getTopic("news").publish("hello");
    assert heard.get(10, SECONDS).equals("hello");
  }

  private static void transactions(RedissonClient client) {
    var batch =
        client.createBatch(
            BatchOptions.defaults().executionMode(BatchOptions.ExecutionMode.IN_MEMORY_ATOMIC));
    batch.getAtomicLong("from").addAndGetAsync(-5);
    batch.getAtomicLong("to").addAndGetAsync(5);
    assert batch.execute().getResponses().equals(List.of(-5L, 5L));
    var transaction = client.createTransaction(TransactionOptions.defaults());
    transaction.getMap("orders").put("id", "book");
    transaction.getSet("open").add("id");
    transaction.commit();
    assert client.getMap("orders").get("id").equals("book") && client.getSet("open").contains("id");
  }
}
