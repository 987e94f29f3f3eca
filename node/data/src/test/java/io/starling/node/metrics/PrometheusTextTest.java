package io.starling.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class PrometheusTextTest {
  private static final List<Executor> LOOPS = List.of(new Loop(), new Loop());

  /** An executor that is no other one. */
  private static final class Loop implements Executor {
    @Override
    public void execute(Runnable task) {
      task.run();
    }
  }

  private final NodeMetrics metrics = new NodeMetrics(LOOPS);

  private String text() {
    return PrometheusText.of(metrics.registry(), name -> name.startsWith("starling_test_"));
  }

  @Test
  void metricsComeByNameEachWithHelpAndType() {
    metrics.gauge("test.entries.bytes", "Size.", () -> 1.5);
    metrics.total("test.disk-errors", "Errors.", () -> 2);
    assertEquals(
        """
        # HELP starling_test_disk_errors_total Errors.
        # TYPE starling_test_disk_errors_total counter
        starling_test_disk_errors_total 2
        # HELP starling_test_entries_bytes Size.
        # TYPE starling_test_entries_bytes gauge
        starling_test_entries_bytes 1.5
        """,
        text());
  }

  @Test
  void helpAndLabelValuesAreEscaped() {
    metrics.gauges(
        "test.used", "a\\b\nc", "resource", () -> new TreeMap<>(Map.of("cpu", 0.5, "x\"y", 7.0)));
    assertEquals(
        """
        # HELP starling_test_used a\\\\b\\nc
        # TYPE starling_test_used gauge
        starling_test_used{resource="cpu"} 0.5
        starling_test_used{resource="x\\"y"} 7
        """,
        text());
  }

  @Test
  void whatIsNotWantedIsNotMeasured() {
    metrics.total("expensive", "Slow.", () -> fail("measured"));
    assertEquals("", text());
  }

  @Test
  void aMetricWithoutHelpIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> metrics.gauge("test.a", " ", () -> 1));
    metrics.registry().counter("direct");
    assertThrows(IllegalStateException.class, this::text);
  }

  @Test
  void numbersThatAreNotFiniteAreWrittenAsPrometheusReadsThem() {
    metrics.gauge("test.a", "A.", () -> Double.NaN);
    metrics.gauge("test.b", "B.", () -> Double.POSITIVE_INFINITY);
    assertTrue(text().contains("_a NaN\n") && text().contains("_b +Inf\n"), text());
  }

  @Test
  void latencyIsAHistogramWhoseBucketsGrowToTheCount() {
    metrics.of(LOOPS.get(0)).latency().record(2_000, 1);
    metrics.of(LOOPS.get(0)).latency().record(2_001, 1);
    metrics.of(LOOPS.get(1)).latency().record(Duration.ofMinutes(1).toNanos(), 1);
    String text = PrometheusText.of(metrics.registry());
    assertTrue(text.contains("# TYPE starling_command_latency_seconds histogram\n"), text);
    assertTrue(text.contains("starling_command_latency_seconds_bucket{le=\"2.0E-6\"} 1\n"), text);
    assertTrue(text.contains("starling_command_latency_seconds_bucket{le=\"4.0E-6\"} 2\n"), text);
    assertTrue(text.contains("starling_command_latency_seconds_bucket{le=\"+Inf\"} 3\n"), text);
    assertTrue(text.contains("starling_command_latency_seconds_count 3\n"), text);
  }

  @Test
  void countersOfAllLoopsAddUp() {
    metrics.of(LOOPS.get(0)).reads().increment();
    metrics.of(LOOPS.get(1)).reads().add(4);
    metrics.of(LOOPS.get(1)).writes().increment();
    String text = PrometheusText.of(metrics.registry());
    assertTrue(text.contains("# TYPE starling_commands_read_total counter\n"), text);
    assertTrue(text.contains("starling_commands_read_total 5\n"), text);
    assertEquals(6, metrics.commandCount());
  }

  @Test
  void everyLineIsHelpATypeOrASample() {
    for (String line : PrometheusText.of(metrics.registry()).lines().toList()) {
      assertTrue(
          line.matches("# HELP [a-z_]+ .+")
              || line.matches("# TYPE [a-z_]+ (gauge|counter|summary|histogram)")
              || line.matches("[a-z_]+(\\{[a-z]+=\"[^\"]+\"})? (-?[0-9.E-]+|NaN|[+-]Inf)"),
          line);
    }
  }
}
