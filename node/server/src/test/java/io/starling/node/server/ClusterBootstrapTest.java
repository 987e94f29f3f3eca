package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.StatusReport;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Whole nodes with identical settings. */
@Timeout(120)
@Tag("long")
class ClusterBootstrapTest {
  private final List<Integer> peerPorts = Stream.generate(RealNode::freePort).limit(3).toList();
  private final List<Integer> adminPorts = Stream.generate(RealNode::freePort).limit(3).toList();
  private final ExecutorService starters = Executors.newCachedThreadPool();
  private final List<RealNode> started = new CopyOnWriteArrayList<>();

  private int expected = 2;
  @TempDir private Path data;

  @AfterEach
  void stop() {
    var _ = starters.shutdownNow();
    starters.close();
    started.parallelStream().forEach(RealNode::close);
  }

  @Test
  void waitForAllSeedsThenFormOneClusterThatAWipedNodeRejoins() throws Exception {
    Future<RealNode> first = start(0, "a");
    Future<RealNode> second = start(1, "b");
    String waiting =
        "503 the node is starting: waiting to form a cluster: no reply from seeds [127.0.0.1:"
            + peerPorts.get(2)
            + "]";
    RealNode.await(
        "the wait for a seed", () -> get("/readyz"), answer -> answer.startsWith(waiting));
    assertEquals("200 alive", get("/healthz"));

    RealNode third = start(2, "c").get();
    for (RealNode node : List.of(first.get(), second.get(), third)) {
      node.awaitReady(3);
    }
    try (Jedis client = third.client()) {
      assertEquals("OK", client.set("k", "v"));
    }

    String former = first.get().awaitReady(3).nodeId();
    first.get().stop();
    RealNode interrupted = start(0, "empty").get();
    awaitMissingCopies(interrupted);
    interrupted.close();
    RealNode wiped = start(0, "empty").get();
    awaitMissingCopies(wiped);

    for (RealNode node : List.of(second.get(), third)) {
      node.await(status -> status.ready() && status.away().size() == 1);
    }
    for (RealNode node : List.of(second.get(), third)) {
      node.awaitAnswer("forget", Map.of("node", former), answer -> !answer.isEmpty());
    }
    StatusReport ready = wiped.await(StatusReport::ready);
    assertTrue(ready.segments().stream().allMatch(each -> each.members().contains(ready.nodeId())));

    third.stop();
    wiped.await(status -> status.ready() && status.totals().underReplicated() == 4);
    try (Jedis client = wiped.client()) {
      assertEquals("v", client.get("k"));
    }
  }

  private static void awaitMissingCopies(RealNode node) throws InterruptedException {
    node.awaitPage(
        "/readyz", page -> page.contains("waits for its copies of 4 under-replicated segments"));
  }

  @Test
  void anEarlyWriteWaitsForThreeCopies() throws Exception {
    expected = 3;
    Future<RealNode> first = start(0, "a");
    List<Future<RealNode>> others = List.of(start(1, "b"), start(2, "c"));
    try (Jedis client = first.get().client()) {
      assertEquals("OK", client.set("", "in slot 0"));
    }
    StatusReport written = first.get().await(status -> status.segments().size() == 4);
    assertEquals(3, written.segments().getFirst().members().size());
    for (Future<RealNode> node : others) {
      StatusReport ready = node.get().await(StatusReport::ready);
      assertTrue(ready.segments().stream().allMatch(each -> each.members().size() == 3));
    }
  }

  private Future<RealNode> start(int index, String directory) {
    Map<Setting, String> flags =
        Map.of(
            Setting.BOOTSTRAP_EXPECT,
            String.valueOf(expected),
            Setting.SEED,
            peerPorts.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")),
            Setting.PEER_PORT,
            peerPorts.get(index).toString(),
            Setting.ADMIN_PORT,
            adminPorts.get(index).toString());
    return starters.submit(() -> {
      RealNode node = RealNode.found(data.resolve(directory), flags);
      started.add(node);
      return node;
    });
  }

  private String get(String path) throws IOException, InterruptedException {
    try (HttpClient http = HttpClient.newHttpClient()) {
      URI uri = URI.create("http://127.0.0.1:" + adminPorts.getFirst() + path);
      var response = http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
      return response.statusCode() + " " + response.body().strip();
    }
  }
}
