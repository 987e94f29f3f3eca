package io.starling.chaos.scenario.rebalance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.harness.traffic.SecondReport;
import io.starling.node.admin.AwayReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.SegmentState;
import io.starling.node.admin.SegmentTotals;
import io.starling.node.admin.StatusReport;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GoalsTest {
  /** A segment is written as its members, the primary first. */
  private static List<SegmentReport> segments(String... all) {
    return Stream.of(all)
        .map(nodes -> nodes.chars().mapToObj(Character::toString).toList())
        .map(members ->
            new SegmentReport(
                0, 0, 0, 1, members.getFirst(), members, List.of(), SegmentState.OPEN))
        .toList();
  }

  /** Node d is away. */
  private static StatusReport status(int underReplicated, String... segments) {
    return new StatusReport(
        "",
        "",
        "a",
        true,
        List.of(),
        new SegmentTotals(segments.length, segments.length, 0, underReplicated, 0, 0),
        List.of(),
        List.of(new AwayReport("d", "", 1, 1, 0, 60)),
        segments(segments));
  }

  private static List<SecondReport> failing(int... perSecond) {
    return IntStream.of(perSecond)
        .mapToObj(failed -> new SecondReport(0, 9, failed, 1, 1, 0, List.of()))
        .toList();
  }

  @Test
  void aShareOfFewSegmentsIsRoundedDownAndNeedsBothRolesAndCopies() {
    assertTrue(Goals.hasShare(segments("abc", "abc", "bac", "cab"), "c", 3));
    assertTrue(Goals.hasShare(segments("dbc", "adc", "bad", "cab"), "d", 4));
    assertFalse(Goals.hasShare(segments("dbc", "adc", "bac", "cab"), "d", 4));
    assertFalse(Goals.hasShare(segments("bdc", "adc", "bad", "cab"), "d", 4));
  }

  @Test
  void nineTenthsOfAShareOfManySegmentsAreEnough() {
    for (int held : List.of(57, 58)) {
      String[] all =
          IntStream.range(0, 256).mapToObj(at -> at < held ? "d" : "a").toArray(String[]::new);
      assertEquals(held == 58, Goals.hasShare(segments(all), "d", 4));
    }
  }

  @Test
  void aNodeIsReplacedOnceOthersHaveAllItsCopies() {
    assertTrue(Goals.isReplaced(status(0, "abc"), "d"));
    assertFalse(Goals.isReplaced(status(0, "abd"), "d"));
    assertFalse(Goals.isReplaced(status(1, "ab"), "d"));
  }

  @Test
  void aDeathLastsUntilThreeSecondsAfterTheKillHaveFailedNothing() {
    assertTrue(Goals.hasFailedOver(status(1, "abd"), "d", failing(5, 0, 0, 0)));
    assertFalse(Goals.hasFailedOver(status(1, "abd"), "d", failing(5, 1, 0, 0)));
    assertFalse(Goals.hasFailedOver(status(1, "abd"), "d", failing(0, 0, 0)));
    assertFalse(Goals.hasFailedOver(status(1, "dab"), "d", failing(5, 0, 0, 0)));
  }
}
