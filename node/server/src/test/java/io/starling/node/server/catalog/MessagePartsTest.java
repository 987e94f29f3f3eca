package io.starling.node.server.catalog;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MessagePartsTest {
  private static final NodeId PEER = new NodeId(1, 2);
  private final MessageParts parts = new MessageParts();

  @Test
  void deliversOnlyMessagesWithAllTheirOwnParts() {
    byte[] message = new byte[2 * MessageParts.PART_BYTES + 1];
    new Random(1).nextBytes(message);
    List<byte[]> first = MessageParts.split(1, message);
    List<byte[]> second = MessageParts.split(2, message);
    for (byte[] part :
        List.of(
            new byte[3],
            first.get(0),
            first.get(2),
            first.get(0),
            second.get(1),
            second.get(2),
            first.get(0),
            first.get(1))) {
      assertNull(parts.add(PEER, part));
    }
    assertArrayEquals(message, parts.add(PEER, first.get(2)));
  }
}
