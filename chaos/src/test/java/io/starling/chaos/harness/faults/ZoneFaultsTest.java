package io.starling.chaos.harness.faults;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.plans.FakeCluster;
import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.PlacementRule;
import io.starling.forecast.shed.Site;
import io.starling.forecast.shed.SpreadRule;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.StatusReport;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The harness asks for what the rules of placement bring about, and notices if it is not so. */
final class ZoneFaultsTest {
  private static final int SEGMENTS = 256;
  private static final String LOST = "zone1";

  /** Two in each of three zones. */
  private static final List<String> NODES = List.of("a", "b", "c", "d", "e", "f");

  private static final List<String> GONE = List.of("a", "d");

  private final List<String> left = NODES.stream().filter(node -> !GONE.contains(node)).toList();
  private final TreeMap<String, Site> sites = new TreeMap<>();
  private final TreeMap<Integer, Placement<String>> placements = new TreeMap<>();

  ZoneFaultsTest() {
    NODES.forEach(node -> sites.put(node, new Site(zone(node), 1, /* hasRoom= */ true)));
    for (int segment = 0; segment < SEGMENTS; segment++) {
      List<String> members = segment % 2 == 0 ? List.of("a", "b", "c") : List.of("d", "e", "f");
      placements.put(segment, new Placement<>(members.get(segment % 3), members));
    }
  }

  @Test
  void othersTakeTheCopiesOfAZoneAndItGetsThemBack() {
    assertTrue(ZoneFaults.spares(seenWith(NODES), LOST));
    assertFalse(ZoneFaults.isReplaced(seenWith(NODES), LOST), "nobody misses it yet");
    assertFalse(ZoneFaults.isReplaced(seenWith(left), LOST), "copies are missing");

    TreeMap<Integer, List<String>> present = new TreeMap<>();
    placements.forEach((segment, placement) -> present.put(segment, placement.members()));
    placements.putAll(
        new PlacementRule<>(3, ZoneFaultsTest::hash).desired(present, left, GONE, sites));
    assertTrue(ZoneFaults.isReplaced(seenWith(left), LOST));
    assertFalse(ZoneFaults.isFilled(seenWith(left), LOST), "it is not back");
    assertFalse(ZoneFaults.isFilled(seenWith(NODES), LOST), "it has nothing yet");

    placements.putAll(
        new SpreadRule<>(3, ZoneFaultsTest::hash)
            .steps(placements, sites, new TreeSet<>(GONE), node -> SEGMENTS));
    assertTrue(ZoneFaults.isFilled(seenWith(NODES), LOST));
  }

  @Test
  void noZoneIsLostThatHasTheMajorityOfASegment() {
    placements.put(7, new Placement<>("b", List.of("a", "b", "d")));
    assertFalse(ZoneFaults.spares(seenWith(NODES), LOST));
    assertTrue(ZoneFaults.spares(seenWith(NODES), "zone2"));
  }

  private static long hash(String node) {
    return new SplittableRandom(node.hashCode()).nextLong();
  }

  private static String zone(String node) {
    return "zone" + (NODES.indexOf(node) % 3 + 1);
  }

  private StatusReport seenWith(List<String> nodes) {
    FakeCluster cluster = new FakeCluster();
    nodes.forEach(node -> cluster.node(node, zone(node), NodeHealth.ALIVE));
    placements
        .values()
        .forEach(placement -> cluster.segment(placement.members().toArray(String[]::new)));
    return cluster.status();
  }
}
