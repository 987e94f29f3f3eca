package io.starling.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SegmentRankingTest {
  private final SegmentMetrics metrics = new SegmentMetrics();
  private final SegmentRanking ranking = new SegmentRanking(metrics, 2);

  private List<Integer> selectedAt(int minute, int... requestsBySegment) {
    for (int segment = 0; segment < requestsBySegment.length; segment++) {
      metrics.of(segment).latency().record(1, requestsBySegment[segment]);
    }
    return ranking.select(Duration.ofMinutes(minute).toNanos()).stream()
        .map(SegmentMetrics.Counters::segment)
        .sorted()
        .toList();
  }

  @Test
  void followsAShiftInLoadButNotNoise() {
    assertEquals(List.of(0, 1), selectedAt(0, 102, 101, 100));
    assertEquals(List.of(0, 1), selectedAt(1, 100, 100, 130));
    assertEquals(List.of(0, 2), selectedAt(30, 10, 0, 10));
  }

  @Test
  void aQuietSegmentIsListedWhileItsErrorsAreRecent() {
    metrics.of(2).errors().add(1);
    metrics.of(3).errors().add(2);
    assertEquals(List.of(0, 3), selectedAt(0, 900, 800, 1, 2));
    assertEquals(List.of(0, 1), selectedAt(15, 900, 800, 1, 2));
  }

  @Test
  void aLimitOfZeroSelectsNothing() {
    metrics.of(0).errors().increment();
    assertEquals(List.of(), new SegmentRanking(metrics, 0).select(0));
  }
}
