package io.starling.node.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.client.connection.PortMode;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Connections that are closed so that their clients choose another node. */
class SendAwayTest {

  private static void drainAll(TestPort port) {
    port.inLoop(() -> port.ports.directory().ofAnyKeyPorts().forEach(each -> each.drain()));
  }

  @Test
  void aConnectionIsClosedAfterItsTransactionAndClusterClientsStay() throws IOException {
    try (TestPort port = new TestPort();
        RawClient plain = port.connect(PortMode.PLAIN);
        RawClient cluster = port.connect(PortMode.CLUSTER)) {
      cluster.exchange("PING\r\n", "+PONG\r\n");
      plain.exchange("MULTI\r\n", "+OK\r\n");
      drainAll(port);
      plain.exchange("SET k v\r\n", "+QUEUED\r\n");
      plain.send("EXEC\r\n");
      assertEquals("*1\r\n+OK\r\n", plain.readToEnd());
      cluster.exchange("PING\r\n", "+PONG\r\n");
    }
  }

  @Test
  void anIdleConnectionIsClosedAndALaterOneStays() throws IOException {
    try (TestPort port = new TestPort();
        RawClient idle = port.connect(PortMode.PLAIN)) {
      idle.exchange("PING\r\n", "+PONG\r\n");
      drainAll(port);
      try (RawClient later = port.connect(PortMode.PLAIN)) {
        assertEquals("", idle.readToEnd());
        later.exchange("SET k v\r\n", "+OK\r\n");
        later.exchange("PING\r\n", "+PONG\r\n");
      }
    }
  }
}
