package io.starling.chaos.harness.process;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StarlingNodeTest {
  @Test
  void isUpgradedByItsFirstRestart() {
    List<String> former = List.of("-jar", "former.jar");
    List<String> current = List.of("-jar", "current.jar");
    StarlingNode.Program program =
        new StarlingNode.Program(
            Path.of("java"), current, List.of(), null, List.of(), former, /* ownSessions= */ true);
    ServerUnderTest node =
        StarlingNode.servers(program, List.of("127.0.0.1"), Path.of("data")).getFirst();
    assertTrue(node.command(/* firstStart= */ true).containsAll(former));
    assertTrue(node.command(/* firstStart= */ false).containsAll(current));
    assertFalse(node.command(/* firstStart= */ false).contains("former.jar"));
  }

  @Test
  void isRolledBackByEverySecondRestartIfAsked() {
    StarlingNode.Program program =
        new StarlingNode.Program(
            Path.of("java"),
            List.of("new"),
            List.of(),
            null,
            List.of(),
            List.of("old"),
            /* ownSessions= */ true);
    StarlingNode node =
        (StarlingNode)
            StarlingNode.servers(program, List.of("127.0.0.1"), Path.of("data")).getFirst();
    node.alternatePrograms();
    assertEquals(
        List.of("old", "new", "old", "new"),
        Stream.of(true, false, false, false).map(first -> node.command(first).get(1)).toList());
  }

  @Test
  void isNotUpBeforeClientsCanConnect() throws IOException {
    StarlingNode.Program program =
        new StarlingNode.Program(Path.of("java"), List.of(), List.of(), null);
    ServerUnderTest node =
        StarlingNode.servers(program, List.of("127.0.0.1"), Path.of("data")).getFirst();
    try (ServerSocket admin = new ServerSocket();
        ServerSocket one = new ServerSocket();
        ServerSocket two = new ServerSocket()) {
      admin.bind(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), StarlingNode.admin(node).port()));
      Thread.ofPlatform().daemon().start(() -> sayAlive(admin));
      assertFalse(node.isUp());
      one.bind(
          new InetSocketAddress(
              InetAddress.getLoopbackAddress(), node.address(ClientPort.ANY_KEY).port()));
      assertFalse(node.isUp());
      two.bind(
          new InetSocketAddress(
              InetAddress.getLoopbackAddress(), node.address(ClientPort.CLUSTER).port()));
      assertTrue(node.isUp());
    }
  }

  private static void sayAlive(ServerSocket admin) {
    while (!admin.isClosed()) {
      try (Socket asker = admin.accept()) {
        asker
            .getOutputStream()
            .write(
                "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"
                    .getBytes(US_ASCII));
        asker.getInputStream().transferTo(OutputStream.nullOutputStream());
      } catch (IOException gone) {
        // The asker has, or the test is over.
      }
    }
  }

  @Test
  void standsInTheZonesInTurn() {
    StarlingNode.Program program =
        new StarlingNode.Program(Path.of("java"), List.of(), List.of(), null);
    List<String> hosts = Collections.nCopies(4, "127.0.0.1");
    List<ServerUnderTest> nodes = StarlingNode.servers(program, hosts, Path.of("data"), 3);
    assertEquals(
        List.of("zone1", "zone2", "zone3", "zone1"),
        nodes.stream().map(StarlingNode::zone).toList());
    assertTrue(String.join(" ", nodes.getLast().command(true)).contains("--zone zone1"));
    ServerUnderTest alone = StarlingNode.servers(program, hosts, Path.of("data")).getFirst();
    assertFalse(alone.command(/* firstStart= */ true).contains("--zone"));
  }
}
