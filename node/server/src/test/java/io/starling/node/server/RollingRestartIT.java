package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.settings.Setting;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Four nodes whose restarts take longer than {@code grace}. */
@Tag("long")
class RollingRestartIT {
  private static final int NODES = 4;
  private static final int GRACE_SECONDS = 2;

  /** Enough for each node to announce several times the grace time. */
  private static final int KEYS = 3_000;

  private static final int VALUE_BYTES = 60_000;

  private static final Map<Setting, String> SETTINGS =
      Map.of(Setting.GRACE, GRACE_SECONDS + "s", Setting.WARM_UP, "0s");

  @TempDir private Path data;
  private final List<RealNode> nodes = new ArrayList<>();

  @AfterEach
  void stopAll() {
    nodes.forEach(RealNode::close);
  }

  @Test
  void aRollingRestartCopiesNoSegmentButANodeThatStaysAwayIsReplaced() throws Exception {
    StatusReport before = startAndFill();

    for (int index = 0; index < NODES; index++) {
      RealNode other = nodes.get((index + 1) % NODES);
      String id = nodes.get(index).awaitReady(NODES).nodeId();
      nodes.get(index).stop();
      assertTrue(Files.exists(data.resolve(index + "/clean-stop")));
      if (holders(before).stream().anyMatch(members -> members.contains(id))) {
        other.await(
            report -> report.away().stream().anyMatch(away -> away.awaySeconds() > GRACE_SECONDS));
      }
      nodes.set(index, nodes.get(index).restart());
      nodes.get(index).awaitReady(NODES);
      assertEquals(holders(before), holders(other.awaitReady(NODES)));
    }

    String lost = nodes.getFirst().awaitReady(NODES).nodeId();
    nodes.getFirst().stop();
    nodes
        .getLast()
        .await(report -> holders(report).stream().noneMatch(members -> members.contains(lost)));
  }

  private StatusReport startAndFill() throws Exception {
    RealNode first = RealNode.found(data.resolve("0"), SETTINGS);
    nodes.add(first);
    for (int index = 1; index < NODES; index++) {
      nodes.add(first.join(data.resolve("" + index), SETTINGS));
    }
    first.awaitReady(NODES);
    // Stops balancing, but not the replacement of a missing member.
    String _ = new AdminClient(first.admin()).act("cluster/pause-moves", Map.of(), null);
    // Random, since values are compressed.
    byte[] value = new byte[VALUE_BYTES];
    new SplittableRandom(1).nextBytes(value);
    try (Jedis client = first.client()) {
      for (int key = 0; key < KEYS; key++) {
        client.set(("k" + key).getBytes(StandardCharsets.US_ASCII), value);
      }
    }
    return first.awaitReady(NODES);
  }

  /** The members and learners of each segment. */
  private static List<Set<String>> holders(StatusReport report) {
    List<Set<String>> holders = new ArrayList<>();
    for (SegmentReport segment : report.segments()) {
      holders.add(new TreeSet<>(segment.members()));
      holders.getLast().addAll(segment.learners());
    }
    return holders;
  }
}
