package io.starling.node.cli.forecast;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.admin.HistoryReport;
import io.starling.node.admin.HistoryReport.NetworkShare;
import io.starling.node.admin.HistoryReport.Series;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class HistoryTextTest {
  private static final HistoryReport REPORT =
      new HistoryReport(
          "0123456789abcdef0123456789abcdef",
          17,
          1_700_000_000_000L,
          60,
          List.of(
              new Series("reads/s", Arrays.asList(0.0, 7.0, null, 14.0)),
              new Series("commit ms", Arrays.asList(null, null, null, null))),
          List.of(new NetworkShare(3_600, 0.25)),
          List.of());

  @Test
  void showsACourseWithGaps() {
    assertEquals(
        """
        Segment 17 of node 01234567, 4 steps of 60 s from 2023-11-14T22:13:20Z
        METRIC   TREND  MEAN   MAX  LAST
        reads/s  ▁▅ █   7.00  14.0  14.0
        """,
        HistoryText.of(REPORT, 60));
  }

  @Test
  void takesMeansWhereThereIsNoRoomForEveryStep() {
    assertEquals("▃█", HistoryText.course(Arrays.asList(0.0, 7.0, null, 14.0), 2));
  }

  @Test
  void leavesUnknownCellsOfATableEmpty() {
    assertEquals(
        """
        time,reads/s,commit ms
        2023-11-14T22:13:20Z,0.0,
        2023-11-14T22:14:20Z,7.0,
        2023-11-14T22:15:20Z,,
        2023-11-14T22:16:20Z,14.0,
        """,
        HistoryText.csv(REPORT));
  }

  @Test
  void isReadAsItWasWritten() throws IOException {
    assertEquals(REPORT, HistoryReport.read(REPORT.toJson()));
  }
}
