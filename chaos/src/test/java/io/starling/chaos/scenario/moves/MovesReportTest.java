package io.starling.chaos.scenario.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.harness.arena.Setting;
import io.starling.chaos.harness.entries.Entries;
import io.starling.chaos.harness.entries.Registers;
import io.starling.chaos.harness.process.HostCommand.Ended;
import io.starling.chaos.harness.workload.Answered;
import io.starling.chaos.harness.workload.Findings;
import io.starling.chaos.harness.workload.WorkloadReport;
import io.starling.chaos.scenario.moves.TrialRecord.End;
import io.starling.gossip.status.MovePhase;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class MovesReportTest {
  private static final Trial SEALED = new Trial(MovePhase.SEALED, MigrationFault.SOURCE, 0);
  private static final Trial SWITCHING = new Trial(MovePhase.SWITCHING, MigrationFault.SOURCE, 1);
  private static final TrialRecord HIT_SEALED = hit(SEALED, MovePhase.SEALED);
  private static final TrialRecord HIT_SWITCHING = hit(SWITCHING, MovePhase.SWITCHING);

  @Test
  void holdsOnceEachBlowHasHitItsPhase() {
    MovesReport report = report(HIT_SEALED, HIT_SWITCHING);
    assertTrue(report.held(), () -> report.failings().toString());
  }

  @Test
  void namesTheBlowsThatMissedTheirPhase() {
    MovesReport late = report(HIT_SEALED, hit(SWITCHING, MovePhase.PROBATION));
    assertEquals(
        List.of("phase/fault combinations not covered: switching/source"), late.failings());
    assertFalse(late.held());
  }

  @Test
  void aMoveThatDidNotComeSoFarIsNoBlowAndMustEndAllTheSame() {
    TrialRecord undone = TrialRecord.spared(SWITCHING, 3, false, End.UNDONE);
    assertEquals(1, report(HIT_SEALED, undone).failings().size());
    assertTrue(report(HIT_SEALED, HIT_SWITCHING, undone).held());
    TrialRecord unfinished = TrialRecord.spared(SWITCHING, 3, false, End.UNFINISHED);
    assertFalse(report(HIT_SEALED, HIT_SWITCHING, unfinished).held());
  }

  @Test
  void hasTheSameTableForTheReadme() {
    String table = MovesText.markdown(report(HIT_SEALED, HIT_SWITCHING), "abc");
    List<String> lines = table.lines().toList();
    assertEquals("| phase | source | target | third | two | disk | cut |", lines.getFirst());
    assertEquals("| --- | ---: | ---: | ---: | ---: | ---: | ---: |", lines.get(1));
    assertTrue(lines.contains("| sealed | 1 (1, 0) | 0 | 0 | 0 | - | - |"), table);
  }

  private static TrialRecord hit(Trial trial, MovePhase phase) {
    return new TrialRecord(
        trial.phase(), phase, trial.blow(), 3, "node1", /* role= */ false, End.COMPLETED, 900);
  }

  /** Of a run in which both trials were planned, and all else was well. */
  private static MovesReport report(TrialRecord... records) {
    WorkloadReport workload =
        new WorkloadReport(
            WorkloadReport.ANSWERS_PER_SECOND_MIN,
            Answered.reads(WorkloadReport.ANSWERS_PER_SECOND_MIN),
            new TreeMap<>(),
            List.of(),
            0,
            new Findings(0, 0, 0, List.of()));
    return new MovesReport.Findings(
            new Setting("starling", "jedis", "port2", 16, 2_000),
            List.of(SEALED, SWITCHING, SEALED),
            List.of(records),
            workload,
            new Registers(new Entries(1, Entries.SIZE_MIN, 1, Entries.SIZE_MIN)),
            0,
            new Ended(0, "all copies are equal"),
            List.of())
        .report();
  }
}
