package io.starling.node.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.settings.Setting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;

/** Users on a cluster of three nodes. */
@Tag("long")
class AclIT {
  private static final Map<Setting, String> SETTINGS =
      Map.of(
          Setting.PASSWORD,
          "root",
          Setting.WARM_UP,
          "0s",
          Setting.RAMP,
          "0s",
          Setting.SLOWLOG_LOG_SLOWER_THAN,
          "0");

  @TempDir private Path directory;
  private final List<RealNode> nodes = new ArrayList<>();
  private final List<Jedis> clients = new ArrayList<>();

  @AfterEach
  void stop() {
    clients.forEach(Jedis::close);
    nodes.forEach(RealNode::close);
  }

  @Test
  void usersHoldOnEveryNodeAndSurviveRestarts() throws Exception {
    nodes.add(RealNode.found(directory.resolve("0"), SETTINGS));
    admin(0).aclSetUser("app", "on", ">sesame", "~app:*", "&news", "+@all", "-@admin");
    for (int i = 1; i < 3; i++) {
      nodes.add(nodes.getFirst().join(directory.resolve("" + i), SETTINGS));
      assertEquals("app", login(i, "app").aclWhoAmI());
    }
    for (RealNode node : nodes) {
      node.awaitReady(3);
    }
    checkEnforcement();
    checkRevocation();
    checkWaitingCommands();
    checkLockOut();
    checkRestarts();
  }

  private void checkEnforcement() throws IOException {
    for (int i = 0; i < 3; i++) {
      Jedis app = login(i, "app");
      assertEquals("OK", app.eval("return redis.call('set', KEYS[1], 'v')", 1, "app:{1}"));
      assertRefused("NOPERM", () -> app.get("other"));
      assertRefused(
          "can't access", () -> app.eval("return redis.call('get', 'other{1}')", 1, "app:{1}"));
      assertFalse(
          Files.readString(directory.resolve(i + "/catalog"), ISO_8859_1).contains("sesame"));
      assertTrue(
          admin(i).slowlogGet(128).stream()
              .noneMatch(entry -> entry.getArgs().toString().contains("sesame")));
    }
    Jedis queuing = login(2, "app");
    queuing.sendCommand(Protocol.Command.MULTI);
    queuing.sendCommand(Protocol.Command.DEL, "app:{1}");
    admin(1).aclSetUser("app", "-del");
    assertTrue(queuing.sendCommand(Protocol.Command.EXEC).toString().contains("NOPERM"));
    assertEquals("v", queuing.get("app:{1}"));
  }

  private void checkRevocation() throws IOException {
    admin(1).aclSetUser("brief", "on", "nopass", "+@all");
    try (Socket subscriber = send(2, "AUTH app sesame\r\nSUBSCRIBE news\r\n");
        Socket deleted = send(0, "AUTH brief x\r\n")) {
      readUntil(subscriber, ":1\r\n");
      readUntil(deleted, "+OK\r\n");
      assertTrue(admin(0).clientList().contains(" user=brief "));
      admin(1).aclSetUser("app", "resetchannels");
      assertEquals(1, admin(1).aclDelUser("brief"));
      assertEquals(-1, subscriber.getInputStream().read());
      assertEquals(-1, deleted.getInputStream().read());
    }
  }

  private void checkWaitingCommands() throws IOException {
    Jedis admin = admin(0);
    for (String waiting : List.of("SUBSCRIBE news", "ACL SETUSER slow +@all")) {
      admin.aclSetUser("slow", "on", "nopass", "~*", "&*", "+@all");
      try (Socket client = send(1, "AUTH slow x\r\nBLPOP q 0\r\n" + waiting + "\r\n")) {
        readUntil(client, "+OK\r\n");
        admin.aclSetUser("slow", "resetchannels", "-acl");
        admin.rpush("q", "go");
        readUntil(client, "-NOPERM");
      }
    }
  }

  private void checkLockOut() throws InterruptedException {
    admin(0).aclSetUser("default", "off");
    assertRefused("WRONGPASS", () -> admin(1));
    nodes.get(2).awaitAnswer("acl-reset-default", Map.of(), text -> text.contains("enabled"));
    assertEquals("PONG", admin(1).ping());
  }

  private void checkRestarts() throws Exception {
    nodes.get(2).close();
    assertEquals(1, admin(0).aclDelUser("slow"));
    nodes.forEach(RealNode::close);
    nodes.set(2, nodes.get(2).restart());
    assertRefused("NOPERM", () -> login(2, "app").get("other"));
    Jedis alone = admin(2);
    assertRefused("NOREPLICAS", () -> alone.aclSetUser("slow", "+acl"));
    nodes.set(0, nodes.get(0).restart());
    RealNode.await("the deletion", alone::aclUsers, List.of("app", "default")::equals);
    Files.delete(directory.resolve("1/catalog"));
    nodes.set(1, nodes.get(1).restart());
    assertEquals(List.of("app", "default"), admin(1).aclUsers());
  }

  private Jedis admin(int node) {
    return login(node, "default");
  }

  private Jedis login(int node, String user) {
    Jedis client = nodes.get(node).client();
    clients.add(client);
    client.auth(user, user.equals("default") ? "root" : "sesame");
    return client;
  }

  private Socket send(int node, String requests) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), nodes.get(node).port());
    socket.setSoTimeout(RealNode.CLIENT_MILLIS);
    socket.getOutputStream().write(requests.getBytes(ISO_8859_1));
    return socket;
  }

  private static void readUntil(Socket socket, String end) throws IOException {
    StringBuilder read = new StringBuilder();
    while (read.indexOf(end) < 0) {
      int next = socket.getInputStream().read();
      assertTrue(next >= 0, read::toString);
      read.append((char) next);
    }
  }

  private static void assertRefused(String text, Runnable call) {
    String message = assertThrows(JedisDataException.class, call::run).getMessage();
    assertTrue(message.contains(text), message);
  }
}
