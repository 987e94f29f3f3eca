package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.settings.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** A real node whose budget holds one of these values at a time. */
class LargeValuesIT {
  private static final int CLIENTS = 3;

  @Test
  void clientsQueueForMemoryAndAllSucceed(@TempDir Path data) throws Exception {
    byte[] value = new byte[10 << 20];
    new Random(1).nextBytes(value);
    try (RealNode node =
            RealNode.found(
                data, Map.of(Setting.REPLICAS, "1", Setting.LARGE_REQUEST_MEMORY, "32mb"));
        ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      node.awaitReady(1);
      List<Future<byte[]>> read = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        byte[] key = {(byte) ('a' + i)};
        read.add(clients.submit(() -> setAndGet(node, key, value)));
      }
      for (Future<byte[]> each : read) {
        assertArrayEquals(value, each.get());
      }

      try (Jedis client = node.client()) {
        JedisDataException tooLarge =
            assertThrows(JedisDataException.class, () -> client.mget("a", "b", "c", "a"));
        assertTrue(tooLarge.getMessage().contains("large-request-memory"), tooLarge.getMessage());
        assertEquals("OK", client.configSet("proto-max-bulk-len", "9mb"));
        JedisDataException tooLong =
            assertThrows(JedisDataException.class, () -> client.set(new byte[] {'a'}, value));
        assertTrue(tooLong.getMessage().contains("proto-max-bulk-len"), tooLong.getMessage());
        RealNode.await(
            "free memory",
            () -> client.info("memory"),
            info -> info.contains("large_request_memory:0\r"));
      }
    }
  }

  private static byte[] setAndGet(RealNode node, byte[] key, byte[] value) {
    try (Jedis client = node.client()) {
      assertEquals("OK", client.set(key, value));
      return client.get(key);
    }
  }
}
