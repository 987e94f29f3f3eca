package io.starling.node.cli.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cli.demo.Demo;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class DemoCommandTest {
  @Test
  void skipsABasePortWhoseLastAdminPortIsTaken() throws Exception {
    int base = DemoCommand.freeBasePort(23_000);
    try (ServerSocket taken = new ServerSocket()) {
      taken.bind(
          new InetSocketAddress(
              InetAddress.getLoopbackAddress(), base + Demo.NODES - 1 + DevNode.PORT_SPAN));
      assertTrue(DemoCommand.freeBasePort(base) > base);
    }
  }
}
