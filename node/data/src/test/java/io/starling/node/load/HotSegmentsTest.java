package io.starling.node.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.HeavySegment;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.Stamp;
import io.starling.gossip.status.Utilisation;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HotSegmentsTest {
  private final HotSegments hot = new HotSegments();
  private int valueBytes = 100;

  /** Three holders of segment 7, each with what it is asked. */
  private List<NodeStatus> told(float keyShare, float... commandsPerSecond) {
    List<NodeStatus> statuses = new ArrayList<>();
    for (float commands : commandsPerSecond) {
      boolean leads = statuses.isEmpty();
      statuses.add(
          new NodeStatus(
              new NodeId(0, statuses.size()),
              new Stamp(1, 1),
              new NodeReport(
                  new Endpoints("host", 1, 2, 3, 4, "zone"),
                  Utilisation.IDLE,
                  0,
                  Holdings.NONE,
                  NodeLifecycle.STAYS,
                  LoadReport.UNKNOWN,
                  Reserve.NONE,
                  MovesReport.NONE,
                  HealthReport.SOUND,
                  List.of(
                      new HeavySegment(
                          7, leads, 1, commands, commands * valueBytes, 0, keyShare)))));
    }
    return statuses;
  }

  @Test
  void areThoseThatAreAskedALotForOneKey() {
    assertEquals(Set.of(7), hot.observe(told(0.9f, 5_000, 0, 0)).all());
    assertEquals(Set.of(), new HotSegments().observe(told(0.3f, 5_000, 0, 0)).all());
    assertEquals(Set.of(), new HotSegments().observe(told(0.9f, 500, 0, 0)).all());
  }

  @Test
  void staySoWhenTheirReadsAreSpread() {
    assertEquals(Set.of(7), hot.observe(told(0.9f, 2_100, 0, 0)).all());
    assertEquals(Set.of(7), hot.observe(told(0.9f, 700, 700, 700)).all());
    assertEquals(Set.of(7), hot.observe(told(0.9f, 400, 400, 400)).all());
    assertEquals(Set.of(), hot.observe(told(0.9f, 300, 300, 300)).all());
  }

  @Test
  void areWorthARedirectionOnlyIfTheirValuesAreLarge() {
    assertEquals(Set.of(), hot.observe(told(0.9f, 5_000, 0, 0)).bulky());
    valueBytes = 100_000;
    assertEquals(Set.of(7), new HotSegments().observe(told(0.9f, 500, 0, 0)).bulky());
    assertEquals(Set.of(), new HotSegments().observe(told(0.9f, 50, 0, 0)).bulky());
  }
}
