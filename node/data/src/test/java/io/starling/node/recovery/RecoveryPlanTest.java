package io.starling.node.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RecoveryPlanTest {
  private static final NodeId A = new NodeId(1L << 32, 1);
  private static final NodeId B = new NodeId(2L << 32, 2);
  private static final NodeId C = new NodeId(3L << 32, 3);
  private static final NodeId D = new NodeId(4L << 32, 4);
  private static final NodeId E = new NodeId(5L << 32, 5);
  private static final Configuration ABC = new Configuration(0, 7, A, List.of(A, B, C));

  @Test
  void refusesANodeThatAnySurvivorSees() {
    assertRefused(B + " is alive", List.of(seeing(C, C, D), seeing(D, B, C, D)), A, B);
  }

  @Test
  void refusesWhileAMemberIsNeitherSurveyedNorNamed() {
    assertRefused("[" + C + "] are away", List.of(seeing(D, D)), A, B);
  }

  @Test
  void refusesAnUnknownName() {
    assertRefused("0 nodes match", List.of(seeing(C, C)), A, B, E);
  }

  @Test
  void refusesWhenEverySegmentKeepsItsMajority() {
    assertRefused("starling forget", List.of(seeing(B, B, C), seeing(C, B, C)), A);
  }

  @Test
  void removesNobodyOnTheWordOfANodeThatHasJustStarted() throws Exception {
    Survey fresh = new Survey(C, false, List.of(C), List.of(), 1, seeing(C, C).segments());
    assertEquals(List.of(), orders(List.of(fresh), A, B));
  }

  @Test
  void forcesNothingUntilAllRefuseTheLostNodesAndKnowTheSameConfiguration() throws Exception {
    Survey member = fenced(C, ABC, 1, A, B);
    assertEquals(List.of(D + " removes"), orders(List.of(member, seeing(D, D)), A, B));
    assertEquals(List.of(), orders(List.of(member, fenced(D, ABC.withPrimary(B), 0, A, B)), A, B));
    assertEquals(
        List.of(C + " assigns " + C), orders(List.of(member, fenced(D, ABC, 0, A, B)), A, B));
  }

  @Test
  void givesASegmentWithoutMembersToTheNodeWithALeftoverCopy() throws Exception {
    assertEquals(
        List.of(D + " assigns " + E),
        orders(List.of(fenced(D, ABC, 0, A, B, C), fenced(E, ABC, 9, A, B, C)), A));
    assertEquals(
        List.of(D + " assigns " + D),
        orders(List.of(fenced(D, ABC, 9, A, B, C), fenced(E, ABC, 0, A, B, C)), A));
  }

  @Test
  void aNodeIgnoresOutdatedAndUnsafeOrders() {
    assertTrue(new Reassignment(0, 7, C).applyTo(ABC, List.of(A, B)).isPresent());
    assertTrue(new Reassignment(0, 6, C).applyTo(ABC, List.of(A, B)).isEmpty());
    assertTrue(new Reassignment(0, 7, C).applyTo(ABC, List.of(A)).isEmpty());
    assertTrue(new Reassignment(0, 7, D).applyTo(ABC, List.of(A, B)).isEmpty());
    assertTrue(new Reassignment(0, 7, C).applyTo(ABC, List.of(A, B, C)).isEmpty());
  }

  private static Survey seeing(NodeId node, NodeId... alive) {
    return new Survey(
        node,
        true,
        List.of(alive),
        List.of(),
        1,
        List.of(new Survey.Segment(ABC, false, false, 0)));
  }

  private static Survey fenced(NodeId node, Configuration known, long keys, NodeId... removed) {
    return new Survey(
        node,
        true,
        List.of(node),
        List.of(removed),
        1,
        List.of(new Survey.Segment(known, false, false, keys)));
  }

  private static void assertRefused(String reason, List<Survey> surveys, NodeId... named) {
    String message =
        assertThrows(RecoveryRefusedException.class, () -> orders(surveys, named)).getMessage();
    assertTrue(message.contains(reason), message);
  }

  private static List<String> orders(List<Survey> surveys, NodeId... named) throws Exception {
    List<String> given = new ArrayList<>();
    RecoveryPlan.of(surveys, Stream.of(named).map(NodeId::toString).toList())
        .advance(
            new RecoveryPlan.Survivors() {
              @Override
              public void remove(NodeId survivor, SortedSet<NodeId> lost) {
                given.add(survivor + " removes");
              }

              @Override
              public void reassign(NodeId survivor, List<Reassignment> orders) {
                orders.forEach(order -> given.add(survivor + " assigns " + order.primary()));
              }
            });
    return given;
  }
}
