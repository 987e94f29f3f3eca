package io.starling.chaos.benchmark.growth;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.benchmark.growth.LoadSeries.Span;
import io.starling.chaos.benchmark.growth.MoveRounds.Seen;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

final class MoveRoundsTest {
  private static Span secondOf(int millis) {
    Histogram latencies = new Histogram(3);
    latencies.recordValueWithCount(millis * 1_000_000L, 100);
    return new Span(1, latencies, Map.of("UNKNOWN", 1L));
  }

  @Test
  void oneBadRoundShowsInTheSumAndNotInTheMedian() {
    String table =
        MoveRounds.table(
            List.of(
                new Seen(secondOf(4), secondOf(4)),
                new Seen(secondOf(2), secondOf(40)),
                new Seen(secondOf(4), secondOf(6))));
    assertTrue(table.contains("| segments move | 3 | 100 | 6.00 |"), table);
    assertTrue(table.contains("| 10.00 | 3 UNKNOWN |"), table);
    assertTrue(table.contains("1.50 at the median, from 1.00 to 20.00;"), table);
    assertTrue(table.contains("between 2.0 and 4.0 ms"), table);
  }
}
