package io.starling.node.actions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.status.NodeLifecycle;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OtherNodesTest {
  private static final NodeId FIRST = new NodeId(1L << 32, 0);
  private static final NodeId SECOND = new NodeId(2L << 32, 0);
  private static final NodeId THIRD = new NodeId(3L << 32, 0);

  private static OtherNodes of(NodeLifecycle first, NodeLifecycle second) {
    return OtherNodes.of(
        List.of(FIRST, SECOND), List.of(THIRD), Map.of(FIRST, first, SECOND, second)::get);
  }

  @Test
  void aPredictionKeepsNobodyFromDrainingAnother() {
    assertEquals(List.of(FIRST, SECOND), of(NodeLifecycle.AILS, NodeLifecycle.STAYS).stayers());
  }

  @Test
  void saysWhoCannotTakeAnythingAndWhy() {
    OtherNodes known = of(NodeLifecycle.EVACUATES, NodeLifecycle.STOPS);
    assertEquals(List.of(), known.stayers());
    assertEquals(
        " (00000001 is being drained, 00000002 is stopping, 00000003 is down)", known.exceptions());
  }
}
