package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Verdict;
import io.starling.forecast.shed.Veto;
import io.starling.node.control.migration.MigrationMessage.Moved;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every report of a decision names what really held it. */
class DecisionRecordTest extends BalancerFixture {
  private final World world = three(12, 0.2);

  private void load(double cores) {
    List.of(0, 3, 6, 9).forEach(segment -> world.cores.put(segment, cores));
  }

  private Preview preview() {
    return balancer
        .preview(world.around(), world.structural(), nowMillis * 1_000_000, nowMillis)
        .orElseThrow();
  }

  @Test
  void aWaitIsNamedEverywhereAndItsMovesAreNotCalledTaken() {
    decide(world, 30);
    world.ownCores = 1;
    decide(world);

    String until = "may not have reported theirs (until 00:17:15 UTC)";
    assertTrue(balancer.latestDecision().standstill().endsWith(until));
    assertEquals(balancer.latestDecision().text(), preview().record().text());
    assertTrue(preview().record().text().contains("overload     held [quota_cut]"));
    String text = preview().record().text();
    assertTrue(text.lines().allMatch(line -> line.length() <= 80), text);
    assertTrue(text.replace("\n  ", " ").contains(until), text);
    assertEquals(1, balancer.counts().holds().get("quota_cut"));
    List<Verdict> verdicts = preview().explain(0).stream().map(Explanation::verdict).toList();
    assertEquals(List.of(Verdict.RULE_WAITS, Verdict.NOT_CHOSEN), verdicts);
  }

  @Test
  void aMoveIsCountedForItsRuleAndHoldsNothing() {
    load(0.9);
    decide(world);

    assertEquals(2, balancer.counts().moves().get("overload"));
    assertEquals(0, balancer.counts().moves().get("shed"));
    assertEquals("", balancer.latestDecision().standstill());
    assertTrue(balancer.counts().holds().values().stream().allMatch(count -> count == 0));
    assertTrue(balancer.latestDecision().text().contains("overload     moves segments [0, 3]"));
  }

  @Test
  void anUnrelatedMoveInProgressIsNotBlamedForAVeto() {
    decide(world, 5);
    world.nodes.add(id(4));
    List.of(0, 3, 6, 9).forEach(segment -> balancer.moved(new Moved(segment, 1), nowMillis));
    load(0.9);
    decide(world, 12);

    assertTrue(balancer.hasPendingMoves());
    assertTrue(balancer.stallWarning().contains("segment 0 is ruled out"), balancer.stallWarning());
  }

  @Test
  void itsOwnLagDoesNotHideTheVetoOfARole() {
    world.behind.addAll(World.ids(2, 3));
    world.lagMillis.put(id(1), 800.0);
    load(0.9);
    decide(world, 12);

    assertTrue(balancer.latestDecision().text().contains("overload     held [not_in_sync]"));
    assertTrue(balancer.stallWarning().endsWith(Verdict.NOT_IN_SYNC.text()));
  }

  @Test
  void copiesThatWaitDoNotHideTheVetoOfARole() {
    world.nodes.add(id(4));
    world.behind.addAll(World.ids(2, 3));
    load(0.64);
    decide(world);

    assertTrue(balancer.latestDecision().text().contains("overload     held [not_in_sync]"));
  }

  @Test
  void everyStallReasonFitsIntoAReport() {
    List<Hold> holds = new ArrayList<>();
    Arrays.stream(Obstacle.values()).forEach(each -> holds.add(each.hold()));
    Arrays.stream(Standstill.values()).forEach(each -> holds.add(Hold.of(each)));
    Arrays.stream(Verdict.values()).forEach(each -> holds.add(Hold.of(new Veto(65_535, each))));
    for (Hold hold : holds) {
      String longest = hold.onLoop(999).lasting(1).textAt(0);
      assertTrue(StallMonitor.describe(longest, true, true).length() <= 255, longest);
      assertTrue(StallMonitor.describe(longest, false, true).length() <= 255, longest);
    }
  }
}
