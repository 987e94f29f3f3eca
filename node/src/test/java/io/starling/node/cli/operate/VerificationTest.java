package io.starling.node.cli.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import io.starling.node.admin.AdminClient;
import io.starling.node.admin.FakeNode;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.NodeReport;
import io.starling.node.cli.CommandFailedException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class VerificationTest {
  private static final int LONG_MILLIS = 5_000;

  @Test
  void aWrongSecretIsSaidAtOnce() throws IOException {
    byte[] refusal = "another secret".getBytes(StandardCharsets.UTF_8);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/api/verify",
        exchange -> {
          exchange.sendResponseHeaders(401, refusal.length);
          exchange.getResponseBody().write(refusal);
          exchange.close();
        });
    server.start();
    try {
      int port = server.getAddress().getPort();
      Verification verification =
          new Verification(
              new AdminClient(OneCluster.adminOf(nodeAt(port))), List.of(nodeAt(port)), 4, "wrong");
      CommandFailedException failed =
          assertThrows(
              CommandFailedException.class, () -> verification.run(LONG_MILLIS, done -> {}));
      assertEquals("127.0.0.1:" + port + ": another secret", failed.getMessage());
    } finally {
      server.stop(0);
    }
  }

  private static NodeReport nodeAt(int adminPort) {
    NodeReport node = new FakeNode().report(false).nodes().get(0);
    return new NodeReport(
        node.id(),
        "127.0.0.1",
        1,
        2,
        3,
        adminPort,
        "",
        NodeHealth.ALIVE,
        1,
        1,
        1,
        1,
        1,
        node.load());
  }
}
