package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.antientropy.sync.SyncMessage;
import io.starling.antientropy.sync.SyncMessage.SyncFrame;
import io.starling.antientropy.sync.SyncMessage.SyncOffer;
import io.starling.node.replication.protocol.ReplicaMessage.Sync;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.storage.entry.Key;
import org.junit.jupiter.api.Test;

/** How a new primary comes to hold all that was acknowledged, and nothing that was not. */
class EpochRecoveryTest {
  private static final Levels ONE = new Levels(WriteLevel.ONE, ReadLevel.PRIMARY);

  private final Ensemble ensemble = new Ensemble("abc", "a/abc");

  EpochRecoveryTest() {
    ensemble.awaitServing('a');
  }

  private long epoch() {
    return ensemble.replica('a').configuration().epoch();
  }

  /** Makes a node primary of the next epoch, as if that had been decided. */
  private void elect(char name) {
    long next = epoch() + 1;
    for (char each : new char[] {'a', 'b', 'c'}) {
      ensemble.actor(each).step();
      ensemble.replica(each).learn(Ensemble.configuration(next, name + "/abc"));
    }
  }

  @Test
  void aWriteThatIsOnAMajoritySurvivesThoughTheNewPrimaryDoesNotHoldIt() {
    ensemble.cutOff('b');
    assertEquals("OK", ensemble.submit('a', "SET k v").toString());
    ensemble.mend();
    elect('b');
    ensemble.awaitServing('b');
    assertEquals("v", ensemble.submit('b', "GET k").toString());
  }

  @Test
  void equalCopiesAreNotSentAnew() {
    ensemble.submit('a', "SET k v");
    ensemble.settle();
    ensemble.hold("a>b");
    ensemble.hold("c>b");
    elect('b');
    ensemble.pass(20);
    ensemble.release("a>b");
    ensemble.release("c>b");
    assertEquals(0, ensemble.onTheWay("b>a", Sync.class).size());
    ensemble.awaitServing('b');
  }

  @Test
  void servesNothingBeforeAMajorityEqualsIt() {
    ensemble.cutOff('b');
    ensemble.submit('a', "SET k v");
    ensemble.mend();
    ensemble.hold("a>b");
    ensemble.hold("c>b");
    elect('b');
    ensemble.pass(100);
    assertEquals("not served: OPENING", ensemble.submit('b', "GET k").toString());
    assertFalse(ensemble.replica('b').isOpen());
    ensemble.release("a>b");
    ensemble.release("c>b");
    ensemble.awaitServing('b');
  }

  @Test
  void anUnacknowledgedWriteOfALonePrimaryIsGoneOnceItIsOverruled() {
    ensemble.submit('a', "SET k old");
    ensemble.cutOff('a');
    ensemble.submit('a', "SET k new", ONE);
    ensemble.passUntil(
        () -> ensemble.replica('b').isServing() || ensemble.replica('c').isServing());
    assertEquals("new", ensemble.valueAt('a', "k"));
    char primary = (char) ensemble.replica('b').configuration().primary().low();
    ensemble.submit(primary, "SET other 1");
    ensemble.mend();
    ensemble.awaitServing(primary);
    assertEquals("old", ensemble.submit(primary, "GET k").toString());
    assertEquals("old", ensemble.valueAt('a', "k"));
  }

  @Test
  void aSuspectCopyDoesNotCountTowardsTheMajority() {
    ensemble.submit('a', "SET k v");
    ensemble.actor('a').restartSuspect();
    ensemble.cutOff('c');
    elect('b');
    ensemble.pass(3_000);
    assertFalse(ensemble.replica('b').isOpen(), "b alone is beyond suspicion");
    ensemble.mend();
    ensemble.passUntil(
        () -> "abc".chars().anyMatch(name -> ensemble.replica((char) name).isServing()));
    ensemble.passUntil(() -> !ensemble.replica('a').marks().suspect());
  }

  @Test
  void aPrimaryWithoutRoomForTheMergeLeavesTheRoleToOthers() {
    ensemble.cutOff('b');
    ensemble.submit('a', "SET k v");
    ensemble.mend();
    ensemble.actor('b').log().becomeFull(true);
    elect('b');
    ensemble.passUntil(
        () -> ensemble.replica('a').isServing() || ensemble.replica('c').isServing());
    char primary = (char) ensemble.replica('a').configuration().primary().low();
    assertEquals("v", ensemble.submit(primary, "GET k").toString());
  }

  /** Or nobody could serve while another member is away: each would end the epoch of the other. */
  @Test
  void aSuspectCopyLeavesThePrimaryThatMakesItEqualAlone() {
    ensemble.submit('a', "SET k v");
    ensemble.cutOff('c');
    ensemble.hold("a>b", message -> message instanceof Sync);
    ensemble.actor('b').restartSuspect();
    long before = epoch();
    for (int i = 0; i < 20; i++) {
      ensemble.pass(500);
      ensemble.actor('b').hear(Ensemble.id('a')); // Of other segments.
    }
    assertEquals(before, epoch());
    ensemble.release("a>b");
    ensemble.passUntil(
        () -> ensemble.replica('a').isServing() || ensemble.replica('b').isServing());
  }

  /** It may have lost a part of it. */
  @Test
  void whatOnlyASuspectCopyHoldsIsGoneIfTheOthersSuffice() {
    ensemble.submit('a', "MSET k old l old");
    ensemble.cutOff('a');
    ensemble.submit('a', "MSET k new l new", ONE);
    ensemble.actor('a').restartSuspect();
    ensemble.mend();
    elect('a');
    ensemble.awaitServing('a');
    assertEquals("old", ensemble.submit('a', "GET k").toString());
    assertEquals("old", ensemble.submit('a', "GET l").toString());
  }

  @Test
  void ifAllAreSuspectAllAreMerged() {
    ensemble.cutOff('b');
    ensemble.submit('a', "SET k v");
    ensemble.mend();
    ensemble.actor('a').restartSuspect();
    ensemble.actor('b').restartSuspect();
    ensemble.actor('c').restartSuspect();
    ensemble.passUntil(
        () -> "abc".chars().anyMatch(name -> ensemble.replica((char) name).isServing()));
    ensemble.pass(2_000);
    for (char name : new char[] {'a', 'b', 'c'}) {
      assertEquals("v", ensemble.valueAt(name, "k"));
      assertFalse(ensemble.replica(name).marks().suspect());
    }
  }

  @Test
  void aDeletedKeyDoesNotComeBackFromACopyThatMissedTheDeletion() {
    ensemble.submit('a', "SET k v");
    ensemble.cutOff('b');
    ensemble.submit('a', "DEL k");
    ensemble.mend();
    elect('b');
    ensemble.awaitServing('b');
    assertEquals("nil", ensemble.submit('b', "GET k").toString());
    assertEquals("nil", ensemble.valueAt('b', "k"));
  }

  @Test
  void aFlushDoesNotComeUndone() {
    ensemble.submit('a', "SET k v");
    ensemble.cutOff('b');
    ensemble.submit('a', "segment.flush");
    ensemble.submit('a', "SET l w");
    ensemble.mend();
    elect('b');
    ensemble.awaitServing('b');
    assertEquals("nil", ensemble.submit('b', "GET k").toString());
    assertEquals("w", ensemble.submit('b', "GET l").toString());
  }

  /** A flush that reached nobody is undone by a primary that is lost before the data is back. */
  private void undoAFlushAtABackupHalfWay() {
    ensemble.submit('a', "SET l w");
    ensemble.settle();
    ensemble.hold("a>c");
    assertEquals("OK", ensemble.submit('a', "SET k v").toString());
    ensemble.hold("a>b");
    ensemble.submit('a', "segment.flush", ONE);
    ensemble.hold("b>c", message -> isStep(message, SyncOffer.class));
    ensemble.hold("b>a", message -> isStep(message, SyncFrame.class));
    elect('b');
    ensemble.pass(20);
    ensemble.release("a>b");
    ensemble.passUntil(() -> UndoneFlush.isHalfDone(ensemble.replica('a').state()));
    ensemble.cutOff('b');
    ensemble.release("a>c");
  }

  private void assertOpensWithoutBAndAllIsFlushed() {
    ensemble.passUntil(
        () -> ensemble.replica('a').isServing() || ensemble.replica('c').isServing());
    char primary = (char) ensemble.replica('c').configuration().primary().low();
    assertEquals("nil", ensemble.submit(primary, "GET k").toString());
    assertEquals("nil", ensemble.submit(primary, "GET l").toString(), "or k alone was lost");
  }

  @Test
  void aFlushThatIsHalfUndoneWhenTheEpochEndsHoldsAgain() {
    undoAFlushAtABackupHalfWay();
    elect('c');
    assertOpensWithoutBAndAllIsFlushed();
  }

  @Test
  void aFlushThatIsHalfUndoneWhenTheProcessEndsHoldsAgain() {
    undoAFlushAtABackupHalfWay();
    ensemble.actor('a').restart();
    assertFalse(UndoneFlush.isHalfDone(ensemble.replica('a').state()));
    assertOpensWithoutBAndAllIsFlushed();
  }

  @Test
  void aCopyWithoutRoomToLayItsFloorAgainDoesNotCount() {
    undoAFlushAtABackupHalfWay();
    ensemble.actor('a').log().becomeFull(true);
    elect('c');
    ensemble.pass(500);
    assertEquals("w", ensemble.valueAt('c', "l"));
    assertTrue(ensemble.replica('c').marks().base() < epoch(), "c has merged nothing");
    ensemble.actor('a').log().becomeFull(false);
    assertOpensWithoutBAndAllIsFlushed();
  }

  /** Seed 101 with ScaleCube: the former primary returns, takes over, and its pull breaks off. */
  @Test
  void aPrimaryThatHasUndoneItsFlushHalfWayStillMakesAMajority() {
    ensemble.submit('a', "SET k v");
    ensemble.settle();
    ensemble.cutOff('a');
    ensemble.submit('a', "segment.flush", ONE);
    elect('b');
    ensemble.passUntil(() -> ensemble.replica('b').isServing());
    ensemble.mend();
    ensemble.cutOff('b');
    ensemble.hold("c>a", message -> isStep(message, SyncFrame.class));
    elect('a');
    ensemble.passUntil(() -> UndoneFlush.isHalfDone(ensemble.replica('a').state()));
    elect('c');
    ensemble.release("c>a");
    ensemble.passUntil(() -> ensemble.replica('c').isServing());
    assertEquals("v", ensemble.submit('c', "GET k").toString());
    elect('a');
    ensemble.passUntil(() -> ensemble.replica('a').isServing());
    assertEquals("v", ensemble.submit('a', "GET k").toString(), "undone for good");
  }

  private static boolean isStep(Object message, Class<? extends SyncMessage> kind) {
    return message instanceof Sync sync && kind.isInstance(sync.step());
  }

  @Test
  void theBaseIsTheEpochInWhichACopyWasMadeEqual() {
    for (char name : new char[] {'a', 'b', 'c'}) {
      assertEquals(epoch(), ensemble.replica(name).marks().base());
    }
    ensemble.cutOff('c');
    elect('b');
    ensemble.passUntil(() -> ensemble.replica('b').isServing());
    assertEquals(epoch(), ensemble.replica('b').marks().base());
    assertTrue(ensemble.replica('c').marks().base() < epoch());
  }

  /** Between its summary and its copy being asked for, a member finds damage and forgets a key. */
  @Test
  void aCopyThatHasForgottenSomethingSinceItWasSummedUpIsNotMerged() {
    ensemble.submit('a', "SET k v");
    ensemble.cutOff('c');
    elect('b');
    ensemble.passUntil(() -> ensemble.replica('b').isServing());
    ensemble.submit('b', "SET l w");
    ensemble.mend();
    ensemble.cutOff('a');
    ensemble.hold("b>c");
    elect('c');
    ensemble.pass(20);
    ensemble.hold("c>b");
    ensemble.release("b>c");
    assertEquals(1, ensemble.onTheWay("c>b", Sync.class).size());
    ensemble.actor('b').step();
    ensemble.actor('b').damage("k");
    ensemble.replica('b').state().damage().found(Key.of("k"));
    ensemble.pass(20);
    assertNull(ensemble.replica('b').copy().get(Key.of("k")));
    ensemble.release("c>b");
    ensemble.pass(20);
    assertNotNull(ensemble.replica('c').copy().get(Key.of("k")));
    ensemble.mend();
    ensemble.passUntil(
        () -> "abc".chars().anyMatch(name -> ensemble.replica((char) name).isServing()));
    ensemble.pass(2_000);
    assertEquals("v", ensemble.valueAt('b', "k"));
  }
}
