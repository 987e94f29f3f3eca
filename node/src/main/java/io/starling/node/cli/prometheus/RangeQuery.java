package io.starling.node.cli.prometheus;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.table.SeriesName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads a range query in pages and joins them into evenly spaced series. For one use. */
final class RangeQuery {
  /** Steps times series. */
  static final int SAMPLES_MAX = 2_000_000;

  private static final int SERIES_MAX = 1_000;

  /** Prometheus refuses more than 11,000. Smaller pages leave room for hundreds of series. */
  private static final int PAGE_STEPS = 2_000;

  private final PrometheusClient client;
  private final long startMillis;
  private final long stepMillis;
  private final int steps;
  private final TreeMap<String, double[]> series = new TreeMap<>();

  /** The last step is the latest multiple of {@code step} that is not after {@code end}. */
  RangeQuery(PrometheusClient client, Instant end, Duration step, int steps) {
    this.client = client;
    this.stepMillis = step.toMillis();
    this.steps = steps;
    this.startMillis = (Math.floorDiv(end.toEpochMilli(), stepMillis) - steps + 1) * stepMillis;
  }

  /** The series that have at least one finite sample, ordered by name. Never empty. */
  List<QuerySeries> read(String query, Consumer<String> warnings) throws CommandFailedException {
    for (int first = 0; first < steps; first += PAGE_STEPS) {
      int last = Math.min(steps, first + PAGE_STEPS) - 1;
      for (Object result : client.queryRange(query, millisAt(first), millisAt(last), stepMillis)) {
        addSeries(result);
      }
    }
    client.warnings().forEach(warnings);
    List<QuerySeries> found = new ArrayList<>();
    series.forEach((name, values) -> trim(name, values, warnings).ifPresent(found::add));
    if (found.isEmpty()) {
      throw client.failure(
          "the query returned no samples from %s to %s; check --query, --range and --step"
              .formatted(
                  Instant.ofEpochMilli(startMillis), Instant.ofEpochMilli(millisAt(steps - 1))));
    }
    return found;
  }

  private Optional<QuerySeries> trim(String name, double[] values, Consumer<String> warnings) {
    double[] kept = Arrays.stream(values).dropWhile(Double::isNaN).toArray();
    if (kept.length == 0) {
      warnings.accept(name + ": skipped, because no sample is a finite number");
      return Optional.empty();
    }
    long gaps = Arrays.stream(kept).filter(Double::isNaN).count();
    if (gaps > 0) {
      warnings.accept(
          "%s: %s of %s steps have no value and count as gaps".formatted(name, gaps, kept.length));
    }
    return Optional.of(new QuerySeries(name, millisAt(steps - kept.length), stepMillis, kept));
  }

  private void addSeries(@Nullable Object result) throws CommandFailedException {
    if (!(result instanceof Map<?, ?> fields && fields.get("values") instanceof List<?> samples)) {
      throw client.failure(
          "a series has no numeric samples; for a histogram, use histogram_quantile()");
    }
    double[] values = valuesOf(SeriesName.of(fields.get("metric")));
    for (Object sample : samples) {
      if (!(sample instanceof List<?> pair
          && pair.size() == 2
          && pair.getFirst() instanceof Number seconds)) {
        throw client.failure("a sample is not a pair of time and value");
      }
      long index = Math.round((seconds.doubleValue() * 1000 - startMillis) / stepMillis);
      if (index >= 0 && index < steps) {
        values[(int) index] = finiteOrGap(String.valueOf(pair.getLast()));
      }
    }
  }

  private double[] valuesOf(String name) throws CommandFailedException {
    double[] values = series.get(name);
    if (values == null) {
      int limit = Math.min(SERIES_MAX, SAMPLES_MAX / steps);
      if (series.size() == limit) {
        throw client.failure(
            "more than %s series, the limit for %s steps; aggregate with sum() or select fewer"
                .formatted(limit, steps));
      }
      values = new double[steps];
      Arrays.fill(values, Double.NaN);
      series.put(name, values);
    }
    return values;
  }

  private double finiteOrGap(String text) throws CommandFailedException {
    try {
      double value = text.endsWith("Inf") ? Double.NaN : Double.parseDouble(text);
      return Double.isFinite(value) ? value : Double.NaN;
    } catch (NumberFormatException e) {
      throw client.failure("a sample's value is not a number");
    }
  }

  private long millisAt(int step) {
    return startMillis + step * stepMillis;
  }
}
