package io.starling.node.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.client.connection.PortMode;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StrictOrderingTest {
  private final TestPort port = new TestPort();

  @AfterEach
  void close() {
    port.close();
  }

  @Test
  void aStrictConnectionRunsOneCommandAtATime() throws IOException {
    port.node.holdsBack = true;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("SET a 1\r\nCLIENT ORDERING strict\r\nSET b 1\r\nGET c\r\n");
      for (int sent = 1; sent <= 3; sent++) {
        int expected = sent;
        port.awaitInLoop(() -> port.node.heldBackCount() > 0);
        port.inLoop(() -> assertEquals(expected, port.node.requests.size()));
        port.inLoop(port.node::letGo);
      }
      client.expect("+OK\r\n+OK\r\n+OK\r\n$-1\r\n");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"MSET a 1 b 2", "DEL a b", "UNLINK a b", "MGET a b", "EXISTS a b"})
  void commandsAcrossSegmentsBecomeTransactions(String command) throws IOException {
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.exchange("CLIENT ORDERING strict\r\n", "+OK\r\n");
      client.exchange(command + "\r\n", "-CLUSTERDOWN no participant\r\n");
      assertTrue(port.node.requests.isEmpty());
    }
  }

  @Test
  void theSettingAppliesToNewConnectionsAndResetReturnsToIt() throws IOException {
    int bound = port.bind(PortMode.PLAIN);
    try (RawClient before = new RawClient(bound)) {
      before.exchange("CONFIG SET ordering strict\r\n", "+OK\r\n");
      before.exchange("CLIENT ORDERING\r\n", "$7\r\ndefault\r\n");
    }
    try (RawClient after = new RawClient(bound)) {
      after.exchange("CLIENT ORDERING DEFAULT\r\n", "+OK\r\n");
      after.exchange("CLIENT ORDERING loose\r\n", "-ERR syntax error\r\n");
      after.exchange("RESET\r\n", "+RESET\r\n");
      after.exchange("CLIENT ORDERING\r\n", "$6\r\nstrict\r\n");
    }
  }
}
