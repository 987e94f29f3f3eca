package io.starling.node.cli.series;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.forecast.history.Resolution;
import io.starling.node.admin.HistoryReport;
import io.starling.node.admin.HistoryReport.NetworkShare;
import io.starling.node.admin.HistoryReport.Series;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class LiveLoadTest {
  @Test
  void whatASegmentWasAskedIsItsLoadServedOrNot() {
    HistoryReport report =
        new HistoryReport(
            "ab",
            17,
            120_000,
            60,
            List.of(
                new Series("reads/s", Arrays.asList(10.0, null, 0.0)),
                new Series("writes/s", Arrays.asList(5.0, null, 1.0)),
                new Series("turned away/s", Arrays.asList(2.0, null, 0.0)),
                new Series("size B", Arrays.asList(1e6, null, 1e6))),
            List.of(),
            List.of());
    Load load = LiveLoad.of(report);
    assertEquals("segment 17", load.name());
    assertEquals(120_000, load.startMillis());
    assertEquals(60_000, load.stepMillis());
    assertArrayEquals(new double[] {17, Double.NaN, 1}, load.samples());
  }

  @Test
  void saysHowMuchTheNodesNetworkCounts() {
    HistoryReport report =
        new HistoryReport(
            "ab",
            17,
            0,
            60,
            List.of(),
            List.of(new NetworkShare(3_600, 0.125), new NetworkShare(86_400, 0)),
            List.of());
    assertEquals(
        "Weight of the neural network in the node's own forecasts: 12.5 % 60 min ahead, 0.0 % 1440 min ahead.\n",
        LiveLoad.network(report));
  }

  @Test
  void isAskedForInStepsThatNodesRemember() {
    assertEquals(Resolution.HOUR, LiveLoad.resolution(null));
    assertEquals(Resolution.MINUTE, LiveLoad.resolution(Duration.ofSeconds(60)));
    assertThrows(IllegalArgumentException.class, () -> LiveLoad.resolution(Duration.ofMinutes(5)));
  }
}
