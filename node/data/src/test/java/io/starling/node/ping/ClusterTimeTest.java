package io.starling.node.ping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.ping.PingMessage.Pong;
import io.starling.node.ping.PingMessage.Trust;
import io.starling.node.replication.protocol.Now;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClusterTimeTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;

  private long trueMillis = 1_700_000_000_000L;
  private int nodes;

  @Test
  void aStepOfTheOwnClockNeverTakesEffect() {
    Node a = new Node(0);
    meet(a, new Node(0), new Node(0));
    trueMillis += 100;
    for (long step : new long[] {HOUR, -HOUR, 1_100}) {
      a.wrong = step;
      assertEquals(0, a.error());
    }
  }

  @Test
  void twoNodesUseOneTimeAfterOneWasPausedWhileTheThirdIsAway() {
    Node a = new Node(0);
    Node paused = new Node(0);
    meet(a, paused, new Node(0));
    trueMillis += 10_000;
    meet(a, paused);
    trueMillis += 60_000;
    paused.bootMillis += 60_000;
    paused.wrong = -60_000;
    meet(a, paused);
    meet(a, paused);
    assertEquals(a.error(), paused.error());
  }

  @Test
  void aDistrustedNodeTakesTheEarlierTimeOfATrustedPeerOverThatOfAbsentOnes() {
    Node distrusted = new Node(HOUR);
    meet(distrusted, new Node(0), new Node(0));
    trueMillis += 10_000;
    Node newcomer = new Node(-HOUR);
    meet(distrusted, newcomer);
    assertEquals(newcomer.error(), distrusted.error());
  }

  @Test
  void aSmallOffsetIsLeftAloneAndALargeOneUntilItIsSmall() {
    Node[] all = {new Node(900), new Node(0), new Node(0)};
    meet(all);
    assertEquals(900, all[0].error());
    all[0].wrong = 1_100;
    meet(all);
    all[0].wrong = 900;
    meet(all);
    assertEquals(0, all[0].error());
    all[0].wrong = 400;
    assertEquals(400, all[0].error());
    meet(all);
    assertAgreed(all);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  void aStepOnAllNodesIsFollowed(int count) {
    Node[] all = new Node[count];
    for (int n = 0; n < count; n++) {
      all[n] = new Node(0);
    }
    meet(all);
    List.of(all).forEach(each -> each.wrong = HOUR);
    meet(all);
    assertTime(HOUR, all);
    assertAgreed(all);
  }

  @Test
  void clocksThatAreCorrectedOneByOneGiveTheTimeOnceTheyAreAMajority() {
    Node[] all = {new Node(HOUR), new Node(HOUR), new Node(HOUR)};
    meet(all);
    all[0].wrong = 0;
    meet(all);
    assertTime(HOUR, all);
    all[1].wrong = 0;
    meet(all);
    assertTime(0, all);
  }

  @ParameterizedTest
  @ValueSource(longs = {HOUR, -HOUR})
  void aWrongClockStaysDistrustedWhileAnotherNodeIsAway(long wrong) {
    Node sick = new Node(wrong);
    Node right = new Node(0);
    meet(sick, right, new Node(0));
    assertEquals(ClockReport.AGREED, right.report());
    for (long away : new long[] {10 * MINUTE, 48 * HOUR}) {
      trueMillis += away;
      meet(sick, right);
      assertTime(0, sick, right);
      assertEquals(new ClockReport(wrong, false), sick.report());
      assertEquals(new ClockReport(-wrong, true), right.report());
    }
    sick.wrong = 0;
    meet(sick, right);
    assertAgreed(sick, right);
  }

  @ParameterizedTest
  @ValueSource(longs = {HOUR, -HOUR})
  void aWrongClockStaysDistrustedAloneAndAfterRestarts(long wrong) {
    Node sick = new Node(wrong);
    Node right = new Node(0);
    meet(sick, right, new Node(0));
    for (int restart = 0; restart < 2; restart++) {
      trueMillis += 2 * HOUR;
      meet(sick);
      trueMillis += MINUTE;
      sick.reboot();
      assertTime(0, sick);
      assertEquals(new ClockReport(wrong, false), sick.report());
    }
    right.reboot();
    meet(sick, right);
    assertTime(0, sick, right);
  }

  @ParameterizedTest
  @ValueSource(longs = {HOUR, -HOUR})
  void aLoneStartIsNeverAheadWhetherOrNotTheClockWasCorrected(long wrong) {
    for (long down : new long[] {MINUTE, 2 * HOUR}) {
      for (long after : new long[] {wrong, 0}) {
        Node sick = new Node(wrong);
        Node right = new Node(0);
        meet(sick, right, new Node(0));
        trueMillis += down;
        sick.wrong = after;
        sick.reboot();
        meet(sick);
        assertTrue(down == MINUTE ? sick.error() == 0 : sick.error() <= 0, "" + sick.error());
        assertFalse(sick.report().trusted());
        assertEquals(HOUR, Math.abs(sick.report().offsetMillis()));
        meet(sick, right);
        assertTime(0, sick, right);
        assertEquals(after == 0, sick.report().trusted());
      }
    }
  }

  @Test
  void twoClocksOfWhichNothingIsKnownUseTheEarlierUntilAThirdDecides() {
    Node right = new Node(0);
    Node behind = new Node(-HOUR);
    meet(right, behind);
    assertTime(-HOUR, right, behind);
    assertEquals(new ClockReport(HOUR, false), right.report());
    assertEquals(new ClockReport(-HOUR, true), behind.report());
    right.reboot();
    assertTime(-HOUR, right);
    meet(right, behind, new Node(0));
    assertTime(0, right, behind);
    assertAgreed(right);
  }

  @ParameterizedTest
  @ValueSource(longs = {HOUR, -HOUR})
  void ofTwoClocksTheOneThatStepsIsWrong(long step) {
    Node[] both = {new Node(0), new Node(0)};
    meet(both);
    both[0].wrong = step;
    meet(both);
    assertTime(0, both);
  }

  @ParameterizedTest
  @ValueSource(longs = {2 * HOUR, -2 * HOUR})
  void timeGoesOnWhenTheOnlyTrustedClockSteps(long step) {
    Node sick = new Node(HOUR);
    Node last = new Node(0);
    meet(sick, last, new Node(0));
    trueMillis += HOUR;
    meet(sick, last);
    last.wrong = step;
    meet(sick, last);
    assertTime(0, sick, last);
    assertEquals(new ClockReport(step, false), last.report());
    sick.reboot();
    last.reboot();
    meet(sick, last);
    assertTime(0, sick, last);
    last.wrong = 0;
    meet(sick, last);
    assertTime(0, sick, last);
    assertNull(last.time.distrust());
    assertNotNull(sick.time.distrust());
  }

  @Test
  void twoEquallyWrongClocksOfFiveNeverConfirmEachOther() {
    Node[] all = {new Node(HOUR), new Node(HOUR), new Node(0), new Node(0), new Node(0)};
    meet(all);
    assertTime(0, all);
    List.of(all).forEach(Node::reboot);
    meet(all[0], all[1]);
    meet(all[0], all[1], all[2]);
    assertTime(0, all);
  }

  @Test
  void aPeerThatIsAwayKeepsItsVoteForAWhile() {
    Node right = new Node(0);
    meet(right, new Node(0));
    trueMillis += 10 * MINUTE;
    Node newcomer = new Node(-HOUR);
    meet(newcomer, right);
    assertTime(0, newcomer, right);
  }

  @Test
  void aMonotonicClockThatDriftsDoesNotMoveTheTime() {
    Node sick = new Node(HOUR);
    meet(sick, new Node(0), new Node(0));
    for (int minute = 0; minute < 60; minute++) {
      trueMillis += MINUTE;
      sick.bootMillis -= MINUTE / 100;
      meet(sick);
    }
    assertTime(0, sick);
  }

  @Test
  void aSlowAnswerCountsOnlyForWhatItProves() {
    Node right = new Node(0);
    Node ahead = new Node(HOUR);
    Pong pong = new Pong(0, trueMillis, true, Trust.TRUSTED, 0);
    trueMillis += 8_000;
    for (Node each : List.of(right, ahead)) {
      each.time.observed(new NodeId(1, 1), pong, 8_000_000_000L, each.now());
    }
    assertTime(0, right, ahead);
    assertAgreed(right);
  }

  @Test
  void aLonePeerOfAnEarlierReleaseIsToldToFollowIfItsClockHasLost() {
    NodeId old = new NodeId(1, 1);
    for (long wrong : new long[] {HOUR, 0, -HOUR}) {
      Node node = new Node(0);
      node.time.observed(
          old, new Pong(0, trueMillis + wrong, false, Trust.UNKNOWN, 0), 0, node.now());
      assertEquals(wrong > 0, node.time.answer(old, 0, node.now()).backed());
      assertEquals(Math.min(wrong, 0), node.error());
    }
  }

  /** These nodes, and no others, ping each other for two seconds. */
  private void meet(Node... present) {
    for (int round = 0; round < 4; round++) {
      trueMillis += Pings.INTERVAL.toMillis();
      for (Node node : present) {
        node.time.tick(present.length, node.now());
      }
      for (Node node : present) {
        List<Node> peers = new ArrayList<>(List.of(present));
        peers.remove(node);
        peers.forEach(peer ->
            node.time.observed(peer.id, peer.time.answer(node.id, 0, peer.now()), 0, node.now()));
      }
    }
  }

  private static void assertTime(long error, Node... nodes) {
    for (Node node : nodes) {
      assertEquals(error, node.error(), node.id.toString());
    }
  }

  private static void assertAgreed(Node... nodes) {
    for (Node node : nodes) {
      assertEquals(ClockReport.AGREED, node.report());
      assertNull(node.time.distrust());
    }
  }

  private final class Node {
    final NodeId id = new NodeId(0, nodes++);
    long wrong;
    long bootMillis = trueMillis;
    ClusterTime time;

    Node(long wrong) {
      this.wrong = wrong;
      this.time = new ClusterTime(new Now(0, trueMillis + wrong), null);
    }

    void reboot() {
      bootMillis = trueMillis;
      time = new ClusterTime(now(), time.distrust());
    }

    Now now() {
      return new Now((trueMillis - bootMillis) * 1_000_000, trueMillis + wrong);
    }

    long error() {
      return time.wallMillis(now().monotonicNanos(), now().wallMillis()) - trueMillis;
    }

    ClockReport report() {
      return time.report(now());
    }
  }
}
