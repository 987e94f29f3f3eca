package io.starling.node.cli.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.admin.PlanReport;
import io.starling.node.admin.PlanReport.Burden;
import io.starling.node.admin.PlanReport.PlannedMove;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterPlanTest {
  private static final String A = "aaaaaaaaaaaaaaaa";
  private static final String B = "bbbbbbbbbbbbbbbb";

  private static List<Burden> burdens(double cpu, double presence) {
    return List.of(new Burden("cpu", cpu, 4), new Burden("presence", presence, 100));
  }

  @Test
  void sumsUpWhatTheNodesWouldDo() {
    PlannedMove move =
        new PlannedMove(
            7,
            true,
            A,
            B,
            2048,
            0.25,
            0.0625,
            List.of(new Burden("cpu", 1, 0), new Burden("presence", 4, 0)),
            0,
            45,
            1530);
    ClusterPlan plan =
        ClusterPlan.of(
            List.of(
                new PlanReport(A, true, "", burdens(3, 20), List.of(move)),
                new PlanReport(B, false, "it is as busy as the others", burdens(0, 20), List.of())),
            List.of("cccccccc at 10.0.0.3:9379 has no plan: Connection refused"));
    assertEquals(
        """
        NODE      BUSIEST RESOURCE  BEFORE%  AFTER%  MOVES OUT  MOVES IN
        aaaaaaaa  cpu                  75.0    50.0          1         0
        bbbbbbbb  copies and roles     20.0    25.0          0         1
                  no moves: it is as busy as the others

        SEGMENT  MOVE  FROM      TO           SIZE    GAIN    COST  START  DONE    DUE
              7  copy  aaaaaaaa  bbbbbbbb  2.0 KiB  0.2500  0.0625  now    in 45s  in 25m
        cccccccc at 10.0.0.3:9379 has no plan: Connection refused
        """,
        plan.text());
  }

  @Test
  void saysWhenNothingIsToDo() {
    PlanReport calm =
        new PlanReport(A, false, "it is as busy as the others", burdens(1, 20), List.of());
    assertEquals(
        """
        NODE      BUSIEST RESOURCE  BEFORE%  AFTER%  MOVES OUT  MOVES IN
        aaaaaaaa  cpu                  25.0    25.0          0         0
                  no moves: it is as busy as the others

        Nothing would be moved now.
        """,
        ClusterPlan.of(List.of(calm), List.of()).text());
  }
}
