package io.starling.node.control.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.forecast.risk.Severities;
import io.starling.gossip.status.Ailment;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Stamp;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EvacuationTest {
  private static final HealthReport AT_RISK = new HealthReport(0.9f, List.of());

  @Test
  void aFailingDiskGoesBeforeAnEvacuationForAnotherCause() {
    assertEquals(Optional.of(id(1)), evacueeBeside(AT_RISK));
    List<Float> slower = Severities.NONE.slowerThanPeers().values();
    assertEquals(
        Optional.of(id(2)),
        evacueeBeside(
            new HealthReport(0.6f, slower, Ailment.DISK, List.of(), 0, false, 0, List.of())));
  }

  /** Node 1 of six is being evacuated. */
  private static Optional<NodeId> evacueeBeside(HealthReport second) {
    List<NodeStatus> statuses =
        IntStream.rangeClosed(1, 6)
            .mapToObj(n ->
                Neighbours.status(
                    id(n),
                    new Stamp(1, 1),
                    n == 1 ? NodeLifecycle.AILS : NodeLifecycle.STAYS,
                    n == 1 ? AT_RISK : HealthReport.SOUND))
            .toList();
    return new Evacuation(id(2), 3).evacuee(second, statuses, List.of());
  }

  private static NodeId id(int number) {
    return new NodeId(0, number);
  }
}
