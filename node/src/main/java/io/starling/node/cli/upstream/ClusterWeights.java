package io.starling.node.cli.upstream;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.admin.WeightReport;
import io.starling.node.settings.HostAndPort;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Discovers the nodes of one cluster and polls their weights.
 *
 * <p>The nodes take turns at supplying the member list, and a list only adds nodes. So neither a
 * lost seed nor the view of a partitioned node removes a node that still answers.
 */
final class ClusterWeights {
  /** Failed polls in a row after which a node gets no connections. */
  static final int MISSES_MAX = 3;

  /** Failed polls in a row after which a node that is not a member is no longer polled. */
  private static final int FORGET_AFTER_MISSES = 600;

  private static final int NODES_MAX = 1024;
  private static final int DEFAULT_WEIGHT = 100;

  private final List<AdminClient> seeds;
  private final String route;
  private final Consumer<String> warnings;
  private final Map<HostAndPort, Backend> backends = new LinkedHashMap<>();
  private @Nullable String clusterId;
  private int round;

  private final class Backend {
    final Probe<WeightReport> weightProbe;
    final Probe<StatusReport> statusProbe;
    String server = "";
    int weight;
    int misses;

    Backend(AdminClient client) {
      weightProbe = new Probe<>(() -> askWeight(client));
      statusProbe = new Probe<>(() -> client.status(false));
    }
  }

  /**
   * @param watching whether the nodes should give notice before they stop
   */
  ClusterWeights(List<AdminClient> seeds, boolean watching, Consumer<String> warnings) {
    this.seeds = seeds;
    this.route = watching ? "/api/weight?balancer=true" : "/api/weight";
    this.warnings = warnings;
  }

  /**
   * Returns the positive weights by client address.
   *
   * @param timeout for the answers of known nodes
   * @throws IOException if no node wants connections
   */
  SortedMap<String, Integer> poll(Duration timeout) throws IOException, InterruptedException {
    List<Backend> answering = backends.values().stream().filter(node -> node.misses == 0).toList();
    if (answering.isEmpty()) {
      discoverFromSeeds();
    }
    long deadline = System.nanoTime() + timeout.toNanos();
    backends.values().forEach(node -> node.weightProbe.start());
    if (!answering.isEmpty()) {
      discoverFrom(answering.get(Math.floorMod(round++, answering.size())), deadline);
    }
    SortedMap<String, Integer> weights = new TreeMap<>();
    for (Map.Entry<HostAndPort, Backend> entry : backends.entrySet()) {
      Backend node = entry.getValue();
      collect(entry.getKey(), node, deadline);
      if (node.weight > 0 && node.misses < MISSES_MAX) {
        weights.put(node.server, node.weight);
      }
    }
    if (weights.isEmpty()) {
      throw new IOException("found no node that accepts connections");
    }
    return weights;
  }

  private void discoverFromSeeds() {
    for (AdminClient seed : seeds) {
      try {
        learn(seed.status(false));
        return;
      } catch (IOException | RuntimeException e) {
        warnings.accept("no member list from " + seed.address() + ": " + e.getMessage());
      }
    }
  }

  private void discoverFrom(Backend node, long deadlineNanos) throws InterruptedException {
    try {
      learn(node.statusProbe.await(deadlineNanos));
    } catch (IOException e) {
      warnings.accept("no member list from node " + node.server + ": " + e.getMessage());
    }
  }

  private void learn(StatusReport status) throws IOException {
    requireSameCluster(status.clusterId());
    backends.values().removeIf(node -> node.misses >= FORGET_AFTER_MISSES);
    for (NodeReport node : status.nodes()) {
      if (!Upstream.isValidHost(node.host())) {
        warnings.accept("skipping node " + node.id() + ": nginx cannot use its advertised host");
        continue;
      }
      HostAndPort admin = new HostAndPort(node.host(), node.adminPort());
      if (backends.size() < NODES_MAX || backends.containsKey(admin)) {
        String server = new HostAndPort(node.host(), node.port()).toString();
        Backend backend =
            backends.computeIfAbsent(admin, address -> new Backend(seeds.getFirst().at(address)));
        backend.server = server;
        backend.weightProbe.start();
      }
    }
  }

  private void collect(HostAndPort admin, Backend node, long deadlineNanos)
      throws InterruptedException {
    try {
      WeightReport report = node.weightProbe.await(deadlineNanos);
      // Stays 0 if another cluster has taken over the address.
      node.weight = 0;
      requireSameCluster(report.clusterId());
      node.weight = report.weight();
      node.misses = 0;
    } catch (IOException e) {
      node.misses = Math.min(node.misses + 1, FORGET_AFTER_MISSES);
      warnings.accept("no weight from " + admin + ": " + e.getMessage());
    }
  }

  private void requireSameCluster(String id) throws IOException {
    if (clusterId == null) {
      clusterId = id;
    } else if (!clusterId.equals(id)) {
      throw new IOException("it belongs to another cluster");
    }
  }

  private WeightReport askWeight(AdminClient client) throws IOException {
    try {
      return WeightReport.parse(client.get(route));
    } catch (IOException e) {
      if (e.getCause() instanceof FileNotFoundException) {
        return weightOfOlderNode(client.status(false));
      }
      throw e;
    }
  }

  /** Ignores readiness, which one closed segment takes from every node. */
  private static WeightReport weightOfOlderNode(StatusReport status) {
    boolean serving =
        status.totals().open() > 0
            && status.nodes().stream()
                .anyMatch(
                    node -> node.id().equals(status.nodeId()) && node.health() == NodeHealth.ALIVE);
    return new WeightReport(
        status.clusterId(), serving ? DEFAULT_WEIGHT : 0, serving ? "serving" : "draining");
  }
}
