package io.starling.chaos.scenario.hotspot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.harness.traffic.SecondReport;
import io.starling.node.chart.Picture;
import io.starling.node.chart.SvgChart;
import io.starling.node.json.Json;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HotSpotReportTest {
  private static final PhaseReport EVEN = phase(2, 2, 0);
  private static final PhaseReport OFF = phase(8, null, 0);
  private static final PhaseReport RELIEVED = phase(4, 4, 0);

  private static PhaseReport phase(int slowSeconds, @Nullable Integer relief, int lagMillis) {
    SecondReport second = new SecondReport(-1, 90, 10, 1.5, 250.5, lagMillis, List.of(99));
    return new PhaseReport(
        "some",
        10,
        slowSeconds,
        relief,
        1,
        2,
        900,
        100,
        Map.of(),
        new PhaseReport.Lead(3, 0, 0),
        new PhaseReport.Moved(0, 0, 0),
        Collections.nCopies(10, second));
  }

  private static PhaseReport named(String name, int seconds, int slowSeconds, int copies) {
    return new PhaseReport(
        name,
        seconds,
        slowSeconds,
        0,
        1,
        2,
        900,
        1_000L * slowSeconds,
        Map.of(),
        new PhaseReport.Lead(3, 0, 0),
        new PhaseReport.Moved(0, copies, 0),
        List.of());
  }

  private static HotSpotReport report(
      PhaseReport even, PhaseReport off, PhaseReport moving, int lost) {
    HotSpotRates rates = HotSpotRates.of(1_000, 1.25, 10);
    return HotSpotReport.of(
        List.of(new ClusterReport(4, 0.35, 18, rates, even, off, List.of(moving), 5, lost)));
  }

  @Test
  void aRunIsValidOnlyIfBothControlsHoldAndTheClientKeptUp() {
    assertEquals("PASSED", report(EVEN, OFF, RELIEVED, 0).result());
    for (HotSpotReport invalid :
        List.of(
            report(phase(3, 3, 0), OFF, RELIEVED, 0),
            report(EVEN, phase(7, null, 0), RELIEVED, 0),
            report(EVEN, OFF, phase(4, 4, 500), 0))) {
      assertTrue(invalid.text().endsWith("\nINVALID"), invalid::text);
      assertFalse(invalid.held());
    }
  }

  @Test
  void aForeseenHotSpotOfWritesThatNeededNoCopyProvesNothing() {
    assertEquals("INVALID", report(EVEN, OFF, named("copying-learned", 30, 2, 0), 0).result());
    assertEquals("PASSED", report(EVEN, OFF, named("copying-learned", 30, 2, 1), 0).result());
    assertEquals("PASSED", report(EVEN, OFF, named("learned", 20, 0, 0), 0).result());
  }

  @Test
  void aLongControlIsComparedWithThePhaseOfItsLength() {
    PhaseReport copying = named("copying", 60, 5, 9);
    HotSpotReport report = report(EVEN, named("copying-off", 60, 48, 0), copying, 0);

    assertTrue(
        report.text().endsWith("5,000 requests failed in 60 s, and 48,000 with moves off.\nPASSED"),
        report::text);
    assertEquals("INVALID", report(EVEN, named("copying-off", 60, 47, 0), copying, 0).result());
    assertFalse(report(EVEN, OFF, copying, 0).text().contains("with moves off"));
  }

  @Test
  void failsWithoutReliefAndOnAnyLoss() {
    assertEquals("FAILED", report(EVEN, OFF, OFF, 0).result());
    assertEquals("FAILED", report(EVEN, OFF, RELIEVED, 1).result());
    assertEquals("FAILED", report(OFF, OFF, RELIEVED, 1).result());
  }

  @Test
  void bothFormatsKeepTheLatencyOfEachSecond() {
    HotSpotReport report = report(EVEN, OFF, RELIEVED, 0);
    assertEquals(
        Collections.nCopies(30, "some,-1,90,10,1.5,250.5"), report.csv().lines().skip(1).toList());
    assertTrue(Json.write(report).contains("\"p99Millis\":250.5"));
  }

  @Test
  void theChartHasALineForEachPhaseAndSaysWhenTheRunIsInvalid() {
    Picture picture = HotSpotPicture.of(report(OFF, OFF, RELIEVED, 0));
    List<Picture.Line> lines = picture.panels().getFirst().lines();
    assertEquals(List.of("moves off", "some"), lines.stream().map(Picture.Line::name).toList());
    assertEquals(new Picture.Point(4, 250.5), lines.getFirst().points().getFirst());
    assertTrue(SvgChart.of(picture).contains("invalid run"));
  }
}
