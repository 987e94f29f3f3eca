package io.starling.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.Resources;
import io.starling.node.admin.ZoneReport;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ZoneSurveyTest {
  @Test
  void oneZoneHasNoReport() {
    assertEquals(List.of(), warnings("aaa", 0.1, 0, 1, 2));
  }

  @Test
  void threeEqualZonesSurviveOnlyBelowTwoThirdsOfTheirCpu() {
    assertEquals(List.of(), warnings("abc", 0.6, 0, 1, 2));
    assertEquals(
        "Without zone a, the load would need 120% of the remaining CPU.",
        warnings("abc", 0.8, 0, 1, 2).getFirst());
  }

  @Test
  void twoCopiesInOneZoneAndUnequalZonesAreNamed() {
    assertEquals(
        List.of(
            "Without zone a, 1 of the segments would have no majority.",
            "Zone b has fewer nodes than another (1 against 2), so each may hold more data."),
        warnings("aab", 0.1, 0, 1, 2));
  }

  @Test
  void aMemberThatIsDownDoesNotCount() {
    assertEquals(2, warnings("abc", 0.1, 0, 1, 9).size());
  }

  /** Each letter is a node of one core in that zone. There is one segment. */
  private static List<String> warnings(String layout, double cpu, int... members) {
    TreeMap<NodeId, String> zones = new TreeMap<>();
    TreeMap<NodeId, LoadReport> loads = new TreeMap<>();
    Resources used = new Resources(cpu, 0, 0, 0);
    for (int i = 0; i < layout.length(); i++) {
      zones.put(new NodeId(0, i), layout.substring(i, i + 1));
      loads.put(new NodeId(0, i), new LoadReport(new Resources(1, 0, 0, 0), used, used, 0, 0));
    }
    List<NodeId> group = IntStream.of(members).mapToObj(n -> new NodeId(0, n)).toList();
    return new ZoneSurvey(zones, loads, List.of(group))
        .reports().stream().map(ZoneReport::warnings).flatMap(List::stream).toList();
  }
}
