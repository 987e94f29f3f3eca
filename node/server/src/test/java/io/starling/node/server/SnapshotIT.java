package io.starling.node.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.RedisProcess;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

class SnapshotIT {
  private static final int ACCOUNTS = 16;

  /** Far more than the sockets hold, so a client that does not read stops the transfer. */
  private static final int BALLAST_KEYS = 400;

  private static final String BALLAST = "b".repeat(100_000);

  @TempDir private Path data;

  @Test
  void redisLoadsOneInstantOrTheClientIsToldWhyNot() throws Exception {
    try (RealNode first = RealNode.found(data.resolve("1"), Map.of(Setting.REPLICAS, "1"));
        RealNode second = first.join(data.resolve("2"), Map.of())) {
      first.awaitReady(2);
      second.awaitReady(2);
      second.takeOver(3);
      try (Jedis client = first.client()) {
        fill(client);
        transfersAreWhole(first);
        for (int i = 0; i < BALLAST_KEYS; i++) {
          client.set("ballast" + i, BALLAST);
        }
        outlastsMovesAndAFlush(first, second, client);
        abandonedTransfersAreFreed(first);
        refusesReplicasAndOrdinaryUsers(client);
      }
      first.takeOver(0);
      second.takeOver(3);
      try (Transfer transfer = Transfer.begin(first)) {
        stopAtOnce(second);
        String rest = transfer.rest();
        assertFalse(rest.endsWith(transfer.mark()));
        assertTrue(rest.substring(rest.length() - 1024).contains("\r\n-SNAPSHOTFAILED node "));
      }
    }
  }

  /** A planned stop would wait for a handover, which a sole copy cannot have. */
  private static void stopAtOnce(RealNode node) {
    node.close();
  }

  private static void fill(Jedis client) {
    client.functionLoad(
        "#!lua name=lib\nredis.register_function('answer', function() return 42 end)");
    client.scriptLoad("return 'loaded'");
    client.aclSetUser("app", "on", ">secret", "~*", "+@all", "-@admin");
    client.select(5);
    client.rpush("list", IntStream.range(0, 5_000).mapToObj(i -> "e" + i).toArray(String[]::new));
    client.pexpireAt("list", 99_999_999_999_999L);
    client.select(0);
  }

  private void transfersAreWhole(RealNode node) throws Exception {
    AtomicBoolean running = new AtomicBoolean(true);
    Semaphore transfers = new Semaphore(0);
    FutureTask<Boolean> load =
        new FutureTask<>(
            () -> {
              Random random = new Random(1);
              try (Jedis client = node.client()) {
                while (running.get()) {
                  client.eval(
                      "redis.call('decr', KEYS[1]) redis.call('incr', KEYS[2])",
                      2,
                      "a" + random.nextInt(ACCOUNTS),
                      "a" + random.nextInt(ACCOUNTS));
                  transfers.release();
                }
              }
            },
            true);
    Thread.ofPlatform().start(load);
    try {
      for (int round = 0; round < 5; round++) {
        assertTrue(transfers.tryAcquire(20, 30, TimeUnit.SECONDS));
        Process cli =
            new ProcessBuilder(
                    Programs.require("redis-cli").toString(),
                    "-p",
                    "" + node.port(),
                    "--rdb",
                    data.resolve("dump.rdb").toString())
                .start();
        assertEquals(0, cli.waitFor());
        checkInRedis(redis -> {
          List<String> balances = redis.mget(redis.keys("a*").toArray(String[]::new));
          assertEquals(0, balances.stream().mapToLong(Long::parseLong).sum(), balances::toString);
        });
      }
    } finally {
      running.set(false);
    }
    assertTrue(load.get());
  }

  private void outlastsMovesAndAFlush(RealNode first, RealNode second, Jedis client)
      throws Exception {
    try (Transfer transfer = Transfer.begin(first)) {
      client.select(5);
      client.flushDB();
      client.select(0);
      for (int i = 0; i < BALLAST_KEYS; i += 2) {
        client.set("ballast" + i, "c" + BALLAST);
      }
      second.takeOver(0);
      first.takeOver(3);
      String rest = transfer.rest();
      assertTrue(rest.endsWith(transfer.mark()), rest.substring(rest.length() - 200));
      assertTrue(rest.contains("user app on") && rest.contains("return 'loaded'"));
      Files.writeString(
          data.resolve("dump.rdb"),
          rest.substring(0, rest.length() - transfer.mark().length()),
          ISO_8859_1);
    }
    checkInRedis(redis -> {
      for (int i = 0; i < BALLAST_KEYS; i++) {
        assertEquals(BALLAST.length(), redis.strlen("ballast" + i));
      }
    });
  }

  private static void abandonedTransfersAreFreed(RealNode node) throws Exception {
    try (Transfer one = Transfer.begin(node);
        Transfer two = Transfer.begin(node);
        Jedis third = node.client()) {
      assertNotEquals(one.mark(), two.mark());
      assertRefused(third, "BUSY", "SYNC");
      assertEquals("PONG", third.ping());
    }
    node.awaitPage("/metrics", page -> page.contains("starling_snapshots_open 0"));
  }

  private static void refusesReplicasAndOrdinaryUsers(Jedis client) {
    assertRefused(client, "ERR Unrecognized", "REPLCONF", "nonsense", "1");
    assertRefused(client, "ERR Starling cannot feed a replica", "PSYNC", "?", "-1");
    assertRefused(client, "ERR Starling cannot feed a replica", "SYNC");
    client.auth("app", "secret");
    assertRefused(client, "NOPERM", "SYNC");
  }

  private static void assertRefused(
      Jedis client, String error, String command, String... arguments) {
    String message =
        assertThrows(
                JedisDataException.class,
                () -> client.sendCommand(() -> command.getBytes(ISO_8859_1), arguments))
            .getMessage();
    assertTrue(message.startsWith(error), message);
  }

  private void checkInRedis(Consumer<Jedis> check) throws IOException {
    try (RedisProcess process =
            RedisProcess.start(Programs.require("redis-server"), "--dir", data.toString());
        Jedis redis = new Jedis("127.0.0.1", process.port())) {
      check.accept(redis);
      assertEquals(42L, redis.fcall("answer", List.of(), List.of()));
      redis.select(5);
      assertEquals("e4999", redis.lindex("list", 4_999));
      assertEquals(99_999_999_999_999L, redis.pexpireTime("list"));
    }
  }

  /** A SYNC whose cut is taken, and whose file is still unread. */
  private record Transfer(Socket socket, String mark) implements AutoCloseable {
    static Transfer begin(RealNode node) throws IOException {
      Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port());
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write("REPLCONF catalog 1\r\nSYNC\r\n".getBytes(ISO_8859_1));
      assertEquals("+OK\r\n$EOF:", new String(socket.getInputStream().readNBytes(10), ISO_8859_1));
      return new Transfer(
          socket, new String(socket.getInputStream().readNBytes(42), ISO_8859_1).strip());
    }

    String rest() throws IOException {
      return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
