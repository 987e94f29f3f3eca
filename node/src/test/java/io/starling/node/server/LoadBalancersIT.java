package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.WeightReport;
import io.starling.node.cli.Screen;
import io.starling.node.cli.upstream.NginxUpstreamCommand;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Three nodes behind HAProxy and nginx at once. */
class LoadBalancersIT {
  @TempDir Path directory;
  private final List<RealNode> nodes = new ArrayList<>();
  private final List<RealBalancer> balancers = new ArrayList<>();
  private final ExecutorService background = Executors.newCachedThreadPool();
  private final Screen watcher = new Screen();
  private volatile boolean finished;

  @BeforeEach
  void start() throws Exception {
    Programs.require("haproxy");
    Path nginx = Programs.require("nginx");
    nodes.add(RealNode.found(directory.resolve("a"), settings()));
    nodes.add(nodes.getFirst().join(directory.resolve("b"), settings()));
    nodes.add(nodes.getFirst().join(directory.resolve("c"), settings()));
    for (RealNode node : nodes) {
      node.awaitReady(3);
      node.awaitPage("/api/weight", page -> page.contains("serving"));
    }
    String admin = "--admin=" + nodes.getFirst().admin();
    String output = "--output=" + directory.resolve("starling-upstream.conf");
    assertEquals(0, watcher.run(new NginxUpstreamCommand(), admin, output), watcher::toString);
    balancers.add(
        RealBalancer.haproxy(directory, nodes.stream().map(RealBalancer.Backend::of).toList()));
    balancers.add(RealBalancer.nginx(directory));
    String reload =
        "--reload='%s' -c '%s' -s reload".formatted(nginx, directory.resolve("nginx.conf"));
    background.execute(() ->
        watcher.run(
            new NginxUpstreamCommand(), admin, output, reload, "--watch", "--reweight-interval=1"));
    for (RealNode node : nodes) {
      awaitShare(node, share -> share >= 28);
    }
  }

  /** The nodes share this process's CPU time, so only their network use tells them apart. */
  private static Map<Setting, String> settings() {
    return Map.of(
        Setting.AGENT_PORT,
        Integer.toString(RealNode.freePort()),
        Setting.CAPACITY,
        "cpu=1000,network=1m",
        Setting.WARM_UP,
        "2s");
  }

  @AfterEach
  void stop() {
    finished = true;
    background.shutdownNow();
    background.close();
    balancers.forEach(RealBalancer::close);
    nodes.forEach(RealNode::close);
  }

  @Test
  void newConnectionsShiftGraduallyFromAnOverloadedNodeAndEndWithItsDrain() throws Exception {
    RealNode busy = nodes.getLast();
    Future<?> load = background.submit(() -> overload(busy));
    Map<String, List<Integer>> shares = new TreeMap<>();
    RealNode.await(
        "a small share",
        () -> {
          for (RealBalancer balancer : balancers) {
            shares
                .computeIfAbsent(balancer.name(), name -> new ArrayList<>())
                .add(balancer.share(busy));
          }
          Thread.sleep(500);
          return shares;
        },
        seen -> seen.values().stream().allMatch(series -> series.getLast() <= 13));
    System.out.println("Percent of new connections to the overloaded node: " + shares);
    for (List<Integer> series : shares.values()) {
      assertTrue(
          series.stream().filter(share -> share > 13 && share < 28).distinct().count() >= 2,
          shares::toString);
      assertFalse(series.contains(0), shares::toString);
    }
    finished = true;
    load.get();

    new AdminClient(busy.admin()).act("drain", Map.of("force", "true"), null);
    assertEquals("draining", WeightReport.parse(busy.page("/api/weight")).state());
    assertTrue(busy.page("/metrics").contains("\nstarling_lb_weight 0"));
    awaitShare(busy, share -> share == 0);
  }

  @Test
  void aRollingRestartRefusesNoConnection() throws Exception {
    Map<String, Future<Integer>> clients = new TreeMap<>();
    balancers.forEach(
        balancer -> clients.put(balancer.name(), background.submit(() -> countFailures(balancer))));
    for (int i = 0; i < nodes.size(); i++) {
      nodes.get(i).stop();
      nodes.set(i, nodes.get(i).restart());
      nodes.get(i).awaitReady(3);
    }
    for (RealNode node : nodes) {
      awaitShare(node, share -> share >= 20);
    }
    finished = true;
    Map<String, Integer> failures = new TreeMap<>();
    for (var client : clients.entrySet()) {
      failures.put(client.getKey(), client.getValue().get());
    }
    assertEquals(Map.of("haproxy", 0, "nginx", 0), failures, watcher::toString);
  }

  private int countFailures(RealBalancer balancer) throws InterruptedException {
    int failures = 0;
    int connections = 0;
    for (; !finished; connections++) {
      try {
        balancer.connect();
      } catch (IOException e) {
        failures++;
      }
      Thread.sleep(10);
    }
    System.out.printf("%s: %d of %d connections failed%n", balancer.name(), failures, connections);
    assertTrue(connections > 0);
    return failures;
  }

  /** Raises the node's traffic to several times its capacity. ECHO involves no other node. */
  private Void overload(RealNode node) throws InterruptedException {
    try (Jedis client = node.client()) {
      for (int bytes = 0; !finished; bytes = Math.min(bytes + 2_000, 100_000)) {
        client.echo(new byte[bytes]);
        Thread.sleep(50);
      }
    }
    return null;
  }

  private void awaitShare(RealNode node, IntPredicate wanted) throws InterruptedException {
    for (RealBalancer balancer : balancers) {
      RealNode.await("the share at " + balancer.name(), () -> balancer.share(node), wanted::test);
    }
  }
}
