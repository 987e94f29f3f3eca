package io.starling.node.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.status.NodeLifecycle;
import org.junit.jupiter.api.Test;

class HealthMonitorTest {
  @Test
  void leavesWhileItAils() {
    assertEquals(
        NodeLifecycle.AILS,
        HealthMonitor.next(NodeLifecycle.STAYS, /* degraded= */ true, /* paused= */ false));
    assertEquals(
        NodeLifecycle.AILS,
        HealthMonitor.next(NodeLifecycle.AILS, /* degraded= */ true, /* paused= */ false));
    assertEquals(
        NodeLifecycle.STAYS,
        HealthMonitor.next(NodeLifecycle.AILS, /* degraded= */ false, /* paused= */ false));
  }

  @Test
  void neitherBeginsNorGoesOnWhileMovesArePaused() {
    assertEquals(
        NodeLifecycle.STAYS,
        HealthMonitor.next(NodeLifecycle.STAYS, /* degraded= */ true, /* paused= */ true));
    assertEquals(
        NodeLifecycle.STAYS,
        HealthMonitor.next(NodeLifecycle.AILS, /* degraded= */ true, /* paused= */ true));
  }

  @Test
  void anOperatorWhoDrainsANodeGoesFirst() {
    assertEquals(
        NodeLifecycle.DRAINS,
        HealthMonitor.next(NodeLifecycle.DRAINS, /* degraded= */ true, /* paused= */ false));
    assertEquals(
        NodeLifecycle.STOPS,
        HealthMonitor.next(NodeLifecycle.STOPS, /* degraded= */ false, /* paused= */ true));
  }
}
