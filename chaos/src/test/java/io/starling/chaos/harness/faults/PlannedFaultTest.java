package io.starling.chaos.harness.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class PlannedFaultTest {
  private static final List<Scenario> BOTH =
      List.of(new Scenario(State.WRITING, Fault.KILL), new Scenario(State.IDLE, Fault.STOP));

  @Test
  void hitsEachNodeAsOftenAsTheOthers() {
    List<PlannedFault> plan = PlannedFault.plan(BOTH, 21, 3, 7);
    for (int node = 0; node < 3; node++) {
      int victim = node;
      assertEquals(7, plan.stream().filter(fault -> fault.victim() == victim).count());
    }
  }

  @Test
  void followsFromTheSeed() {
    assertEquals(PlannedFault.plan(BOTH, 20, 3, 7), PlannedFault.plan(BOTH, 20, 3, 7));
    assertNotEquals(PlannedFault.plan(BOTH, 20, 3, 7), PlannedFault.plan(BOTH, 20, 3, 8));
  }

  @Test
  void takesTheScenariosInTurn() {
    List<Scenario> taken =
        PlannedFault.plan(BOTH, 3, 3, 1).stream().map(PlannedFault::scenario).toList();
    assertEquals(List.of(BOTH.getFirst(), BOTH.getLast(), BOTH.getFirst()), taken);
  }

  @Test
  void hitsTheNewcomerTooWhereThereIsOne() {
    List<Scenario> joining = List.of(new Scenario(State.JOINING, Fault.KILL));
    long newcomers =
        PlannedFault.plan(joining, 300, 3, 1).stream().filter(fault -> fault.victim() == 3).count();
    assertTrue(newcomers > 70 && newcomers < 130, "of 300: " + newcomers);
  }

  @Test
  void restartsEachNodeInOrder() {
    List<Integer> victims =
        PlannedFault.rollingRestart(2, 2).stream().map(PlannedFault::victim).toList();
    assertEquals(List.of(0, 1, 0, 1), victims);
  }
}
