package io.starling.node.cli.demo;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.HotKeysReport;
import io.starling.node.admin.HotKeysReport.HotKeyReport;
import io.starling.node.admin.LoadReport;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the cluster's state from the admin API. Nodes are numbered from 1 in the given order. */
final class ClusterObserver {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final String NETWORK = "network";

  private final List<DemoNode> nodes;
  private final AdminClient admin;
  private final List<String> ids = new ArrayList<>();

  /** A segment that a node decided to move, with the kind and reason from its decision log. */
  record Decision(String node, int segment, String kind, String reason) {}

  record Decisions(List<Decision> decisions) {}

  record DecisionsResponse(Decisions data) {}

  @FunctionalInterface
  interface Condition {
    boolean holds() throws IOException;
  }

  ClusterObserver(List<DemoNode> nodes) throws IOException {
    this.nodes = nodes;
    this.admin = nodes.getFirst().admin();
    for (DemoNode node : nodes) {
      ids.add(node.admin().status(false).nodeId());
    }
  }

  /**
   * Polls until the condition holds; a node that does not answer is asked again until the timeout.
   */
  static void await(String what, Duration timeout, Condition condition)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    String lastError = "";
    while (System.nanoTime() - deadline < 0) {
      try {
        if (condition.holds()) {
          return;
        }
        lastError = "";
      } catch (IOException e) {
        lastError = ": " + e.getMessage();
      }
      Thread.sleep(POLL_INTERVAL);
    }
    throw new IOException("timed out waiting for " + what + lastError);
  }

  String id(DemoNode node) {
    return ids.get(nodes.indexOf(node));
  }

  String name(String id) {
    return "node " + (ids.indexOf(id) + 1);
  }

  /** The id of each segment's primary. */
  List<String> primaries() throws IOException {
    return admin.status(true).segments().stream().map(SegmentReport::primary).toList();
  }

  int segmentsLedBy(DemoNode node) throws IOException {
    return Collections.frequency(primaries(), id(node));
  }

  boolean isFullyReplicated() throws IOException {
    return admin.status(false).totals().underReplicated() == 0
        && nodes.stream().allMatch(node -> node.admin().ready());
  }

  /** Whether every node leads its share of the segments. */
  boolean isSpread() throws IOException {
    List<String> primaries = primaries();
    return ids.stream()
            .allMatch(
                id -> Collections.frequency(primaries, id) >= primaries.size() / ids.size() - 1)
        && loads().stream().allMatch(load -> load.moveTotals().underWay() == 0)
        && isFullyReplicated();
  }

  Utilisation measured() throws IOException {
    return new Utilisation(loads().stream().map(load -> load.utilisation(NETWORK)).toList());
  }

  /** What the nodes expect at their nearest horizon if no segment moves. */
  Utilisation forecast() throws IOException {
    List<Double> expected = new ArrayList<>();
    for (LoadReport load : loads()) {
      if (load.ahead().isEmpty()) {
        throw new IOException("a node reports no forecast");
      }
      expected.add(load.ahead().getFirst().network() / load.capacity(NETWORK));
    }
    return new Utilisation(expected);
  }

  private List<LoadReport> loads() throws IOException {
    List<NodeReport> reports = admin.status(false).nodes();
    List<LoadReport> loads = new ArrayList<>();
    for (String id : ids) {
      loads.add(
          reports.stream()
              .filter(node -> node.id().equals(id))
              .findFirst()
              .orElseThrow(() -> new IOException(name(id) + " is not in the cluster"))
              .load());
    }
    return loads;
  }

  /** The decisions of all nodes, newest first. */
  List<Decision> decisions() throws IOException {
    return Json.read(DecisionsResponse.class, admin.get("/api/cluster/decisions"))
        .data()
        .decisions();
  }

  /** The key whose rate is furthest above its usual rate. */
  Optional<HotKeyReport> trendingKey() throws IOException {
    List<HotKeyReport> keys = new ArrayList<>();
    for (DemoNode node : nodes) {
      keys.addAll(HotKeysReport.read(node.admin().act("hotkeys", Map.of(), null)).keys());
    }
    return keys.stream()
        .max(Comparator.comparingDouble(key -> key.readsPerSecond() - key.usualPerSecond()));
  }
}
