package io.starling.chaos.scenario.hotspot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.harness.arena.Placement;
import io.starling.chaos.harness.traffic.Traffic;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.SegmentState;
import io.starling.storage.id.HashSlot;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HotSpotPlanTest {
  /** A segment is written as its members, the primary first. */
  private static Placement placement(String... segments) {
    return new Placement(
        IntStream.range(0, segments.length).mapToObj(i -> segment(i, segments[i])).toList());
  }

  private static SegmentReport segment(int index, String nodes) {
    List<String> members = nodes.chars().mapToObj(Character::toString).toList();
    return new SegmentReport(
        index,
        64 * index,
        64 * index + 63,
        1,
        members.getFirst(),
        members,
        List.of(),
        SegmentState.OPEN);
  }

  private static List<Integer> numbers(List<SegmentReport> segments) {
    return segments.stream().map(SegmentReport::segment).sorted().toList();
  }

  @Test
  void aHotSpotPrefersSegmentsThatHaveNotMoved() {
    Placement before = placement("bac", "abc", "bcd", "acd");
    Placement now = placement("abc", "abc", "bcd", "acd");
    assertEquals(List.of(1, 3), numbers(now.ledBy("a", 2, before)));
    assertEquals(List.of(0, 1, 3), numbers(now.ledBy("a", 4, before)));
  }

  @Test
  void theSegmentsForCopyingHaveTheSameMembersAndEvenRoles() {
    Placement placement =
        placement("abc", "abc", "acb", "bac", "bac", "cde", "dce", "dec", "edc", "abd");
    assertEquals(List.of(5, 6, 8), numbers(placement.sharedEvenly(7)));
    Placement larger = placement("ab", "ab", "ba", "ba");
    assertEquals(List.of(0, 2), numbers(larger.sharedEvenly(1)));
  }

  @Test
  void severalHotSpotsForCopyingAreEquallyLargeAndShareNoSegment() {
    Placement placement = placement("ab", "ab", "ba", "ba", "cd", "dc", "ce");

    assertEquals(List.of(0, 1, 2, 3), numbers(placement.sharedEvenly(1, 7).getFirst()));
    assertEquals(
        List.of(List.of(0, 2), List.of(1, 3), List.of(4, 5)),
        placement.sharedEvenly(3, 7).stream().map(HotSpotPlanTest::numbers).toList());
    assertTrue(placement.sharedEvenly(4, 7).stream().allMatch(List::isEmpty));
  }

  @Test
  void theControlOfCopyingUsesAllNodes() {
    Placement placement = placement("ab", "ab", "ba", "bc", "cd", "cd", "da");
    assertEquals(List.of(0, 4), numbers(placement.spreadOverAllNodes(2)));
  }

  @Test
  void countsMovedRolesAndCopiesButNoNewSegment() {
    Placement before = placement("abc", "abc", "abc", "abc");
    Placement now = placement("bac", "abd", "dec", "acb", "cde");
    assertEquals(2, now.rolesMovedSince(before));
    assertEquals(3, now.copiesMovedSince(before));
  }

  @Test
  void aClusterIsSpreadOnceEveryNodeHasItsPartOfRolesAndCopies() {
    assertTrue(placement("ab", "ab", "ab", "ba").isSpreadOver(2, 0.5));
    assertFalse(placement("ab", "ab", "ab", "ab", "ba").isSpreadOver(2, 0.5));
    assertFalse(placement("abc", "bac").isSpreadOver(3, 0.5));
    assertFalse(placement("ab", "ba", "ca").isSpreadOver(3, 0.9));
  }

  @Test
  void theAnnouncedFactorIsTheOneThatTheTrafficHas() {
    HotSpotRates rates = HotSpotRates.of(10_000, 1.25, 10);
    Traffic traffic = rates.withHotSpot(new int[] {0}, 4);
    SplittableRandom random = new SplittableRandom(1);
    double share =
        IntStream.range(0, 100_000).filter(i -> traffic.keys().applyAsInt(random) == 0).count()
            / 1e5;
    int quarter = HashSlot.COUNT / 4;
    assertEquals(
        rates.factorOf(quarter),
        share * traffic.perSecond().applyAsDouble(0) / rates.baseOf(quarter),
        0.5);
  }

  @Test
  void aHotSpotOfWritesNeedsMoreLoadBeforehandToBeAnnounced() {
    HotSpotRates rates = HotSpotRates.of(100_000, 1, 90);
    int slots = HashSlot.COUNT / 20;

    assertTrue(rates.factorOf(slots) > 1_000);
    assertEquals(76, rates.furtherForEvent(slots));
    assertEquals(990, rates.factorOf(slots, 76), 1);
    assertEquals(0, rates.furtherForEvent(HashSlot.COUNT / 2));
  }

  @Test
  void theHistoryShowsTheEarlierRunsOfTheJobAndNothingAhead() {
    HourlyJob job = new HourlyJob(Instant.parse("2030-01-03T12:01:30Z"), 1, 11);
    List<String> rows =
        job.log(List.of(segment(7, "abc")), Instant.parse("2030-01-03T12:00:20Z")).lines().toList();
    String key = rows.getLast().split(",", -1)[1];
    assertEquals(7, HashSlot.of(key.getBytes(StandardCharsets.US_ASCII)) / 64);
    assertEquals(1 + 2 * 24 * 60, rows.size());
    assertEquals("2030-01-03T11:59:00Z," + key + ",60", rows.getLast());
    for (String row : List.of("11:00 60", "11:01 360", "11:15 660", "11:16 360", "11:17 60")) {
      assertTrue(rows.contains("2030-01-03T" + row.replace(" ", ":00Z," + key + ",")), row);
    }
  }
}
