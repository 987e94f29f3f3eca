package io.starling.node.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cli.Screen;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DevCommandTest {
  private final Screen screen = new Screen();

  @Test
  void adminTlsWithoutATrustOptionIsAWrongCommandLine() {
    assertEquals(2, screen.run(new DevCommand(), "--", "--admin-tls-cert", "cert.pem"));
    assertTrue(screen.err.toString().contains("give --admin-ca FILE"), screen::toString);
  }

  @Test
  void numbersOutOfRangeAreAWrongCommandLine() {
    assertEquals(2, screen.run(new DevCommand(), "--nodes", "17"));
    assertEquals(2, screen.run(new DevCommand(), "--base-port", "65000"));
    assertTrue(screen.err.toString().contains("65000 is out of range: give 1 to"));
  }

  @Test
  void aPortInUseIsNamedBeforeAnythingIsStarted() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int base = taken.getLocalPort() - DevNode.PORT_SPAN;
      assertEquals(1, screen.run(new DevCommand(), "--base-port", String.valueOf(base)));
      assertTrue(
          screen.err.toString().startsWith("port " + taken.getLocalPort() + " is in use"),
          screen::toString);
    }
  }

  @Test
  void whatIsPrintedSaysHowToConnectAndWhatToKill() {
    DevPlan plan = DevPlan.of(2, 6379, Path.of("/tmp/dev"), List.of());
    String text =
        DevText.of(plan, Path.of("/tmp/dev"), node -> 100 + node.number(), Optional.empty());
    assertEquals(
        """
        Ready. Data in /tmp/dev

        NODE    PID  PORT  CLUSTER PORT  ADMIN PORT  LOG
        node 1  101  6379          7379        9379  /tmp/dev/node-1.log
        node 2  102  6380          7380        9380  /tmp/dev/node-2.log

        Open the console:       http://127.0.0.1:9379/
        Connect to any node:    redis-cli -p 6379
        Use a cluster client:   redis-cli -c -p 7379
        Show cluster status:    starling status --admin 127.0.0.1:9379
        Test a node failure:    kill -9 102
        Ctrl-C stops all nodes. Run the same command to restart with the same data.
        """,
        text);
  }
}
