package io.starling.chaos.scenario.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.gossip.status.MovePhase;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TrialTest {
  private static final List<MigrationFault> ALL = List.of(MigrationFault.values());

  @Test
  void aimsEveryBlowAtEachOfItsPhases() {
    List<Trial> plan = Trial.plan(MigrationFault.PHASES, ALL, 2, 0, 1);
    assertEquals(2 * (4 * 7 + 2), plan.size());
    for (MovePhase phase : MigrationFault.PHASES) {
      assertEquals(
          2,
          plan.stream()
              .filter(trial -> trial.phase() == phase && trial.blow() == MigrationFault.SOURCE)
              .count());
    }
  }

  @Test
  void isTheSameForTheSameSeedAndMayBeCutShort() {
    List<Trial> plan = Trial.plan(MigrationFault.PHASES, ALL, 1, 5, 7);
    assertEquals(5, plan.size());
    assertEquals(plan, Trial.plan(MigrationFault.PHASES, ALL, 1, 0, 7).subList(0, 5));
  }

  @Test
  void holdsTheSourceAtTheSealAndWhereAShortPhaseWasMissed() {
    List<Trial> plan = Trial.plan(MigrationFault.PHASES, ALL, 1, 0, 1);
    assertEquals(List.of(MovePhase.SEALED), held(plan));
    assertEquals(
        List.of(MovePhase.VERIFYING, MovePhase.RAMPING, MovePhase.SEALED, MovePhase.SWITCHING),
        held(Trial.missed(plan, List.of())));
  }

  private static List<MovePhase> held(List<Trial> trials) {
    return trials.stream().filter(Trial::held).map(Trial::phase).distinct().sorted().toList();
  }

  @Test
  void namesTheBlowsAndPhasesThereAre() {
    assertEquals(
        "unknown fault \"explode\"; expected source, target, third, two, disk, cut",
        assertThrows(IllegalArgumentException.class, () -> MigrationFault.ofWord("explode"))
            .getMessage());
    assertEquals(
        "unknown phase \"undoing\"; expected offered, loading, verifying, ramping, sealed, switching,"
            + " probation",
        assertThrows(IllegalArgumentException.class, () -> MigrationFault.phaseOfWord("undoing"))
            .getMessage());
  }
}
