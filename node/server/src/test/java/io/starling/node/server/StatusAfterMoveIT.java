package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.admin.AdminClient;
import io.starling.node.settings.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The status agrees with the routing of clients while a segment moves back and forth. */
@Tag("long")
class StatusAfterMoveIT {
  private static final Map<Setting, String> SETTINGS =
      Map.of(Setting.SEGMENTS, "1", Setting.WARM_UP, "0s", Setting.RAMP, "0s");
  private static final int MOVES = 8;

  @TempDir static Path data;
  private static List<RealNode> nodes;

  @BeforeAll
  static void start() throws Exception {
    RealNode first = RealNode.found(data.resolve("1"), SETTINGS);
    nodes = List.of(first, first.join(data.resolve("2"), SETTINGS));
    for (RealNode node : nodes) {
      node.await(status -> status.ready() && status.nodes().size() == 2);
    }
    first.awaitAnswer("cluster/pause-moves", Map.of(), answer -> answer.contains("2 of 2"));
  }

  @AfterAll
  static void stop() {
    nodes.forEach(RealNode::close);
  }

  @Test
  void theStatusNamesThePrimaryThatClientsAreSentTo() throws Exception {
    nodes.getFirst().takeOver(0);
    for (int move = 1; move <= MOVES; move++) {
      RealNode target = nodes.get(move % 2);
      String id = new AdminClient(target.admin()).status(false).nodeId();
      target.awaitAnswer(
          "cluster/move", Map.of("segment", "0", "to", id), answer -> answer.contains("moves to"));
      for (RealNode node : nodes) {
        awaitSlotsAt(target, node);
        assertEquals(
            id, new AdminClient(node.admin()).status(true).segments().getFirst().primary());
      }
    }
  }

  private static void awaitSlotsAt(RealNode primary, RealNode asked) throws Exception {
    try (LineClient client = new LineClient(asked.clusterPort())) {
      RealNode.await(
          "the new slot map",
          () -> client.call("cluster slots"),
          slots -> slots.contains(" 16383 127.0.0.1 " + primary.clusterPort()));
    }
  }

  @Test
  void thePrimaryInTheStatusDoesNotRedirect() throws Exception {
    for (int move = 0; move < MOVES; move++) {
      RealNode target = nodes.get(move % 2);
      target.takeOver(0);
      try (LineClient client = new LineClient(target.clusterPort())) {
        assertEquals("" + (move + 1), client.call("incr moves"));
      }
    }
  }
}
