package io.starling.chaos.scenario.overload;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;

/** What the clients of one load have seen. Any thread. */
final class LoadTally {
  private static final int ERROR_KINDS_MAX = 20;

  private final LongAdder commands = new LongAdder();
  private final ConcurrentHistogram bystanderMicros = new ConcurrentHistogram(2);
  private final Map<String, Long> errors = new ConcurrentSkipListMap<>();

  void answered() {
    commands.increment();
  }

  void bystanderAnswered(long nanos) {
    bystanderMicros.recordValue(nanos / 1_000);
  }

  void error(String text) {
    errors.merge(
        errors.size() < ERROR_KINDS_MAX ? text.replaceAll("\\d+", "N") : "other errors",
        1L,
        Long::sum);
  }

  OverloadReport.Row row(BulkLoad load, double seconds, long failovers) {
    return new OverloadReport.Row(
        load.name(),
        commands.sum(),
        seconds,
        failovers,
        bystanderMicros.getTotalCount(),
        bystanderMicros.getValueAtPercentile(99) / 1e3,
        bystanderMicros.getMaxValue() / 1e3,
        new TreeMap<>(errors));
  }
}
