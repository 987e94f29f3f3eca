package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.entries.Registers;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ServerUnderTest;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Reads stored entries through the plain port of one node, without retries, on its own thread. */
final class NodeReader implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(40);

  private final Thread thread;

  /**
   * @param failed receives the text of each error, on the reader's thread
   */
  NodeReader(ServerUnderTest node, Registers stored, Duration timeout, Consumer<String> failed) {
    thread =
        Thread.ofPlatform()
            .daemon()
            .name("reader-" + node.name())
            .start(() ->
                run(node, stored, timeout, error -> failed.accept(node.name() + ": " + error)));
  }

  private static void run(
      ServerUnderTest node, Registers stored, Duration timeout, Consumer<String> failed) {
    Address address = node.address(ClientPort.ANY_KEY);
    var config =
        DefaultJedisClientConfig.builder()
            .password(node.password())
            .timeoutMillis((int) timeout.toMillis())
            .build();
    SplittableRandom random = new SplittableRandom(address.port());
    try (Jedis client = new Jedis(address.host(), address.port(), config)) {
      while (!Thread.currentThread().isInterrupted()) {
        int entry = random.nextInt(stored.entries().total());
        try {
          boolean _ =
              stored.judge(entry, stored.oldest(entry), client.get(stored.entries().key(entry)));
        } catch (JedisDataException refused) {
          failed.accept(String.valueOf(refused.getMessage()));
        }
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    } catch (JedisException broken) {
      failed.accept(broken.toString());
    }
  }

  /** Waits for the read in flight. */
  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
