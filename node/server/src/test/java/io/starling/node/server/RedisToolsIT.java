package io.starling.node.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.settings.Setting;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;

/** Runs redis_exporter and redis-cli against three nodes with two event loops each. */
class RedisToolsIT {
  private static final int KEYS = 300;

  @TempDir private Path directory;
  private final List<RealNode> nodes = new ArrayList<>();
  private final List<Process> processes = new ArrayList<>();
  private final List<URI> exporters = new ArrayList<>();

  @AfterEach
  void stop() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
    nodes.forEach(RealNode::close);
  }

  @Test
  void toolsReportAKnownWorkload() throws Exception {
    Path exporter = Programs.require("prometheus-redis-exporter");
    Map<Setting, String> settings =
        Map.of(
            Setting.LOOPS,
            "2",
            Setting.WARM_UP,
            "0s",
            Setting.RAMP,
            "0s",
            Setting.SLOWLOG_LOG_SLOWER_THAN,
            "0",
            Setting.SLOWLOG_MAX_LEN,
            "7",
            Setting.LATENCY_MONITOR_THRESHOLD,
            "1");
    nodes.add(RealNode.found(directory.resolve("0"), settings));
    for (int i = 1; i < 3; i++) {
      nodes.add(nodes.getFirst().join(directory.resolve("" + i), settings));
    }
    for (RealNode node : nodes) {
      node.awaitReady(3);
      String address = "127.0.0.1:" + RealNode.freePort();
      start(
          exporter.toString(),
          "-redis.addr=127.0.0.1:" + node.port(),
          "-web.listen-address=" + address);
      exporters.add(URI.create("http://" + address));
    }
    checkThatInfoIsNotTraffic();
    runWorkload();
    checkExporters();
    checkRedisCli();
    checkEvictions();
    checkInfoWithoutAMajority();
  }

  private void checkThatInfoIsNotTraffic() throws Exception {
    for (RealNode node : nodes) {
      try (Jedis client = node.client()) {
        for (int i = 0; i < 200; i++) {
          client.info();
        }
      }
      // The node's own requests for SCAN coverage may add a few.
      String page = node.page("/metrics");
      assertTrue(sum(page, "starling_commands_forwarded_total") < 200, page);
      assertTrue(sum(page, "starling_segment_latency_seconds_count{segment=\"0\"}") < 100, page);
    }
  }

  private void runWorkload() {
    // Does not compress, so that the keys exceed the limit in checkEvictions.
    byte[] noise = new byte[750];
    new Random(1).nextBytes(noise);
    String value = Base64.getEncoder().encodeToString(noise);
    for (RealNode node : nodes) {
      try (Jedis client = node.client()) {
        String prefix = node.port() + ":";
        for (int i = 0; i < KEYS / nodes.size(); i++) {
          client.set(prefix + i, value);
          client.get(prefix + i);
        }
        client.mget(prefix + 0, prefix + 1, "a", "b", "c");
        client.strlen("a");
        client.expire(prefix + 0, 3_600);
        client.set(prefix + "short", "v", SetParams.setParams().px(1));
        assertThrows(JedisDataException.class, () -> client.incr(prefix + 0));
        assertThrows(JedisDataException.class, () -> client.auth("nobody", "wrong"));
      }
    }
  }

  private void checkExporters() throws Exception {
    String all =
        RealNode.await(
            "expiry",
            this::scrape,
            page ->
                sum(page, "redis_expired_keys_total") == 3
                    && sum(page, "redis_db_keys{db=\"db0\"}") == 3 * KEYS);
    assertEquals(3, sum(all, "redis_up"));
    assertEquals(
        3, all.lines().filter("redis_exporter_last_scrape_error{err=\"\"} 0"::equals).count());
    assertEquals(KEYS + 6, sum(all, "redis_keyspace_hits_total"));
    assertEquals(12, sum(all, "redis_keyspace_misses_total"));
    assertEquals(KEYS + 3, sum(all, "redis_commands_total{cmd=\"set\"}"));
    assertEquals(3, sum(all, "redis_commands_total{cmd=\"mget\"}"));
    assertEquals(3, sum(all, "redis_commands_failed_calls_total{cmd=\"incr\"}"));
    assertEquals(3 * 3, sum(all, "redis_db_keys_expiring{db=\"db0\"}"));
    assertEquals(3 * 7, sum(all, "redis_slowlog_length"));
    assertTrue(sum(all, "redis_latency_spike_duration_seconds{event_name=\"fast-command\"}") > 0);
    assertEquals(
        3, sum(scrape(), "redis_errors_total{err=\"ERR\"}"), "the exporter causes no errors");
    RealNode.await(
        "each key once on the cluster ports",
        this::scrapeClusterPorts,
        page -> sum(page, "redis_up") == 3 && sum(page, "redis_db_keys{db=\"db0\"}") == KEYS);
  }

  private void checkRedisCli() throws Exception {
    awaitOutput(redisCli("--stat"), "(?m)^" + KEYS + " ");
    awaitOutput(redisCli("--latency"), "(?m)^\\d+ \\d+ [0-9.]+ [1-9]\\d*$");
    Path monitor = redisCli("monitor");
    awaitOutput(monitor, "OK");
    // Consecutive connections go to different event loops.
    for (int i = 0; i < 4; i++) {
      try (Jedis client = nodes.getLast().client()) {
        client.get("seen-" + i);
      }
      awaitOutput(monitor, "\"GET\" \"seen-" + i + '"');
    }
  }

  private void checkEvictions() throws Exception {
    for (RealNode node : nodes) {
      try (Jedis client = node.client()) {
        client.configSet("maxmemory-policy", "allkeys-lru", "maxmemory", "200kb");
      }
    }
    try (Jedis client = nodes.getFirst().client()) {
      RealNode.await(
          "evictions",
          () -> sum(scrape(), "redis_evicted_keys_total"),
          evicted -> evicted >= KEYS / 3 && evicted + client.dbSize() == KEYS);
    }
  }

  private void checkInfoWithoutAMajority() throws Exception {
    nodes.get(0).close();
    nodes.get(1).close();
    try (Jedis client = nodes.getLast().client()) {
      String info =
          RealNode.await(
              "an estimate", client::info, text -> text.contains("keyspace_segments_estimated:4"));
      assertTrue(info.contains("db0:keys="), info);
    }
  }

  private String scrape() throws IOException {
    StringBuilder pages = new StringBuilder();
    for (URI exporter : exporters) {
      pages.append(get(exporter.resolve("/metrics")));
    }
    return pages.toString();
  }

  private String scrapeClusterPorts() throws IOException {
    StringBuilder pages = new StringBuilder();
    for (RealNode node : nodes) {
      pages.append(
          get(exporters.getFirst().resolve("/scrape?target=127.0.0.1:" + node.clusterPort())));
    }
    return pages.toString();
  }

  private static String get(URI uri) throws IOException {
    URLConnection connection = uri.toURL().openConnection();
    connection.setReadTimeout(RealNode.CLIENT_MILLIS);
    try (InputStream in = connection.getInputStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static double sum(String pages, String series) {
    return pages
        .lines()
        .filter(line -> line.startsWith(series + ' '))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
        .sum();
  }

  /** Without stdbuf, redis-cli buffers output that does not go to a terminal. */
  private Path redisCli(String mode) throws IOException {
    return start(
        Programs.require("stdbuf").toString(),
        "-oL",
        Programs.require("redis-cli").toString(),
        "-p",
        "" + nodes.getLast().port(),
        mode);
  }

  private Path start(String... command) throws IOException {
    Path output = directory.resolve(processes.size() + ".log");
    processes.add(
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start());
    return output;
  }

  private static void awaitOutput(Path output, String pattern) throws InterruptedException {
    RealNode.await(pattern, () -> Files.readString(output), Pattern.compile(pattern).asPredicate());
  }
}
