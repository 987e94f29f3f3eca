package io.starling.node.control.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.migration.MoveView;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What node 1 does about segment 5, of which it is the primary. */
class BalancerTest {
  private static final int SEGMENT = 5;

  private final List<String> said = new ArrayList<>();
  private final Balancer balancer =
      new Balancer(
          id(1),
          SpreadSettings.of(3),
          Policy.of(Strategy.BALANCED),
          List.of(),
          (to, message) -> said.add(to.low() + ": " + message));
  private final Configuration present = configuration(3, 1, 1, 2, 3);

  private static NodeId id(int low) {
    return new NodeId(0, low);
  }

  private static List<NodeId> ids(int... low) {
    return Arrays.stream(low).mapToObj(BalancerTest::id).toList();
  }

  private static Configuration configuration(long epoch, int primary, int... members) {
    return new Configuration(SEGMENT, epoch, id(primary), ids(members));
  }

  private void order(int primary, int... members) {
    balancer.order(present, new Placement<>(id(primary), ids(members)), 10, 0, 0);
  }

  /** What is wanted of the segment when the placement rule wants it there. */
  private MigrationRequest wanted(int primary, int... members) {
    TreeMap<Integer, MigrationRequest> structural = new TreeMap<>();
    Placement<NodeId> placement = new Placement<>(id(primary), ids(members));
    structural.put(SEGMENT, new MigrationRequest(placement, MoveKind.FILL, 10));
    return balancer.wanted(structural).get(SEGMENT);
  }

  @Test
  void takesASegmentWhereAnOperatorWantsIt() {
    order(4, 2, 3, 4);
    assertEquals(
        new MigrationRequest(new Placement<>(id(4), ids(2, 3, 4)), MoveKind.MANUAL, 10),
        wanted(1, 1, 2, 3));
  }

  @Test
  void whatIsMissingComesFirst() {
    order(4, 2, 3, 4);
    assertEquals(MoveKind.FILL, wanted(1, 1, 2, 5).kind());
  }

  @Test
  void tellsTheMembersThatItWasMeantSo() {
    order(4, 2, 3, 4);
    balancer.adopted(present, configuration(4, 4, 2, 3, 4), 0, 0);
    Moved news = new Moved(SEGMENT, 4);
    assertEquals(List.of("2: " + news, "3: " + news, "4: " + news), said);
    assertEquals(MoveKind.FILL, wanted(1, 1, 2, 3).kind());
  }

  /** Or it would move the segment on at once: it was no member when the others heard of it. */
  @Test
  void tellsWhoBecomesAMemberLaterThatItHasJustMoved() {
    balancer.moved(new Moved(SEGMENT, 3), 0);
    balancer.adopted(present, configuration(4, 4, 2, 3, 4), 0, 2_000);
    assertEquals(List.of("4: " + new Moved(SEGMENT, 4)), said);
  }

  @Test
  void aFailOverEndsAWishAndTellsNobody() {
    order(4, 2, 3, 4);
    balancer.adopted(present, configuration(4, 2, 1, 2, 3), 0, 0);
    assertEquals(List.of(), said);
    assertEquals(MoveKind.FILL, wanted(1, 1, 2, 3).kind());
  }

  @Test
  void anOrderOutlivesARenewalOfTheEpoch() {
    order(4, 2, 3, 4);
    balancer.adopted(present, configuration(4, 1, 1, 2, 3), 0, 0);
    assertEquals(MoveKind.MANUAL, wanted(1, 1, 2, 3).kind());
    balancer.adopted(configuration(4, 1, 1, 2, 3), configuration(5, 4, 2, 3, 4), 0, 0);
    assertEquals(3, said.size());
    assertEquals(MoveKind.FILL, wanted(1, 1, 2, 3).kind());
  }

  @Test
  void anOrderOutlivesLateNewsOfTheEpochThatItWasGivenIn() {
    order(4, 2, 3, 4);
    balancer.adopted(configuration(2, 2, 1, 2, 3), present, 0, 0);
    assertEquals(MoveKind.MANUAL, wanted(1, 1, 2, 3).kind());
  }

  @Test
  void anOrderStandsWhenTheTargetDidNotKeepUp() {
    order(4, 2, 3, 4);
    refuses(Duration.ofMinutes(14));
    assertEquals(MoveKind.MANUAL, wanted(1, 1, 2, 3).kind());
  }

  /** Node 4 is no good for the segment, so long after it was ordered there. */
  private void refuses(Duration after) {
    MigrationRequest ordered = wanted(1, 1, 2, 3);
    MoveView move = new MoveView(present, ordered, ids(4), true, 1, "");
    balancer.happened(new MoveEvent.Refused(move, id(4), "it is slow"), after.toNanos(), 0);
  }

  /** Each attempt fills a copy: that cannot go on for ever. */
  @Test
  void anOrderIsTriedAgainForSomeTimeOnly() {
    order(4, 2, 3, 4);
    refuses(Duration.ofMinutes(15));
    assertEquals(MoveKind.FILL, wanted(1, 1, 2, 3).kind());
  }

  @Test
  void knowsNothingOfSegmentsThatAreNotThere() {
    order(4, 2, 3, 4);
    assertNull(balancer.wanted(new TreeMap<>()).get(SEGMENT));
  }
}
