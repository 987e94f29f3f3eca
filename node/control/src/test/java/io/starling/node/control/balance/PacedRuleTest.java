package io.starling.node.control.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.starling.forecast.shed.Costs;
import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Past;
import io.starling.forecast.shed.PastMoves;
import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.Strategy;
import io.starling.forecast.shed.Verdict;
import io.starling.forecast.shed.View;
import io.starling.forecast.whatif.Timing;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PacedRuleTest {
  private static final NodeId A = new NodeId(0, 1);
  private static final NodeId B = new NodeId(0, 2);
  private static final long GB = 1_000_000_000;

  private final PacedRule rule =
      new PacedRule(Policy.of(Strategy.BALANCED).withBandwidth(50e6), List.of());

  /** How long moving a gigabyte between two idle nodes is expected to take. */
  private double expectedSeconds() {
    ResourceVector nothing = ResourceVector.ZERO;
    SegmentView<NodeId> segment =
        new SegmentView<>(
            7,
            A,
            List.of(A),
            List.of(A),
            nothing,
            nothing,
            GB,
            0,
            PastMoves.NONE,
            List.of(),
            List.of());
    View<NodeId> view = new View<>(A, 0, List.of(idle(A), idle(B)), List.of(segment), Past.NONE);
    Move<NodeId> move = new Move.MoveCopy<>(7, A, B);
    Explanation<NodeId> taken =
        new Explanation<>(move, 0, 0, 0, 0, 0, Costs.NONE, 0, Verdict.TAKEN);
    Timing timing =
        rule.timings(
                view, new Decision<>(true, false, Standstill.NONE, List.of(move), List.of(taken)))
            .get(7);
    assertNotNull(timing);
    return timing.done() - timing.start();
  }

  private static NodeView<NodeId> idle(NodeId node) {
    ResourceVector capacity = new ResourceVector(4, 0, 0, 0, 0);
    return new NodeView<>(node, "", capacity, ResourceVector.ZERO, 1e12, true, false, 0, 0, 1, 0);
  }

  private static MigrationRequest copy(long bytes) {
    return copy(MoveKind.BALANCE, bytes);
  }

  private static MigrationRequest copy(MoveKind kind, long bytes) {
    return new MigrationRequest(new Placement<>(B, List.of(B)), kind, bytes);
  }

  @Test
  void reckonsThatAMoveTakesAsLongAsTheLastOnes() {
    assertEquals(21, expectedSeconds(), 1e-6, "nothing is known: 50 MB a second, and the role");
    rule.arrived(copy(GB / 2), Duration.ofSeconds(50));
    assertEquals(101, expectedSeconds(), 1e-6);
    for (int i = 0; i < 20; i++) {
      rule.arrived(copy(GB), Duration.ofSeconds(10));
    }
    assertEquals(11, expectedSeconds(), 0.1);
  }

  @Test
  void learnsNothingFromCopiesThatTravelWithManyOthers() {
    rule.arrived(copy(MoveKind.SPREAD, GB), Duration.ofHours(1));
    assertEquals(21, expectedSeconds(), 1e-6);
  }

  @Test
  void learnsNothingFromWhatIsSmall() {
    rule.arrived(copy(1_000), Duration.ofSeconds(5));
    assertEquals(21, expectedSeconds(), 1e-6);
  }
}
