package io.starling.chaos.harness.traffic;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/** Adds up consecutive seconds of an open loop. */
public final class LoadScore {
  private final Histogram micros = new Histogram(DueSecond.DIGITS);
  private final SortedMap<String, Long> failures = new TreeMap<>();
  private final List<SecondReport> timeline = new ArrayList<>();

  /**
   * @param second its number in the report
   */
  public SecondReport add(int second, DueSecond result, List<Integer> cpuPercents) {
    micros.add(result.micros);
    result.failures.forEach((code, count) -> failures.merge(code, count, Long::sum));
    timeline.add(SecondReport.of(second, result, cpuPercents));
    return timeline.getLast();
  }

  public List<SecondReport> timeline() {
    return List.copyOf(timeline);
  }

  /** The failed requests by error code. */
  public Map<String, Long> failures() {
    return new TreeMap<>(failures);
  }

  /** The latency of all requests at a percentile from 0 to 100. */
  public double millis(double percentile) {
    return millis(micros, percentile);
  }

  static double millis(Histogram micros, double percentile) {
    return Math.round(micros.getValueAtPercentile(percentile) / 100.0) / 10.0;
  }
}
