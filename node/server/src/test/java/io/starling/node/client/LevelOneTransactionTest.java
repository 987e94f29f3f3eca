package io.starling.node.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.client.connection.PortMode;
import io.starling.storage.id.FeatureLevel;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LevelOneTransactionTest {
  private final TestPort port = new TestPort(FeatureLevel.STRINGS);

  @AfterEach
  void close() {
    port.close();
  }

  @Test
  void appliesNothingOfATransactionThatItRefuses() throws IOException {
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("MULTI\r\nINCR n\r\nEXEC\r\nPING\r\n");
      assertTrue(client.readLine().startsWith("-ERR unknown command"));
      assertTrue(client.readLine().startsWith("-ERR transactions (MULTI) are not supported"));
      assertTrue(client.readLine().startsWith("-ERR unknown command"));
      client.expect("+PONG\r\n");
    }
    assertEquals(0, port.node.requests.size());
  }

  /** Lettuce sends each command of a transaction by itself, and waits for none. */
  @Test
  void tellsThatATransactionWasCarriedOutThoughItWasRefused() throws IOException {
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("MULTI\r\n");
      assertTrue(client.readLine().startsWith("-ERR unknown command"));
      client.exchange("GET a\r\n", "$-1\r\n");
      client.send("EXEC\r\n");
      assertTrue(client.readLine().startsWith("-ERR unknown command"), "nothing was changed");
      client.send("MULTI\r\n");
      assertTrue(client.readLine().startsWith("-ERR unknown command"));
      client.exchange("SET a 1\r\n", "+OK\r\n");
      client.send("EXEC\r\n");
      assertTrue(client.readLine().startsWith("-UNKNOWN "));
    }
  }

  @Test
  void aRefusedTransactionEndsAsSuchAfterTheLevelHasRisen() throws IOException {
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("MULTI\r\n");
      client.readLine();
      port.node.level.raise(FeatureLevel.DATA_TYPES);
      client.exchange("SET a 1\r\nEXEC\r\n", "+OK\r\n-UNKNOWN");
      client.readLine();
      client.exchange("MULTI\r\nEXEC\r\n", "+OK\r\n*0\r\n");
    }
  }
}
