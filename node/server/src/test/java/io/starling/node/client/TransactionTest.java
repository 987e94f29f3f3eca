package io.starling.node.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.client.cluster.SegmentPlacement;
import io.starling.node.client.connection.PortMode;
import io.starling.node.routing.SegmentRequest;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TransactionTest {
  private static final String TWO_QUEUED = "+OK\r\n+QUEUED\r\n+QUEUED\r\n";

  private final TestPort port = new TestPort();

  @AfterEach
  void close() {
    port.close();
  }

  @Test
  void pipelinedTransactionsAreInFlightTogetherAndOnlyReadsAreRepeatable() throws IOException {
    port.node.holdsBack = true;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("MULTI\r\nINCR a\r\nPING\r\nEXEC\r\nMULTI\r\nGET a\r\nPING\r\nEXEC\r\n");
      port.awaitInLoop(() -> port.node.heldBackCount() == 2);
      port.inLoop(port.node::letGoBackwards);
      client.expect(
          TWO_QUEUED + "*2\r\n:1\r\n+PONG\r\n" + TWO_QUEUED + "*2\r\n$1\r\n1\r\n+PONG\r\n");
      assertEquals(
          List.of(true, false), port.node.requests.stream().map(SegmentRequest::mayWrite).toList());
      client.send("INFO commandstats\r\n");
      assertTrue(client.readBulk().contains("cmdstat_ping:calls=2,"));
    }
  }

  @Test
  void theClusterPortSendsNothingIfTheKeysAreInSeveralSegments() throws IOException {
    try (RawClient client = port.connect(PortMode.CLUSTER)) {
      client.exchange("MULTI\r\nINCR a\r\nINCR b\r\nEXEC\r\n", TWO_QUEUED);
      assertTrue(client.readLine().startsWith("-CROSSSLOT"));
      client.send("WATCH a b\r\nMULTI\r\nINCR a\r\nPING\r\nEXEC\r\n");
      assertTrue(client.readLine().startsWith("-CROSSSLOT"));
      client.expect(TWO_QUEUED + "*-1\r\n");
      client.exchange("MULTI\r\nFLUSHALL\r\nEXEC\r\n", "+OK\r\n");
      assertTrue(client.readLine().contains("covers all segments"));
      assertTrue(client.readLine().startsWith("-EXECABORT"));
    }
    assertEquals(List.of(), port.node.requests);
  }

  @Test
  void theClusterPortRedirectsAtExecAndWhileQueueing() throws IOException {
    port.node.nodes =
        List.of(FakeNode.node(FakeNode.SELF, 7001), FakeNode.node(FakeNode.OTHER, 7002));
    try (RawClient client = port.connect(PortMode.CLUSTER)) {
      client.exchange(
          "MULTI\r\nINCR a\r\nINCR {a}2\r\nEXEC\r\n", TWO_QUEUED + "*2\r\n:1\r\n:1\r\n");
      client.exchange("MULTI\r\nINCR a\r\nPING\r\n", TWO_QUEUED);
      port.node.placements =
          segment -> new SegmentPlacement(2, FakeNode.OTHER, List.of(FakeNode.OTHER));
      String moved = "-MOVED 15495 127.0.0.1:7002\r\n";
      client.exchange(
          "EXEC\r\nMULTI\r\nINCR a\r\nEXEC\r\n", moved + "+OK\r\n" + moved + "-EXECABORT");
    }
  }

  @Test
  void aTransactionBeyondItsLimitsChangesNothing() throws IOException {
    String large = RawClient.request("ECHO", "x".repeat(8 << 20));
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.exchange("MULTI\r\nINCR a\r\n" + large + large + "EXEC\r\n", TWO_QUEUED);
      assertTrue(client.readLine().startsWith("-ERR a transaction is limited"));
      assertTrue(client.readLine().startsWith("-EXECABORT"));
      client.exchange("EXISTS a\r\n", ":0\r\n");
    }
  }

  @Test
  void aMonitorSeesTheInnerCommands() throws IOException {
    try (RawClient monitor = port.connect(PortMode.PLAIN);
        RawClient client = port.connect(PortMode.PLAIN)) {
      monitor.exchange("MONITOR\r\n", "+OK\r\n");
      client.exchange("MULTI\r\nINCR a\r\nINFO clients\r\nEXEC\r\n", TWO_QUEUED + "*2\r\n:1\r\n");
      assertTrue(client.readBulk().contains("connected_clients:2"));
      for (String name : List.of("MULTI", "INCR", "INFO", "EXEC")) {
        assertTrue(monitor.readLine().contains(name), name);
      }
    }
  }

  @Test
  void theLoopServesOthersDuringManyConnectionCommands() throws IOException {
    int pings = 1_000;
    try (RawClient client = port.connect(PortMode.PLAIN);
        RawClient other = port.connect(PortMode.PLAIN)) {
      other.exchange("CLIENT SETNAME other\r\n", "+OK\r\n");
      // Closing the other connection is a separate task of the same loop.
      client.exchange(
          "MULTI\r\nCLIENT KILL TYPE normal\r\n"
              + "PING\r\n".repeat(pings)
              + "CLIENT LIST\r\nEXEC\r\nPING\r\n",
          TWO_QUEUED + "+QUEUED\r\n".repeat(pings));
      client.expect("*" + (pings + 2) + "\r\n:1\r\n" + "+PONG\r\n".repeat(pings));
      assertFalse(client.readBulk().contains("name=other"));
      client.expect("+PONG\r\n");
    }
  }
}
