package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceWanted;
import org.junit.jupiter.api.Test;

/** A large write that is late is waited for; one that is lost is sent again. */
class LargeWriteTest {
  /** Which may take 400 ms for its answer, and 1,400 until somebody is given up. */
  private static final String LARGE = "SET k " + "v".repeat(2_000_000);

  private final Ensemble ensemble = new Ensemble("abc", "a/abc");

  LargeWriteTest() {
    ensemble.awaitServing('a');
  }

  @Test
  void whatIsLostIsSentAgainAfterMoreTimeThanASmallOne() {
    RecordedReplies told = submitAndLose();
    ensemble.mend();
    ensemble.pass(300);
    assertEquals("", told.toString());
    ensemble.pass(200);
    assertEquals("OK", told.toString());
  }

  @Test
  void itIsSentAgainThoughTheFirstQuestionIsLostAsWell() {
    RecordedReplies told = submitAndLose();
    ensemble.pass(300);
    ensemble.mend();
    ensemble.pass(400);
    assertEquals("OK", told.toString());
  }

  @Test
  void itIsSentAgainAsOftenAsItIsLost() {
    RecordedReplies told = submitAndLose();
    ensemble.mend();
    ensemble.pass(300);
    ensemble.cutOff('a');
    ensemble.pass(200);
    ensemble.mend();
    assertEquals("", told.toString());
    ensemble.pass(500);
    assertEquals("OK", told.toString());
  }

  private RecordedReplies submitAndLose() {
    ensemble.cutOff('a');
    return ensemble.submit('a', LARGE);
  }

  @Test
  void whatIsStillOnItsWayIsNotSentAgain() {
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    RecordedReplies told = ensemble.submit('a', LARGE);
    ensemble.pass(1_000);
    assertEquals(1, ensemble.onTheWay("a>b", Append.class).size());
    ensemble.release("a>b");
    assertEquals("OK", told.toString());
  }

  @Test
  void anAnswerThatWaitsForADiskIsNoLoss() {
    ensemble.actor('b').syncFirst();
    ensemble.actor('b').holdDisk();
    ensemble.hold("a>b");
    RecordedReplies _ = ensemble.submit('a', LARGE);
    ensemble.pass(600);
    assertFalse(ensemble.onTheWay("a>b", PresenceWanted.class).isEmpty());
    ensemble.release("a>b");
    ensemble.hold("a>b");
    ensemble.pass(150);
    assertEquals(0, ensemble.onTheWay("a>b", Append.class).size());
  }

  @Test
  void nobodyIsGivenUpWhileItsBytesMayBeOnTheirWay() {
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    RecordedReplies _ = ensemble.submit('a', LARGE);
    ensemble.pass(1_300);
    assertFalse(ensemble.replica('a').grantorsToAsk().isEmpty());
    ensemble.pass(200);
    assertTrue(ensemble.replica('a').grantorsToAsk().isEmpty());
  }
}
