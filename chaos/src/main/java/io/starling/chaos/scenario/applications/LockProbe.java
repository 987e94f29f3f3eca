package io.starling.chaos.scenario.applications;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.chaos.application.ApplicationClient;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.Poll;
import io.starling.storage.id.SegmentLayout;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Measures through one node how long locks outlast a fault. */
record LockProbe(Address node, SegmentLayout layout) {
  private static final int REPLY_TIMEOUT_MILLIS = 4_000;

  /**
   * Waits until every segment serves, and returns how much longer it takes until every key can be
   * read. KEYS waits for prepared transactions, and EXISTS for any lock on its keys.
   */
  Duration measure(Duration timeout) throws IOException, InterruptedException {
    String[] unused = unusedKeyOfEachSegment();
    if (!Poll.until(timeout, () -> succeeds(client -> client.exists(unused)))) {
      throw new IOException("some segments do not serve after " + timeout.toSeconds() + " s");
    }
    long servingNanos = System.nanoTime();
    if (!Poll.until(timeout, () -> succeeds(LockProbe::readAllKeys))) {
      throw new IOException("some keys are still locked after " + timeout.toSeconds() + " s");
    }
    return Duration.ofNanos(System.nanoTime() - servingNanos);
  }

  private static void readAllKeys(Jedis client) {
    String[] keys = client.keys("*").toArray(String[]::new);
    if (keys.length > 0) {
      client.exists(keys);
    }
  }

  private String[] unusedKeyOfEachSegment() {
    Map<Integer, String> keys = new TreeMap<>();
    for (int i = 0; keys.size() < layout.segmentCount(); i++) {
      String key = "unused" + i;
      keys.putIfAbsent(layout.segmentOfKey(key.getBytes(UTF_8)), key);
    }
    return keys.values().toArray(String[]::new);
  }

  private boolean succeeds(Consumer<Jedis> read) {
    try (Jedis client = new Jedis(node.host(), node.port(), REPLY_TIMEOUT_MILLIS)) {
      client.select(ApplicationClient.Request.DATABASE);
      read.accept(client);
      return true;
    } catch (JedisException unavailable) {
      return false;
    }
  }
}
