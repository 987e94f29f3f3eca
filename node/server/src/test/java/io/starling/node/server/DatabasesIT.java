package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.settings.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

class DatabasesIT {
  @TempDir private Path data;

  @Test
  void databasesSpanAllSegmentsAndSurviveARestart() throws Exception {
    try (RealNode node = RealNode.found(data, Map.of(Setting.REPLICAS, "1"))) {
      node.awaitReady(1);
      try (Jedis client = node.client()) {
        for (int database = 0; database < 3; database++) {
          client.select(database);
          for (int key = 0; key < 10 + database; key++) {
            client.set("k" + key, "in " + database);
          }
        }
        assertTrue(client.clientList().contains(" db=2 "));
        client.flushDB();
        assertNull(client.randomKey());
        client.swapDB(0, 9);
      }
      node.stop();
      try (RealNode restarted = node.restart()) {
        restarted.awaitReady(1);
        checkAfterRestart(restarted);
      }
    }
  }

  private static void checkAfterRestart(RealNode node) {
    try (Jedis client = node.client();
        Jedis cluster = new Jedis("127.0.0.1", node.clusterPort())) {
      assertEquals(
          List.of(
              "# Keyspace", "db1:keys=11,expires=0,avg_ttl=0", "db9:keys=10,expires=0,avg_ttl=0"),
          client.info("keyspace").lines().toList());
      client.select(9);
      assertEquals("in 0", client.get("k3"));
      assertEquals(10, client.keys("*").size());
      for (Runnable refused :
          List.<Runnable>of(
              () -> cluster.swapDB(0, 9),
              () -> cluster.move("k", 1),
              () -> cluster.copy("k", "k", 1, false))) {
        assertTrue(
            assertThrows(JedisDataException.class, refused::run)
                .getMessage()
                .endsWith("not allowed in cluster mode"));
      }
      cluster.flushAll();
      assertEquals(0, client.dbSize());
    }
  }
}
