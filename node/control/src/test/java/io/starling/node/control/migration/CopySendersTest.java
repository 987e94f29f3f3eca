package io.starling.node.control.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.HealthReport;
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
import java.util.List;
import org.junit.jupiter.api.Test;

class CopySendersTest {
  private static List<Long> senders(float ownCpu, NodeLifecycle own) {
    List<NodeStatus> statuses =
        List.of(
            status(1, ownCpu, own),
            status(2, 0.85f, NodeLifecycle.STAYS),
            status(3, 0.5f, NodeLifecycle.STAYS),
            status(4, 0.2f, NodeLifecycle.STAYS),
            status(5, 0, NodeLifecycle.STOPS));
    return CopySenders.preferredBy(new NodeId(0, 1), statuses).stream().map(NodeId::low).toList();
  }

  @Test
  void aPrimaryWithTimeToSpareSendsItself() {
    assertEquals(List.of(), senders(0.55f, NodeLifecycle.STAYS));
  }

  @Test
  void aBusyPrimaryPrefersClearlyIdlerNodesThatStay() {
    assertEquals(List.of(4L, 3L), senders(0.9f, NodeLifecycle.STAYS));
  }

  @Test
  void aDegradedPrimaryPrefersAnyHealthyNode() {
    assertEquals(List.of(4L, 3L, 2L), senders(0.1f, NodeLifecycle.AILS));
  }

  private static NodeStatus status(int node, float cpu, NodeLifecycle lifecycle) {
    return new NodeStatus(
        new NodeId(0, node),
        new Stamp(1, 1),
        new NodeReport(
            new Endpoints("host", 1, 1, 1, 1, ""),
            new Utilisation(cpu, 0, 0, 0),
            0,
            Holdings.NONE,
            lifecycle,
            LoadReport.UNKNOWN,
            Reserve.NONE,
            MovesReport.NONE,
            HealthReport.SOUND,
            List.of()));
  }
}
