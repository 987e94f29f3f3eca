package io.starling.chaos.benchmark.growth;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.benchmark.growth.MoveRounds.Round;
import io.starling.chaos.harness.load.Latencies;
import io.starling.chaos.harness.workload.CallError;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

final class MoveRoundsTest {
  private static Latencies secondOf(int millis) {
    Histogram latencies = new Histogram(3);
    latencies.recordValueWithCount(millis * 1_000_000L, 100);
    return new Latencies(1, latencies, Map.of(new CallError("UNKNOWN", false), 1L));
  }

  @Test
  void oneBadRoundShowsInTheSumAndNotInTheMedian() {
    String table =
        MoveRounds.table(
            List.of(
                new Round(secondOf(4), secondOf(4)),
                new Round(secondOf(2), secondOf(40)),
                new Round(secondOf(4), secondOf(6))));
    assertTrue(table.contains("| during moves | 3 | 100 | 6.00 |"), table);
    assertTrue(table.contains("| 10.00 | 3 UNKNOWN |"), table);
    assertTrue(table.contains("median of 1.50 (range 1.00 to 20.00)"), table);
    assertTrue(table.contains("between 2.0 and 4.0 ms"), table);
  }
}
