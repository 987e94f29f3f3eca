package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.entries.SegmentKeys;
import io.starling.node.admin.AdminClient;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.command.reply.Reply;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Requests moves of primary copies, based on one status snapshot, and detects their completion. */
record ManualMoves(StatusReport status, @Nullable String secret) {
  private static final int STRIDE = 37;
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(25);

  /** The n-th segment to move. Neighbours often share a primary, so they are not taken in order. */
  SegmentReport segment(int n) {
    return status.segments().get(n * STRIDE % status.segments().size());
  }

  SegmentKeys keys() {
    return SegmentKeys.ofBench(status.segments().size());
  }

  NodeReport node(String id) throws IOException {
    return status.nodes().stream()
        .filter(node -> node.id().equals(id))
        .findFirst()
        .orElseThrow(() -> new IOException("unknown node " + id));
  }

  NodeReport nodeOtherThan(List<String> ids) {
    return status.nodes().stream().filter(node -> !ids.contains(node.id())).toList().getFirst();
  }

  /** Asks the segment's primary to move its copy and its role to the target. */
  void request(SegmentReport segment, NodeReport target) throws IOException {
    NodeReport primary = node(segment.primary());
    AdminClient admin = new AdminClient(new HostAndPort(primary.host(), primary.adminPort()));
    String number = Integer.toString(segment.segment());
    String _ = admin.act("move", Map.of("segment", number, "to", target.id()), secret);
  }

  /** Returns false if the request is rejected, as it is when the primary has changed. */
  boolean tryRequest(SegmentReport segment, NodeReport target) {
    try {
      request(segment, target);
      return true;
    } catch (IOException rejected) {
      return false;
    }
  }

  /**
   * Polls until a node is the primary of all the keys: only a primary executes a write on the
   * cluster port. Uses one connection, because reconnecting would add noticeable load.
   *
   * @return when each key arrived, ascending; keys that missed the deadline are left out
   */
  List<Long> awaitPrimary(NodeReport node, List<String> keys, long deadlineNanos)
      throws IOException, InterruptedException {
    List<Long> arrivals = new ArrayList<>();
    List<String> pending = new ArrayList<>(keys);
    Endpoint port = Endpoint.plain(new HostAndPort(node.host(), node.clusterPort()), secret);
    try (RespClient client = RespClient.connect(port, REPLY_TIMEOUT)) {
      while (!pending.isEmpty() && System.nanoTime() - deadlineNanos < 0) {
        for (String key : List.copyOf(pending)) {
          client.send("PERSIST", key);
          client.flush();
          if (client.read() instanceof Reply.Number) {
            arrivals.add(System.nanoTime());
            pending.remove(key);
          }
        }
        if (!pending.isEmpty()) {
          Thread.sleep(POLL_INTERVAL);
        }
      }
    }
    return arrivals;
  }
}
