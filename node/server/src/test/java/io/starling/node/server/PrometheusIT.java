package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.docs.Repository;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import tools.jackson.jr.ob.JSON;

/** The shipped configuration, alert rules and dashboard, with a real Prometheus. */
class PrometheusIT {
  private static final Path DEPLOY = Repository.DEPLOY;
  private static final Path RULES = DEPLOY.resolve("prometheus/alerts.yml");

  @TempDir private Path data;

  @Test
  void theConfigurationIsValidAndEveryRulePassesItsTest() throws Exception {
    Path tests = RULES.resolveSibling("alerts.test.yml");
    RealPrometheus.promtool(
        data, "", "check", "config", RULES.resolveSibling("prometheus.yml").toString());
    RealPrometheus.promtool(data, "", "test", "rules", tests.toString());
    Set<String> alerts = matches(RULES, "alert: (\\w+)");
    assertEquals(alerts, matches(tests, "- alertname: (\\w+)"));
    assertEquals(
        alerts,
        matches(Repository.ROOT.resolve("docs/operate/monitoring.md"), "\\| (Starling\\w+) \\|"));
  }

  @Test
  @SuppressWarnings("try") // Nodes are closed early to take them down.
  void prometheusDiscoversTheNodesAndAnswersEveryQuery() throws Exception {
    Programs.require("prometheus");
    TestCertificates certificates = new TestCertificates(data);
    Map<Setting, String> tls =
        Map.of(
            Setting.ADMIN_TLS_CERT,
            certificates.certificate(),
            Setting.ADMIN_TLS_KEY,
            certificates.key());
    try (RealNode a = RealNode.found(data.resolve("a"), Map.of(Setting.ZONE, "a"));
        RealNode b = a.join(data.resolve("b"), Map.of(Setting.ZONE, "b"));
        RealNode c = a.join(data.resolve("c"), Map.of(Setting.ZONE, "c"));
        RealNode secure = RealNode.found(data.resolve("secure"), tls);
        RealPrometheus prometheus = start(b, tlsJob(secure, certificates.authority()))) {
      for (RealNode node : List.of(a, b, c)) {
        node.awaitReady(3);
      }
      sendTraffic(a);
      prometheus.awaitReady();
      prometheus.awaitData("sum(up{job='starling'}) == 3");
      prometheus.awaitData("up{job='starling-tls'} == 1");
      // Another node may have a series too: it counts the keys of a segment whose role it gave up.
      prometheus.awaitData("count(starling_segment_latency_seconds_count{zone='a'}) == 4");
      sendTraffic(a);

      RealPrometheus.promtool(data, a.page("/metrics"), "check", "metrics");
      for (String query : dashboardQueries()) {
        prometheus.awaitData(query);
      }
      for (String selector : matches(RULES, "(starling_\\w+(\\{[^}]*})?)")) {
        // The time until a node is full is infinite while its data does not grow.
        prometheus.awaitData("count(" + selector + " >= 0)");
      }

      c.close();
      b.await(status -> status.nodes().size() == 2 && status.away().size() == 1);
      assertTrue(b.page("/api/targets").contains(c.admin().toString()));
      prometheus.awaitData("ALERTS{alertname='StarlingNodeDown',zone='c'}");
      b.close();
      try (RealNode restarted = b.restart()) {
        restarted.await(status -> status.nodes().size() == 2 && status.away().size() == 1);
        assertTrue(restarted.page("/api/targets").contains(c.admin().toString()));
      }
    }
  }

  private static String tlsJob(RealNode node, String authority) {
    return """
      - job_name: starling-tls
        tls_config: {ca_file: '%2$s'}
        http_sd_configs:
          - url: https://%1$s/api/targets
            refresh_interval: 1s
            tls_config: {ca_file: '%2$s'}
    """
        .formatted(node.admin(), authority);
  }

  private RealPrometheus start(RealNode discovery, String extraJob) throws IOException {
    Files.copy(RULES, data.resolve("alerts.yml"));
    String shipped = Files.readString(RULES.resolveSibling("prometheus.yml"));
    assertTrue(shipped.contains("127.0.0.1:9379"));
    Files.writeString(
        data.resolve("prometheus.yml"),
        shipped.replace("127.0.0.1:9379", discovery.admin().toString()).replace("15s", "1s")
            + extraJob);
    return new RealPrometheus(data);
  }

  private static void sendTraffic(RealNode node) {
    try (Jedis client = node.client();
        Pipeline pipeline = client.pipelined()) {
      for (int i = 0; i < 40; i++) {
        pipeline.set("k" + i, "text");
        pipeline.get("k" + i);
        pipeline.incr("k" + i);
        pipeline.sync();
      }
    }
  }

  /** The queries of all panels and variables, expanded as Grafana would. */
  private static List<String> dashboardQueries() throws IOException {
    Map<String, Object> dashboard =
        JSON.std.mapFrom(DEPLOY.resolve("grafana/starling.json").toFile());
    List<String> queries = new ArrayList<>();
    for (Object panel : (List<?>) dashboard.get("panels")) {
      if (field(panel, "type").equals("row")) {
        assertEquals(List.of(), field(panel, "panels"), "a collapsed row hides its queries");
      } else {
        ((List<?>) field(panel, "targets"))
            .forEach(target -> queries.add((String) field(target, "expr")));
      }
    }
    assertFalse(queries.isEmpty());
    for (Object variable : (List<?>) field(dashboard.get("templating"), "list")) {
      if (field(variable, "type").equals("query")) {
        queries.add(
            ((String) field(variable, "query"))
                .replaceFirst("label_values\\((.*), (\\w+)\\)", "count by ($2) ($1)"));
      }
    }
    return queries.stream()
        .map(query ->
            query
                .replace("$job", "starling")
                .replace("$instance", ".*")
                .replace("$__rate_interval", "5m"))
        .toList();
  }

  private static Object field(Object object, String name) {
    return ((Map<?, ?>) object).get(name);
  }

  private static Set<String> matches(Path file, String regex) throws IOException {
    Set<String> found =
        Pattern.compile(regex)
            .matcher(Files.readString(file))
            .results()
            .map(match -> match.group(1))
            .collect(Collectors.toSet());
    assertFalse(found.isEmpty(), regex);
    return found;
  }
}
