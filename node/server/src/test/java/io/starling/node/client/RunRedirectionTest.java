package io.starling.node.client;

import static io.starling.node.client.RawClient.request;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.starling.node.client.cluster.SegmentPlacement;
import io.starling.node.client.connection.PortMode;
import io.starling.node.command.Words;
import io.starling.storage.id.HashSlot;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The cluster port redirects single requests out of what would otherwise be one run. */
class RunRedirectionTest {
  @Test
  void movedComesInItsPlaceAndAskingCoversOneRequest() throws IOException {
    try (TestPort port = new TestPort();
        RawClient client = port.connect(PortMode.CLUSTER)) {
      FakeNode node = port.node;
      int away = node.layout().segmentOfKey(Words.bytes("away"));
      assertNotEquals(away, node.layout().segmentOfKey(Words.bytes("here")));
      node.nodes = List.of(FakeNode.node(FakeNode.SELF, 7001), FakeNode.node(FakeNode.OTHER, 7002));
      node.placements =
          segment ->
              new SegmentPlacement(
                  1,
                  segment == away ? FakeNode.OTHER : FakeNode.SELF,
                  List.of(FakeNode.SELF, FakeNode.OTHER));
      String here = request("INCR", "here");
      String there = request("INCR", "away");
      String moved = "-MOVED " + HashSlot.of(Words.bytes("away")) + " 127.0.0.1:7002\r\n";

      client.exchange(
          here + here + there + here + there + there + here,
          ":1\r\n:2\r\n" + moved + ":3\r\n" + moved + moved + ":4\r\n");
      client.exchange(
          request("ASKING") + here + there + request("ASKING") + there + there,
          "+OK\r\n:5\r\n" + moved + "+OK\r\n:1\r\n" + moved);
    }
  }
}
