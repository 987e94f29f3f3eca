package io.starling.node.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequiredMovesTest {
  private static final NodeId SELF = new NodeId(0, 1);
  private static final NodeId CHOSEN = new NodeId(0, 2);
  private static final NodeId OTHER = new NodeId(0, 3);
  private static final List<NodeId> MEMBERS = List.of(SELF, CHOSEN, OTHER);

  @Test
  void anAilingPrimaryYieldsToAMemberThatIsInSync() {
    assertEquals(OTHER, successor(NodeLifecycle.YIELDS, OTHER));
    assertEquals(CHOSEN, successor(NodeLifecycle.YIELDS, OTHER, CHOSEN));
    assertEquals(CHOSEN, successor(NodeLifecycle.YIELDS));
  }

  @Test
  void aHealthyPrimaryWaitsForTheChosenMember() {
    assertEquals(CHOSEN, successor(NodeLifecycle.DRAINS, OTHER));
  }

  private static NodeId successor(NodeLifecycle own, NodeId... inSync) {
    SegmentSnapshot segment =
        new SegmentSnapshot(
            new Configuration(0, 1, SELF, MEMBERS),
            true,
            true,
            true,
            true,
            true,
            false,
            false,
            1,
            0,
            100,
            List.of(inSync),
            List.of(),
            null);
    return RequiredMoves.withSuccessorInSync(
            new Placement<>(CHOSEN, MEMBERS),
            segment,
            node -> node.equals(SELF) ? own : NodeLifecycle.STAYS)
        .primary();
  }
}
