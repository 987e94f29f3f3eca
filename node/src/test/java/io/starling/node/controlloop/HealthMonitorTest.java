package io.starling.node.controlloop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.status.NodeLifecycle;
import org.junit.jupiter.api.Test;

class HealthMonitorTest {
  @Test
  void leavesWhileItAils() {
    assertEquals(
        NodeLifecycle.AILS,
        HealthMonitor.next(NodeLifecycle.STAYS, /* ails= */ true, /* paused= */ false));
    assertEquals(
        NodeLifecycle.AILS,
        HealthMonitor.next(NodeLifecycle.AILS, /* ails= */ true, /* paused= */ false));
    assertEquals(
        NodeLifecycle.STAYS,
        HealthMonitor.next(NodeLifecycle.AILS, /* ails= */ false, /* paused= */ false));
  }

  @Test
  void neitherBeginsNorGoesOnWhileMovesArePaused() {
    assertEquals(
        NodeLifecycle.STAYS,
        HealthMonitor.next(NodeLifecycle.STAYS, /* ails= */ true, /* paused= */ true));
    assertEquals(
        NodeLifecycle.STAYS,
        HealthMonitor.next(NodeLifecycle.AILS, /* ails= */ true, /* paused= */ true));
  }

  @Test
  void anOperatorWhoDrainsANodeGoesFirst() {
    assertEquals(
        NodeLifecycle.DRAINS,
        HealthMonitor.next(NodeLifecycle.DRAINS, /* ails= */ true, /* paused= */ false));
    assertEquals(
        NodeLifecycle.STOPS,
        HealthMonitor.next(NodeLifecycle.STOPS, /* ails= */ false, /* paused= */ true));
  }
}
