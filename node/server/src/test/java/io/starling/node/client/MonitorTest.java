package io.starling.node.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.client.connection.PortMode;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MonitorTest {
  private final TestPort port = new TestPort();
  private final RawClient monitor;
  private final RawClient client;

  MonitorTest() throws IOException {
    monitor = port.connect(PortMode.CLUSTER);
    client = port.connect(PortMode.PLAIN);
    monitor.exchange("MONITOR\r\n", "+OK\r\n");
  }

  @AfterEach
  void close() throws IOException {
    monitor.close();
    client.close();
    port.close();
  }

  private String nextCommand() throws IOException {
    return monitor.readLine().replaceFirst("^\\+\\d{10}\\.\\d{6} \\[0 127.0.0.1:\\d+] ", "");
  }

  @Test
  void escapesArgumentsAndOmitsSecretsAndRefusedCommands() throws IOException {
    client.send(
        "NOSUCH\r\nGET\r\nCONFIG SET requirepass x\r\nAUTH x\r\nHELLO 2 AUTH default x\r\n");
    client.send(RawClient.request("set", "a\0\n\"\377\7\\", ""));
    assertEquals("\"AUTH\" \"(redacted)\"", nextCommand());
    assertEquals("\"HELLO\" \"2\" \"AUTH\" \"(redacted)\" \"(redacted)\"", nextCommand());
    assertEquals("\"set\" \"a\\x00\\n\\\"\\xff\\a\\\\\" \"\"", nextCommand());
  }

  @Test
  void refusesKeyCommandsUntilReset() throws IOException {
    monitor.exchange("GET k\r\n", "-ERR Replica can't interact with the keyspace\r\n");
    monitor.exchange("RESET\r\n", "+RESET\r\n");
    client.exchange("PING\r\n", "+PONG\r\n");
    monitor.exchange("GET k\r\n", "$-1\r\n");
  }

  /** The last step of the first line is too short to cause a writability event. */
  @ParameterizedTest
  @ValueSource(ints = {(4 << 20) + 100, (4 << 20) + 100_000})
  void answersARequestRightAfterALongLine(int length) throws IOException {
    client.exchange(RawClient.request("SET", "k", "\1".repeat(length)), "+OK\r\n");
    monitor.expect("+");
    monitor.send("QUIT\r\n");
    assertTrue(monitor.readToEnd().endsWith("\"k\" \"" + "\\x01".repeat(length) + "\"\r\n+OK\r\n"));
  }

  @Test
  void closesAMonitorThatDoesNotReadWhileOthersContinue() throws IOException {
    String request = RawClient.request("SET", "k", "v".repeat(1 << 20));
    for (int i = 0; i < 40; i++) {
      client.exchange(request, "+OK\r\n");
    }
    port.awaitInLoop(() -> port.ports.statistics().connected() == 1);
    assertFalse(port.ports.statistics().commands().monitors().isActive());
  }

  @Test
  void showsTheDatabase() throws IOException {
    client.exchange("SELECT 7\r\n", "+OK\r\n");
    assertTrue(monitor.readLine().contains(" [7 127.0.0.1:"));
  }
}
