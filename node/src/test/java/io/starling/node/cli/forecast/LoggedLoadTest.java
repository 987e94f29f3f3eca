package io.starling.node.cli.forecast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class LoggedLoadTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long NOW = 500_000 * HOUR + 25 * MINUTE;

  private final LoggedLoad log = new LoggedLoad(NOW);

  private double readsPerSecond(Resolution step, long millis) {
    LoadHistory<SegmentQuantity> history = LoadHistory.ofSegment();
    HistoryCodec.merge(history, log.history(3), NOW);
    return history.perSecond(step, SegmentQuantity.READS, step.cellAt(millis));
  }

  @Test
  void countsMinutesOfLateAndHoursOfBefore() {
    assertTrue(log.add(3, NOW, 0));
    assertTrue(log.add(3, NOW - 10 * MINUTE, 120));
    assertTrue(log.add(3, NOW - 30 * 24 * HOUR, 7_200));
    assertTrue(log.add(4, NOW - 31 * 24 * HOUR, 1));
    assertEquals(2, readsPerSecond(Resolution.MINUTE, NOW - 10 * MINUTE), 0.02);
    assertEquals(0, readsPerSecond(Resolution.MINUTE, NOW - 11 * MINUTE));
    assertEquals(2, readsPerSecond(Resolution.HOUR, NOW - 30 * 24 * HOUR), 0.02);
    assertEquals(0, readsPerSecond(Resolution.HOUR, NOW - 29 * 24 * HOUR));
    assertEquals(Double.NaN, readsPerSecond(Resolution.HOUR, NOW - 32 * 24 * HOUR));
  }

  @Test
  void doesNotMindTheOrder() {
    log.add(4, NOW, 1);
    log.add(3, NOW - 5 * HOUR, 60);
    log.add(4, NOW - 9 * HOUR, 1);
    log.add(3, NOW - 5 * HOUR, 60);
    assertEquals(2, readsPerSecond(Resolution.MINUTE, NOW - 5 * HOUR), 0.02);
  }

  @Test
  void leavesOutWhatIsTooOldOrInTheFuture() {
    assertFalse(log.add(3, NOW + 1, 1));
    assertFalse(log.add(3, NOW - 57 * 24 * HOUR, 1));
    assertFalse(log.add(3, Long.MIN_VALUE / 2, 1));
    SortedSet<Integer> none = new TreeSet<>();
    assertEquals(none, log.segments());
  }

  @Test
  void givesWayToWhatThePrimaryHasSeen() {
    log.add(3, NOW - HOUR, 1_000_000);
    log.add(3, NOW, 1);
    LoadHistory<SegmentQuantity> seen = LoadHistory.ofSegment();
    Sample<SegmentQuantity> sample = new Sample<SegmentQuantity>().of(59);
    seen.add(sample.with(SegmentQuantity.READS, 59), NOW - HOUR + 59_500);
    HistoryCodec.merge(seen, log.history(3), NOW);
    long cell = Resolution.MINUTE.cellAt(NOW - HOUR);
    assertEquals(1, seen.perSecond(Resolution.MINUTE, SegmentQuantity.READS, cell));
  }
}
