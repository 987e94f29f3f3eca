package io.starling.chaos.simulation.plans;

import static io.starling.chaos.simulation.plans.FakeCluster.move;
import static io.starling.chaos.simulation.plans.FakeCluster.plan;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.planted.PlantedBug;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.PlanValidator.Findings;
import io.starling.node.cli.PlanValidator.Task;
import org.junit.jupiter.api.Test;

class SimulatingPlanValidatorTest {
  private static final int SEEDS = 8;

  /** A copy with the primary role, a copy without it, and the role alone. */
  private static final String PLAN =
      plan(
          move(0, "d"),
          "{\"segment\": 1, \"from\": \"cccccccc\", \"to\": \"dddddddd\"}",
          move(2, "b"));

  private static final StatusReport CLUSTER =
      new FakeCluster()
          .nodes("a", "b", "c", "d")
          .segment("a", "b", "c")
          .segment("b", "c", "a")
          .segment("c", "a", "b")
          .segment("d", "a", "b")
          .status();

  private static Findings validate(SimulatingPlanValidator rehearsal, int seeds)
      throws CommandFailedException, InterruptedException {
    return rehearsal.validate(new Task(CLUSTER, PLAN, 1, seeds), line -> {});
  }

  @Test
  void aSoundPlanHolds() throws Exception {
    Findings findings = validate(new SimulatingPlanValidator(), SEEDS);
    assertTrue(findings.held(), findings::text);
    assertEquals(SEEDS, findings.json().get("runs"));
  }

  @Test
  void nodesThatGiveUpACopyTooEarlyAreFoundOut() throws Exception {
    Findings findings =
        validate(
            new SimulatingPlanValidator(PlantedBug.MEMBER_GIVEN_UP_TOO_EARLY::sabotage), SEEDS);
    assertFalse(findings.held(), findings::text);
    assertTrue(findings.text().contains("VIOLATED by seed"), findings::text);
  }
}
