package io.starling.node.metrics;

import com.codahale.metrics.MetricRegistry;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A registry in the text format of Prometheus, version 0.0.4 ("Exposition formats"). Dots become
 * underscores, before them comes {@code starling_}; what only grows ends in {@code _total}; times
 * are in seconds.
 */
public final class PrometheusText {
  private final StringBuilder out;
  private final String name;

  private PrometheusText(StringBuilder out, String name) {
    this.out = out;
    this.name = name;
  }

  /** All metrics that {@link NodeMetrics} registers, ordered by name. */
  public static String of(MetricRegistry registry) {
    return of(registry, family -> true);
  }

  /**
   * Some of them; the others are not measured.
   *
   * @param wanted asked for each name as it stands behind {@code # TYPE}
   */
  public static String of(MetricRegistry registry, Predicate<String> wanted) {
    StringBuilder out = new StringBuilder(4096);
    new TreeMap<>(registry.getMetrics())
        .forEach((name, metric) -> {
          if (!(metric instanceof Family family)) {
            throw new IllegalStateException(
                name + " has no help text; register it through NodeMetrics");
          }
          if (wanted.test(name)) {
            new PrometheusText(out, name).append(family);
          }
        });
    return out.toString();
  }

  private void append(Family family) {
    String type = family.type().name().toLowerCase(Locale.ROOT);
    out.append("# HELP ").append(name).append(' ').append(escape(family.help())).append('\n');
    out.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    family.samples().accept(this);
  }

  void value(Number value) {
    sample("", "", number(value.doubleValue()));
  }

  void values(String label, SortedMap<?, ? extends Number> values) {
    values.forEach((key, value) -> sample("", label(label, key), number(value.doubleValue())));
  }

  void histograms(String label, SortedMap<?, LatencyBuckets> values) {
    values.forEach((key, value) -> histogram(label(label, key), new SummedLatency(List.of(value))));
  }

  void histogram(String labels, SummedLatency latency) {
    String prefix = labels.isEmpty() ? "" : labels + ",";
    long atMost = 0;
    for (int bucket = 0; bucket < LatencyBuckets.BOUNDED; bucket++) {
      atMost += latency.count(bucket);
      sample("_bucket", prefix + label("le", number(latency.boundSeconds(bucket))), number(atMost));
    }
    atMost += latency.count(LatencyBuckets.BOUNDED);
    sample("_bucket", prefix + label("le", "+Inf"), number(atMost));
    sample("_sum", labels, number(latency.totalSeconds()));
    sample("_count", labels, number(atMost));
  }

  private void sample(String suffix, String labels, String value) {
    out.append(name).append(suffix);
    if (!labels.isEmpty()) {
      out.append('{').append(labels).append('}');
    }
    out.append(' ').append(value).append('\n');
  }

  private static String label(String label, Object value) {
    return label + "=\"" + escape(value.toString()).replace("\"", "\\\"") + '"';
  }

  private static String escape(String text) {
    return text.replace("\\", "\\\\").replace("\n", "\\n");
  }

  private static String number(long value) {
    return Long.toString(value);
  }

  private static String number(double value) {
    if (Double.isInfinite(value)) {
      return value > 0 ? "+Inf" : "-Inf";
    }
    boolean whole = value == Math.rint(value) && Math.abs(value) < 1e15;
    return whole ? Long.toString((long) value) : Double.toString(value);
  }
}
