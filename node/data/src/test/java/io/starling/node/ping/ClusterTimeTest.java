package io.starling.node.ping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.ping.PingMessage.Pong;
import io.starling.node.replication.protocol.Now;
import io.starling.storage.id.NodeId;
import org.junit.jupiter.api.Test;

final class ClusterTimeTest {
  private static final long HOUR = 3_600_000;

  private final ClusterTime time = new ClusterTime(0);
  private long trueMillis;
  private long ownError;

  @Test
  void aStepOfTheOwnClockNeverTakesEffect() {
    hear(0, 0);
    trueMillis += 100;
    for (long step : new long[] {HOUR, -HOUR, 1_100}) {
      ownError = step;
      assertEquals(0, error());
    }
  }

  @Test
  void aSmallOffsetIsLeftAloneAndALargeOneUntilItIsSmall() {
    ownError = 900;
    hear(0, 0);
    assertEquals(900, error());
    ownError = 1_100;
    hear(0, 0);
    ownError = 900;
    assertEquals(0, error());
    ownError = 400;
    assertEquals(400, error());
  }

  @Test
  void aStepOnAllNodesIsFollowed() {
    hear(0, 0);
    ownError = HOUR;
    hear(HOUR);
    assertEquals(HOUR, error());
  }

  @Test
  void oneWrongPeerOrTwoOfFiveChangeNothing() {
    hear(HOUR);
    assertEquals(0, error());
    hear(HOUR, 0);
    assertEquals(0, error());
    hear(HOUR, HOUR, 0, 0);
    assertEquals(0, error());
  }

  @Test
  void aPeerThatIsAwayKeepsItsVoteForAWhile() {
    ownError = HOUR;
    hear(0, 0);
    trueMillis += 600_000;
    hear(0);
    assertEquals(0, error());
    trueMillis += HOUR;
    hear(0);
    assertEquals(HOUR, error());
  }

  @Test
  void theOnlyPeerThatIsHeardSpeaksForItsMajority() {
    hear(0);
    assertFalse(time.isBacked(new NodeId(0, 0), now()));
    assertTrue(time.isBacked(new NodeId(0, 1), now()));

    ownError = HOUR;
    time.observed(new NodeId(0, 0), new Pong(0, trueMillis, /* backed= */ true), 0, now());
    time.vote(now());
    assertEquals(0, error());
  }

  private void hear(long... errors) {
    for (int peer = 0; peer < errors.length; peer++) {
      time.observed(new NodeId(0, peer), new Pong(0, trueMillis + errors[peer], false), 0, now());
    }
    time.vote(now());
  }

  private Now now() {
    return new Now(trueMillis * 1_000_000, trueMillis + ownError);
  }

  private long error() {
    return time.wallMillis(now().monotonicNanos(), now().wallMillis()) - trueMillis;
  }
}
