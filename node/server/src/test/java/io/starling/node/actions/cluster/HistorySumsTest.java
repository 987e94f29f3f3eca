package io.starling.node.actions.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.node.events.RateSchedule;
import io.starling.node.json.Json;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class HistorySumsTest {
  private static final long END = 1_800_000_000_000L;

  private final HistorySums sums = new HistorySums(HistoryWindow.SECOND, END);

  private static LoadHistory<SegmentQuantity> steady(
      double rate, int fromSecondsAgo, int toSecondsAgo) {
    LoadHistory<SegmentQuantity> history = LoadHistory.ofSegment();
    int seconds = fromSecondsAgo - toSecondsAgo;
    history.add(
        new Sample<SegmentQuantity>().of(seconds).with(SegmentQuantity.READS, rate * seconds),
        END - 1000L * toSecondsAgo);
    return history;
  }

  private static HistoryQuery.Report report(HistorySums... nodes) {
    return new HistoryQuery(HistoryWindow.SECOND, null, null, false)
        .merge(
            Arrays.stream(nodes)
                .map(node -> Json.readUnchecked(HistorySums.Part.class, Json.write(node.toPart())))
                .toList(),
            END);
  }

  @Test
  void anEventRaisesOnlyTheSegmentsThatItCovers() {
    sums.add(steady(100, 60, 0), List.of(new KnownEvent("sale", END + 30_000, END + 60_000, 4)));
    sums.add(steady(200, 60, 0), List.of());
    HistoryQuery.Ahead curve = Objects.requireNonNull(report(sums).forecast());
    for (int step = 0; step < curve.expected().size(); step++) {
      double expected = curve.expected().get(step);
      assertEquals(step >= 6 && step < 12 ? 600 : 300, expected, 25, "step " + step);
      assertTrue(curve.low().get(step) <= expected && expected <= curve.high().get(step));
    }
    assertEquals(
        List.of(new LoadCurve.Period(END + 30_000, END + 60_000)), report(sums, sums).events());
  }

  @Test
  void anAnnouncedRateIsAddedToTheCurveOfIdleSegments() {
    RateSchedule rate =
        new RateSchedule(List.of(new RateSchedule.Period(END + 30_000, END + 60_000, 400, 100)));
    sums.add(steady(0, 60, 0), List.of(), rate);
    sums.add(steady(0, 60, 0), List.of(), rate);
    HistoryQuery.Ahead curve = Objects.requireNonNull(report(sums).forecast());
    for (int step = 0; step < curve.expected().size(); step++) {
      assertEquals(
          step >= 6 && step < 12 ? 1_000 : 0, curve.expected().get(step), 1, "step " + step);
    }
  }

  @Test
  void addsTheNodesFromTheFirstRecordedStep() {
    sums.add(steady(100, 10, 0), List.of());
    HistorySums other = new HistorySums(HistoryWindow.SECOND, END);
    other.add(steady(8, 5, 0), List.of());
    HistoryQuery.Report report = report(sums, other);
    assertEquals(List.of(100.0, 108.0), report.values());
    assertEquals(END - 10_000, report.startMillis());
    assertEquals("", report.note());
  }

  @Test
  void reportsGaps() {
    HistorySums minutes = new HistorySums(HistoryWindow.MINUTE, END);
    minutes.add(steady(8, 180, 120), List.of());
    HistoryQuery.Report report =
        new HistoryQuery(HistoryWindow.MINUTE, null, null, false)
            .merge(List.of(minutes.toPart()), END);
    assertEquals("[8.0, null, null]", report.values().toString());
    assertTrue(report.note().contains("has gaps"));
  }

  @Test
  void aMoveLeavesTheTotalUnchanged() {
    sums.add(steady(100, 15, 7), List.of());
    HistorySums successor = new HistorySums(HistoryWindow.SECOND, END);
    successor.add(steady(100, 7, 0), List.of());
    assertEquals(List.of(100.0, 100.0, 100.0), report(sums, successor).values());
  }

  @Test
  void hasNoForecastWithoutHistory() {
    assertNull(report(sums).forecast());
  }
}
