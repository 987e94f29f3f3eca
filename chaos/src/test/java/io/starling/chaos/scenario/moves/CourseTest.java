package io.starling.chaos.scenario.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.status.MovePhase;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CourseTest {
  private static final List<String> LOG =
      List.of(
          "2026-12-01T05:00:00.010Z DEBUG MoveLog - segment 7 begins to move to abcdef01, about 9 bytes a copy"
              + " (manual, attempt 1)",
          "2026-12-01T05:00:00.500Z DEBUG TransitionLog - segment 7 epoch 4: abcdef01 is in sync",
          "2026-12-01T05:00:00.520Z DEBUG TransitionLog - segment 7 epoch 4: abcdef01 reads 5 %",
          "2026-12-01T05:00:02.600Z DEBUG TransitionLog - segment 8 epoch 4: sealed",
          "2026-12-01T05:00:02.610Z DEBUG TransitionLog - segment 7 epoch 4: sealed",
          "2026-12-01T05:00:02.615Z DEBUG TransitionLog - segment 7 epoch 4: handing over to abcdef01",
          "2026-12-01T05:00:02.622Z DEBUG TransitionLog - adopted segment 7 epoch 5 primary abcdef01"
              + " members [abcdef01]");

  private final Course course = new Course(7, 4, "abcdef01");

  private MovePhase after(int lines) {
    return course.phaseAfter(LOG.subList(0, lines));
  }

  @Test
  void tellsThePhaseAfterEachLine() {
    assertEquals(MovePhase.OFFERED, after(0));
    assertEquals(MovePhase.LOADING, after(1));
    assertEquals(MovePhase.VERIFYING, after(2));
    assertEquals(MovePhase.RAMPING, after(3));
    assertEquals(MovePhase.RAMPING, after(4), "the seal of another segment");
    assertEquals(MovePhase.SEALED, after(5));
    assertEquals(MovePhase.SWITCHING, after(6));
    assertEquals(MovePhase.PROBATION, after(7));
  }

  @Test
  void everyPhaseButTheFirstBeginsWithALine() {
    for (MovePhase phase : MigrationFault.PHASES.subList(1, MigrationFault.PHASES.size())) {
      String beginning = course.beginningOf(phase);
      assertEquals(1, LOG.stream().filter(line -> line.contains(beginning)).count(), phase.name());
    }
  }
}
