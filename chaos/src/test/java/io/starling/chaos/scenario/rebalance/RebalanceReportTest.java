package io.starling.chaos.scenario.rebalance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.traffic.SecondReport;
import io.starling.node.json.Json;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RebalanceReportTest {
  private static final StageReport CONTROL = stage("control", true, 1, 0, 0);
  private static final StageReport JOIN = stage("join", true, 30, 0, 0);

  private static StageReport stage(
      String name, boolean ended, int slowSeconds, long failed, int lagMillis) {
    SecondReport second = new SecondReport(0, 90, 0, 1.5, 250.5, lagMillis, List.of(80));
    return new StageReport(
        name,
        ended,
        40,
        slowSeconds,
        1,
        2,
        900,
        failed,
        Map.of(),
        3,
        4,
        5_000_000,
        Collections.nCopies(10, second));
  }

  private static RebalanceReport report(int lostKeys, StageReport... stages) {
    return RebalanceReport.of(
        new RebalanceSettings(ClientPort.CLUSTER, 256, 1, 0.35, 0.6, 24, 40, 10),
        new RebalanceReport.Load(1_000, 600, 5, lostKeys),
        List.of(stages));
  }

  @Test
  void onlyTheKillItselfMayFailRequests() {
    StageReport death = stage("death", true, 2, 700, 0);
    assertEquals(
        "PASSED", report(0, CONTROL, JOIN, death, stage("repair", true, 0, 0, 0)).result());

    String text = report(0, CONTROL, JOIN, death, stage("repair", true, 0, 2, 0)).text();
    assertTrue(text.endsWith("lost.\nrepair: 2 requests failed\nFAILED"), text);
  }

  @Test
  void failsIfAStageDoesNotEnd() {
    for (String name : List.of("join", "death")) {
      String text = report(0, CONTROL, stage(name, false, 0, 0, 0)).text();
      assertTrue(text.endsWith(name + ": did not end within 40 s\nFAILED"), text);
    }
  }

  @Test
  void isInvalidUnlessTheControlIsFastAndTheClientKeptUp() {
    for (RebalanceReport invalid :
        List.of(
            report(0, stage("control", true, 2, 0, 0)),
            report(0, stage("control", true, 0, 1, 0)),
            report(0, CONTROL, stage("join", true, 0, 0, 500)))) {
      assertEquals("INVALID", invalid.result());
      assertFalse(invalid.held());
    }
  }

  @Test
  void aLostWriteFailsEvenAnInvalidRun() {
    assertEquals("FAILED", report(1, CONTROL, JOIN).result());
    assertEquals("FAILED", report(1, stage("control", true, 2, 0, 0)).result());
  }

  @Test
  void theJsonHasEachStageWithItsSeconds() {
    String json = Json.write(report(0, CONTROL, JOIN));

    assertTrue(json.contains("\"stage\":\"join\"") && json.contains("\"p99Millis\":250.5"), json);
  }
}
