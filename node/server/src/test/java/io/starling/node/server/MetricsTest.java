package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.LoadReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.docs.Document;
import io.starling.node.settings.Setting;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** What a node tells over HTTP of what its clients did. */
class MetricsTest {
  @TempDir private static Path sharedData;

  /** For tests that check no exact count. */
  private static RealNode shared;

  @TempDir private Path data;

  @BeforeAll
  static void startSharedNode() throws Exception {
    shared = RealNode.found(sharedData, Map.of(Setting.REPLICAS, "1"));
  }

  @AfterAll
  static void stopSharedNode() {
    shared.close();
  }

  @Test
  void countsWhatClientsDo() throws Exception {
    try (RealNode node = RealNode.found(data, Map.of(Setting.REPLICAS, "1"));
        Jedis client = node.client()) {
      node.awaitReady(1);
      for (int i = 0; i < 30; i++) {
        client.set("k" + i, "v");
      }
      for (int i = 0; i < 50; i++) {
        client.get("k" + i);
      }
      client.mget("k1", "k2", "k3", "k4");
      client.ping();
      node.await(report -> report.nodes().get(0).keys() == 30);
      assertThrows(JedisDataException.class, () -> client.incr("k1"));
      // A latency is noted when its reply was sent, so perhaps after the client has read it.
      String page =
          node.awaitPage(
              "/metrics", text -> sample(text, "starling_command_latency_seconds_count") >= 83);
      assertEquals(31, sample(page, "starling_commands_write_total"));
      assertEquals(51, sample(page, "starling_commands_read_total"));
      assertEquals(1, sample(page, "starling_commands_failed_total"));
      assertEquals(0, sample(page, "starling_commands_unknown_total"));
      assertEquals(0, sample(page, "starling_commands_forwarded_total"));
      assertEquals(83, sample(page, "starling_command_latency_seconds_count"));
      double seconds = sample(page, "starling_command_latency_seconds_sum");
      assertTrue(seconds > 83e-6 && seconds < 83, "all commands took " + seconds + " s");
      assertEquals(1, sample(page, "starling_clients_connected"));
      assertEquals(30, sample(page, "starling_keys"));
      assertEquals(4, sample(page, "starling_segments_open"));
    }
  }

  @Test
  void tellsHowManyCommandsANodeServesASecond() throws Exception {
    try (Jedis client = shared.client()) {
      shared.awaitReady(1);
      shared.await(report -> {
        for (int i = 0; i < 100; i++) {
          client.set("k", "v");
        }
        return report.nodes().get(0).operationsPerSecond() > 1;
      });
      assertTrue(client.info("stats").contains("instantaneous_ops_per_sec:"));
    }
  }

  @Test
  void tellsWhatIsAskedOfWhichSegmentAndWhatTheNodeUses() throws Exception {
    try (RealNode node = RealNode.found(data, Map.of(Setting.CAPACITY, "cpu=3"));
        Jedis client = node.client()) {
      node.await(StatusReport::ready);
      node.awaitPage(
          "/metrics",
          page -> {
            for (int i = 0; i < 100; i++) {
              client.set("k", "v");
            }
            String segment = "starling_segment_commands_per_second{segment=\"%d\"}";
            return page.contains(segment.formatted(0))
                && sample(page, segment.formatted(1)) > 10
                && sample(page, "starling_used{resource=\"cpu\"}") > 0
                && sample(page, "starling_used{resource=\"network\"}") > 0;
          });
      node.awaitPage("/metrics", page -> page.contains("starling_nodes_wanted{seconds=\"3600\"}"));
      StatusReport report = node.await(now -> now.nodes().get(0).load().utilisation("disk") > 0);
      LoadReport load = report.nodes().get(0).load();
      assertEquals(3, load.resources().get(0).capacity());
      assertEquals(1, load.heaviest().get(0).segment());
    }
  }

  @Test
  void booksScriptsToTheirSegmentAndLoopWithinTheCpuRequest() throws Exception {
    try (RealNode node =
            RealNode.found(data, Map.of(Setting.LOOPS, "2", Setting.CPU_REQUEST, "250m"));
        Jedis client = node.client()) {
      node.await(StatusReport::ready);
      StatusReport report =
          node.await(now -> {
            client.eval("for i = 1, 20000 do redis.call('get', KEYS[1]) end", 1, "k");
            return now.nodes().get(0).load().heaviest().stream()
                    .anyMatch(each -> each.commandsPerSecond() > 0)
                && now.nodes().get(0).operationsPerSecond() > 0;
          });
      LoadReport load = report.nodes().get(0).load();
      LoadReport.HeavyReport segment = load.heaviest().get(0);
      assertTrue(segment.cpu() / segment.commandsPerSecond() > 500e-6, "" + segment);
      assertEquals(0.25, load.capacity("cpu"));
      assertEquals(0, load.loops().get(0).movable());
      assertTrue(load.loops().get(1).movable() > 0, "" + load);
      node.awaitPage("/metrics", page -> page.contains("starling_loop_utilisation{loop=\"1\"}"));
    }
  }

  @Test
  void reportsLatencyErrorsAndRiskOfTheConfiguredNumberOfSegments() throws Exception {
    try (RealNode node =
            RealNode.found(data, Map.of(Setting.REPLICAS, "1", Setting.METRICS_SEGMENTS, "2"));
        Jedis client = node.client()) {
      node.awaitReady(1);
      client.set("k", "v");
      assertThrows(JedisDataException.class, () -> client.incr("k"));
      List.of("a", "a", "b").forEach(client::get);
      String page =
          node.awaitPage(
              "/metrics",
              text ->
                  Stream.of("risk", "cpu_cores", "errors_total", "latency_seconds_count")
                      .allMatch(name ->
                          text.lines()
                                  .filter(line -> line.startsWith("starling_segment_" + name))
                                  .count()
                              == 2));
      assertEquals(1, sample(page, "starling_segment_errors_total{segment=\"1\"}"));
      assertEquals(0, sample(page, "starling_segment_errors_total{segment=\"3\"}"));
      assertEquals(2, sample(page, "starling_segment_latency_seconds_count{segment=\"1\"}"));
      double seconds = sample(page, "starling_segment_latency_seconds_sum{segment=\"1\"}");
      assertTrue(seconds > 0 && seconds < 40, seconds + " s");
      assertEquals(0, sample(page, "starling_requests_refused_total"));
    }
  }

  @Test
  void theReferenceListsExactlyTheMetricsAndTheirTypes() throws Exception {
    List<String> documented =
        Document.read(Path.of("docs/reference/metrics.md")).rows("Metric").stream()
            .flatMap(row ->
                Arrays.stream(row.get(0).split(", "))
                    .map(name -> "# TYPE " + name + " " + row.get(1)))
            .sorted()
            .toList();
    List<String> exported =
        shared
            .page("/metrics")
            .lines()
            .filter(line -> line.startsWith("# TYPE "))
            .sorted()
            .toList();
    assertIterableEquals(exported, documented);
  }

  private static double sample(String page, String name) {
    return page.lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " is not in\n" + page));
  }
}
