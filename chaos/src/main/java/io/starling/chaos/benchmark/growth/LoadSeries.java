package io.starling.chaos.benchmark.growth;

import io.starling.node.bench.Progress;
import io.starling.node.bench.Totals;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/** What clients saw, second by second. One thread writes, others may read. */
final class LoadSeries implements Progress {
  private static final int DIGITS = 3;
  private static final long SECOND_NANOS = 1_000_000_000;

  private final List<Second> seconds = new ArrayList<>();

  private record Second(long endNanos, Span span) {
    boolean meets(long beginNanos, long untilNanos) {
      return endNanos - beginNanos > 0 && endNanos - SECOND_NANOS - untilNanos < 0;
    }

    boolean liesIn(long beginNanos, long untilNanos) {
      return endNanos - SECOND_NANOS - beginNanos >= 0 && endNanos - untilNanos <= 0;
    }
  }

  /**
   * What clients saw in a while.
   *
   * @param seconds that it lasted
   * @param latencies in nanoseconds, of what was answered
   * @param failures by the first word of the error
   */
  record Span(int seconds, Histogram latencies, Map<String, Long> failures) {
    /** Of a table in Markdown, above each {@link #row}. */
    static final String HEAD =
        """
        | phase | s | requests/s | p50 ms | p99 ms | p99.9 ms | p99 ÷ before | errors |
        | --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |
        """;

    private static final double NANOS_PER_MILLI = 1e6;

    static Span sum(List<Span> spans) {
      Histogram latencies = new Histogram(DIGITS);
      Map<String, Long> failures = new TreeMap<>();
      for (Span span : spans) {
        latencies.add(span.latencies());
        span.failures().forEach((code, count) -> failures.merge(code, count, Long::sum));
      }
      return new Span(spans.stream().mapToInt(Span::seconds).sum(), latencies, failures);
    }

    String row(String name, Span before) {
      return String.format(
          Locale.ROOT,
          "| %s | %d | %,.0f | %.2f | %.2f | %.2f | %.2f | %s |%n",
          name,
          seconds,
          perSecond(),
          millis(50),
          millis(99),
          millis(99.9),
          millis(99) / before.millis(99),
          failureText());
    }

    double perSecond() {
      return seconds == 0 ? 0 : (double) latencies.getTotalCount() / seconds;
    }

    double millis(double percentile) {
      return latencies.getValueAtPercentile(percentile) / NANOS_PER_MILLI;
    }

    String failureText() {
      return text(failures);
    }
  }

  /** How many errors of which kind: 0, or such as {@code 17 CLUSTERDOWN, 2 UNKNOWN}. */
  static String text(Map<String, Long> failures) {
    return failures.isEmpty()
        ? "0"
        : failures.entrySet().stream()
            .map(each -> String.format(Locale.ROOT, "%,d %s", each.getValue(), each.getKey()))
            .collect(Collectors.joining(", "));
  }

  @Override
  public synchronized void tick(long number, Totals second) {
    seconds.add(
        new Second(System.nanoTime(), new Span(1, second.all(), new TreeMap<>(second.failures()))));
  }

  /** The seconds that lie between two moments of {@link System#nanoTime}. */
  synchronized Span within(long beginNanos, long untilNanos) {
    return span(seconds.stream().filter(each -> each.liesIn(beginNanos, untilNanos)).toList());
  }

  /** The seconds of which a part lies between two moments. */
  synchronized Span touching(long beginNanos, long untilNanos) {
    return span(seconds.stream().filter(each -> each.meets(beginNanos, untilNanos)).toList());
  }

  private static Span span(List<Second> chosen) {
    return Span.sum(chosen.stream().map(Second::span).toList());
  }
}
