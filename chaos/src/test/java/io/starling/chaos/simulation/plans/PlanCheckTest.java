package io.starling.chaos.simulation.plans;

import static io.starling.chaos.simulation.plans.FakeCluster.id;
import static io.starling.chaos.simulation.plans.FakeCluster.move;
import static io.starling.chaos.simulation.plans.FakeCluster.plan;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.forecast.shed.Placement;
import io.starling.node.admin.NodeHealth;
import io.starling.node.cli.CommandFailedException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanCheckTest {
  private static final KnownCluster CLUSTER =
      new KnownCluster(
          new FakeCluster()
              .nodes("a", "b", "c", "d")
              .node("e", "zone-a", NodeHealth.ALIVE)
              .node("f", "zone-f", NodeHealth.DRAINING)
              .segment("a", "b", "c")
              .segment("b", "c", "d")
              .segment("a")
              .status());

  private static List<Step> follow(String plan) throws CommandFailedException {
    return PlanCheck.follow(PlanFile.read(plan), CLUSTER);
  }

  private static String refusal(String... moves) {
    return String.valueOf(
        assertThrows(CommandFailedException.class, () -> follow(plan(moves))).getMessage());
  }

  @Test
  void thePrimarysCopyGoesWithItsRoleIfNothingElseIsSaid() throws Exception {
    Step step = follow(plan(move(0, "d"))).getFirst();
    assertEquals(new Placement<>(id("d"), List.of(id("b"), id("c"), id("d"))), step.after());
    assertEquals(1_000_000, step.bytes(), "as much as the other copies of its node");
  }

  @Test
  void toANodeWithACopyTheRoleAloneGoes() throws Exception {
    Step step = follow(plan(move(0, "c"))).getFirst();
    assertEquals(new Placement<>(id("c"), List.of(id("a"), id("b"), id("c"))), step.after());
    assertEquals(0, step.bytes());
  }

  @Test
  void movesOfASegmentFollowEachOther() throws Exception {
    List<Step> steps = follow(plan(move(0, "d"), move(0, "a")));
    assertEquals(
        new Placement<>(id("a"), List.of(id("a"), id("b"), id("c"))), steps.get(1).after());
    assertEquals(id("d"), steps.get(1).from());
  }

  @Test
  void saysOfEveryMoveWhyItCannotBeMade() {
    assertEquals(
        """
        move 1, of segment 7: no such segment; the highest is 2
        move 2, of segment 0: no live node matches "99999999"; live nodes: aaaaaaaa,\
         bbbbbbbb, cccccccc, dddddddd, eeeeeeee, ffffffff
        move 3, of segment 0: ffffffff is draining and accepts no segments
        move 4, of segment 2: not all of its 3 replicas are available; see\
         `starling status`\
        """,
        refusal(move(7, "a"), move(0, "9"), move(0, "f"), move(2, "b")));
  }

  @Test
  void noCopyIsTakenAway() {
    assertEquals(
        "move 1, of segment 0: no target node is given; a plan cannot remove a replica",
        refusal("{\"segment\": 0, \"from\": \"aaaaaaaa\"}"));
    assertEquals(
        "move 1, of segment 0: bbbbbbbb already has a replica, so only 2 of 3 would remain",
        refusal("{\"segment\": 0, \"to\": \"bbbbbbbb\", \"copy\": true}"));
  }

  @Test
  void theLastCopyIsNotTakenAway() {
    KnownCluster single = new KnownCluster(new FakeCluster().nodes("a").segment("a").status());
    CommandFailedException refused =
        assertThrows(
            CommandFailedException.class,
            () -> PlanCheck.follow(PlanFile.read(plan("{\"segment\": 0}")), single));
    assertEquals(
        "move 1, of segment 0: no target node is given; a plan cannot remove the last replica",
        refused.getMessage());
  }

  @Test
  void warnsOfZonesThatCouldStopASegmentAlone() throws Exception {
    String toTheZoneOfA = "{\"segment\": 0, \"from\": \"bbbbbbbb\", \"to\": \"eeeeeeee\"}";
    assertEquals(
        List.of(
            "segment 0 would have a majority of its replicas in zone-a, a single point of failure"),
        Risks.of(CLUSTER, follow(plan(toTheZoneOfA))));
    assertEquals(List.of(), Risks.of(CLUSTER, follow(plan(move(0, "e")))));
  }

  @Test
  void warnsOfNodesWithoutRoomForAllThatComes() throws Exception {
    assertEquals(
        List.of("dddddddd would grow by 5.7 MiB but has only 4.8 MiB of memory free"),
        Risks.of(
            CLUSTER,
            follow(
                plan(
                    "{\"segment\": 0, \"to\": \"dddddddd\", \"bytes\": 6000000, \"gain\": 0.1}"))));
  }

  @Test
  void refusesWhatIsNoPlan() {
    for (String text : List.of("", "[]", "{}", "{\"moves\": [17]}", "{\"moves\": [{\"to\": 1}]}")) {
      assertThrows(CommandFailedException.class, () -> PlanFile.read(text), text);
    }
  }
}
