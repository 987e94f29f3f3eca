package io.starling.node.controlloop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.membership.Member;
import io.starling.gossip.membership.Membership;
import io.starling.gossip.membership.MembershipEvent.MemberJoined;
import io.starling.gossip.membership.MembershipEvent.MemberLeft;
import io.starling.gossip.membership.MembershipListener;
import io.starling.gossip.transport.PeerAddress;
import io.starling.storage.id.NodeId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What node 1 takes from the news that node 2 stops. */
class LeaversTest {
  private final List<Member> members = new ArrayList<>(List.of(process(1, 7), process(2, -8)));
  private final List<byte[]> spread = new ArrayList<>();
  private final Leavers leavers = new Leavers(new Group(), process(1, 7));

  private static Member process(int node, long incarnation) {
    PeerAddress address = new PeerAddress("localhost", 7946);
    return new Member(new NodeId(0, node), incarnation, address, 6379, 7379, 9379, "");
  }

  /** Members as the test has them, and news that nobody carries. */
  private final class Group implements Membership {
    @Override
    public List<Member> members() {
      return members;
    }

    @Override
    public void addListener(MembershipListener listener) {
      throw new IllegalStateException("nobody listens here: " + listener);
    }

    @Override
    public boolean spread(byte[] news) {
      return spread.add(news);
    }
  }

  /** What a process of node 2 says when it stops. */
  private byte[] news(long incarnation) {
    new Leavers(new Group(), process(2, incarnation)).announce(Duration.ZERO);
    return spread.removeLast();
  }

  private void restart(long incarnation) {
    Member before = members.remove(1);
    leavers.onEvent(new MemberLeft(before));
    members.add(process(2, incarnation));
    leavers.onEvent(new MemberJoined(members.get(1)));
  }

  private boolean isLeaving() {
    return leavers.isLeaving(new NodeId(0, 2));
  }

  @Test
  void whoSaysSoLeavesUntilItIsBack() {
    assertFalse(isLeaving());
    leavers.onNews(news(-8));
    assertTrue(isLeaving());
    restart(9);
    assertFalse(isLeaving());
  }

  @Test
  void newsOfAProcessThatIsGoneComeTooLate() {
    byte[] late = news(-8);
    restart(9);
    leavers.onNews(late);
    assertFalse(isLeaving());
    leavers.onNews(news(9));
    assertTrue(isLeaving());
  }

  @Test
  void aNodeThatHasLeftHasNotFailed() {
    byte[] late = news(-8);
    members.remove(1);
    leavers.onNews(late);
    assertTrue(isLeaving());
  }

  @Test
  void aRestartTimeHoldsInAnyOrderOfTheNewsUntilTheNodeIsBack() {
    NodeId node = new NodeId(0, 2);
    new Leavers(new Group(), process(2, -8)).announce(Duration.ofSeconds(90));
    for (List<byte[]> order : List.of(spread, spread.reversed())) {
      order.forEach(leavers::onNews);
      assertEquals(Duration.ofSeconds(90), leavers.restartTime(node));
      leavers.onEvent(new MemberJoined(members.get(1)));
      assertEquals(Duration.ZERO, leavers.restartTime(node));
    }
  }

  @Test
  void earlierReleasesStillGetTheFormThatTheyKnow() {
    new Leavers(new Group(), process(2, 9)).announce(Duration.ofSeconds(90));
    assertEquals(
        "leaving " + new NodeId(0, 2).toHex() + " 0000000000000009",
        new String(spread.getFirst(), StandardCharsets.US_ASCII));
  }

  @Test
  void passesOverOtherNews() {
    leavers.onNews(new byte[] {1, 2, 3});
    leavers.onNews(new byte[0]);
    assertEquals(2, members.size());
    assertFalse(isLeaving());
  }
}
