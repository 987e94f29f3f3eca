package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;
import org.junit.jupiter.api.Test;

/** Whom a command waits for. */
class CommandExecutionTest {
  private static final Levels ALL = new Levels(WriteLevel.ALL, ReadLevel.PRIMARY);
  private static final Levels ONE = new Levels(WriteLevel.ONE, ReadLevel.ONE);

  private final Ensemble ensemble = new Ensemble("abc", "a/abc");

  CommandExecutionTest() {
    ensemble.awaitServing('a');
  }

  @Test
  void aReadThatRemovesWhatHasExpiredNeedsNoMoreThanAMajorityAtAnyLevel() {
    ensemble.cutOff('c');
    ensemble.submit('a', "SET m v");
    ensemble.pass(1_300);
    ensemble.submit('a', "SET k v PX 100");
    ensemble.submit('a', "SET l v PX 100");
    ensemble.pass(100);
    assertEquals("nil", ensemble.submit('a', "GET k", ALL).toString());
    ensemble.hold("a>b");
    RecordedReplies told = ensemble.submit('a', "GET l", ONE);
    assertEquals("", told.toString(), "the removal may be lost, and the key be there again");
    ensemble.release("a>b");
    assertEquals("nil", told.toString());
  }
}
