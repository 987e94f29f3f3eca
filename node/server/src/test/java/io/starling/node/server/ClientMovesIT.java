package io.starling.node.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.starling.node.admin.AdminClient;
import io.starling.node.settings.Setting;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** One cluster with Sentinel ports, through a rotation, a stop and the loss of its majority. */
@Tag("long")
class ClientMovesIT {

  private static final String NAME = "mymaster";
  private static final String NEW_SECRET = "the-second-secret-of-this-cluster";

  @TempDir private Path directory;
  @AutoClose private final RedisClient lettuce = RedisClient.create();
  private String password = "the-first-secret-of-this-cluster";

  @Test
  void clientsFollowTheCluster() throws Exception {
    Path secret = Files.writeString(directory.resolve("secret"), password);
    try (RealNode first = RealNode.found(directory.resolve("1"), flags(secret));
        RealNode second = first.join(directory.resolve("2"), flags(secret));
        RealNode third = first.join(directory.resolve("3"), flags(secret))) {
      List<RealNode> nodes = List.of(first, second, third);
      for (RealNode node : nodes) {
        node.awaitReady(3);
        RealNode.await("two replicas", () -> replicas(node), listed -> listed.size() == 2);
      }
      checkTheSentinelPort(first);
      checkThatIdsNameNoStranger(first, second);
      checkThatANewSubscriptionOfRedisPyIsKeptAlive(first);
      rotate(secret, nodes);
      stopUnderAClient(third, first);
      try (RealNode restarted = third.restart()) {
        restarted.awaitReady(3);
      }
      nodes.getFirst().close();
      checkThatConnectionsLeave(second);
    }
  }

  private static Map<Setting, String> flags(Path secret) {
    return Map.of(
        Setting.SEGMENTS,
        "16",
        Setting.WARM_UP,
        "0s",
        Setting.SECRET_FILE,
        secret.toString(),
        Setting.ADMIN_AUTH,
        "always",
        Setting.SENTINEL_PORT,
        "" + RealNode.freePort(),
        Setting.REPLICA_PORT,
        "" + RealNode.freePort());
  }

  private void checkThatANewSubscriptionOfRedisPyIsKeptAlive(RealNode node) throws Exception {
    try (LineClient client = new LineClient(node.port())) {
      String subscribed =
          client.call(
              "HELLO 3 AUTH default " + password,
              "CLIENT MAINT_NOTIFICATIONS ON",
              "CLIENT SETINFO LIB-NAME redis-py",
              "SUBSCRIBE news");
      assertEquals("subscribe news 1", subscribed);
      assertEquals("MIGRATED 0", client.read());
    }
  }

  private static int sentinelPort(RealNode node) {
    return node.settings().network().sentinelPorts().sentinel();
  }

  private Jedis connect(int port) {
    Jedis client = new Jedis("127.0.0.1", port, RealNode.CLIENT_MILLIS);
    client.auth(password);
    return client;
  }

  private RedisURI uri(int port) {
    return RedisURI.Builder.redis("127.0.0.1", port).withPassword(password.toCharArray()).build();
  }

  private List<Map<String, String>> replicas(RealNode node) {
    try (Jedis sentinel = connect(sentinelPort(node))) {
      return sentinel.sentinelGetMasterAddrByName(NAME) == null
          ? List.of()
          : sentinel.sentinelReplicas(NAME);
    }
  }

  private void checkTheSentinelPort(RealNode node) {
    try (Jedis sentinel = connect(sentinelPort(node));
        Jedis plain = connect(node.port());
        Jedis cluster = connect(node.clusterPort());
        Jedis replica = connect(Integer.parseInt(replicas(node).getFirst().get("port")))) {
      assertTrue(
          sentinel.info().contains("redis_mode:sentinel")
              && sentinel.info().contains("sentinel_masters:1"),
          sentinel::info);
      assertEquals(List.of("sentinel", List.of(NAME)), sentinel.role());
      assertTrue(
          assertThrows(JedisDataException.class, () -> sentinel.get("key"))
              .getMessage()
              .contains("unknown command"));
      assertThrows(JedisDataException.class, () -> sentinel.publish("+switch-master", "forged"));
      assertThrows(JedisDataException.class, cluster::sentinelMasters);
      assertFalse(plain.info().contains("sentinel_masters"));
      plain.set("key", "value");
      assertEquals("value", replica.get("key"));
      assertEquals("slave", replica.role().getFirst());
      assertTrue(replica.info("replication").contains("role:slave"));
    }
  }

  private void checkThatIdsNameNoStranger(RealNode one, RealNode other) {
    try (Jedis here = connect(one.port());
        Jedis there = connect(other.port())) {
      assertTrue(
          Math.abs(here.clientId() - there.clientId()) > 1_000_000 && here.clientId() < 1L << 53);
    }
  }

  private void rotate(Path secret, List<RealNode> nodes) throws Exception {
    Files.writeString(secret, NEW_SECRET);
    for (RealNode node : nodes) {
      RealNode.await(
          "the new secret",
          () -> new AdminClient(node.admin()).act("hotkeys", Map.of(), NEW_SECRET),
          answer -> true);
      connect(node.port()).close();
    }
    password = NEW_SECRET;
  }

  /** Without MOVING, the client would wait for its only address to come back. */
  private void stopUnderAClient(RealNode node, RealNode watched) throws Exception {
    var data = lettuce.connect(uri(node.port())).sync();
    List<String> channels = new CopyOnWriteArrayList<>();
    var sentinel = lettuce.connectPubSub(uri(sentinelPort(watched)));
    sentinel.addListener(
        new RedisPubSubAdapter<>() {
          @Override
          public void message(String pattern, String channel, String message) {
            channels.add(channel);
          }
        });
    sentinel.sync().psubscribe("*");
    data.publish("chat", "hello");
    Thread stop = Thread.ofPlatform().start(node::stop);
    for (long count = 1; stop.isAlive(); count++) {
      assertEquals(count, data.incr("counter"));
    }
    assertFalse(data.info("server").contains("tcp_port:" + node.port() + "\r"));
    RealNode.await("an event", () -> channels, heard -> heard.contains("+sdown"));
    assertFalse(channels.contains("chat"));
  }

  private void checkThatConnectionsLeave(RealNode alone) throws IOException {
    for (String request : List.of("SUBSCRIBE chat", "INCR counter\r\nINCR counter")) {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), alone.port())) {
        socket.setSoTimeout(RealNode.CLIENT_MILLIS);
        socket
            .getOutputStream()
            .write(("AUTH " + password + "\r\n" + request + "\r\n").getBytes(US_ASCII));
        List<String> lines =
            new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII))
                .lines()
                .toList();
        assertTrue(lines.get(1).matches("\\*3|-CLUSTERDOWN.*"), lines::toString);
      }
    }
  }
}
