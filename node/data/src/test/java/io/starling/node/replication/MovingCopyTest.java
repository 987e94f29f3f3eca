package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.antientropy.sync.SyncSettings;
import io.starling.forecast.shed.Placement;
import io.starling.node.replication.protocol.LoadSettings;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A copy on its way from a/abc to d: what holds it up, and whom it holds up. */
class MovingCopyTest {
  private static final int WRITES_MAX = 64;

  /** With one more on its way to a learner alone, its writer waits for it. */
  private static final int CROWD = WRITES_MAX / 16 - 1;

  private final Ensemble ensemble = new Ensemble("abcd", "a/abc", small(1 << 20));

  /** Frames of few entries, of which one is on its way at a time. */
  static ReplicaSettings small(long heldBackBytesMax) {
    ReplicaSettings usual = TestGroup.bounded(WRITES_MAX, 4);
    return new ReplicaSettings(
        usual.lease(),
        usual.chain(),
        usual.rankStep(),
        usual.resendAfter(),
        new SyncSettings(400, 1, 1 << 20, 5_000_000_000L, 16, heldBackBytesMax),
        usual.sealMax(),
        usual.handovers(),
        usual.learnerTimeout(),
        usual.audit(),
        usual.ramp(),
        usual.barrierInterval(),
        usual.sweepInterval(),
        usual.tombstonesMax(),
        usual.pendingWritesMax(),
        usual.pendingBytesMax(),
        usual.syncsMax(),
        LoadSettings.DEFAULT,
        /* forcesDeltas= */ false);
  }

  MovingCopyTest() {
    ensemble.awaitServing('a');
  }

  private void aim(char primary, String members) {
    ensemble.aim('a', new Placement<>(Ensemble.id(primary), Ensemble.members(members)), List.of());
  }

  /** Has d receive everything, and become no member: it may have been one. */
  private void keepLearner() {
    Placement<NodeId> present = new Placement<>(Ensemble.id('a'), Ensemble.members("abc"));
    ensemble.aim('a', present, List.of(Ensemble.id('d')));
    ensemble.pass(500);
    assertTrue(ensemble.replica('d').state().isEqualLearner());
  }

  private long keysAtD() {
    return ensemble.replica('d').copy() == null ? 0 : ensemble.replica('d').copy().keyCount();
  }

  private void write(int count) {
    for (int i = 0; i < count; i++) {
      assertEquals("OK", ensemble.submit('a', "SET key" + i + " " + "v".repeat(40)).toString());
    }
  }

  @Test
  void aBrokenStreamResumesWithWhatIsMissing() {
    write(60);
    ReplicaContext context = ensemble.actor('a').context();
    context.limitMoves(2_000);
    aim('a', "abd");
    ensemble.passUntil(() -> keysAtD() >= 30);
    long half = context.movedBytes();
    ensemble.actor('a').step();
    ensemble.replica('a').disconnected(Ensemble.id('d'));
    ensemble.passUntil(() -> ensemble.replica('a').configuration().hasMember(Ensemble.id('d')));
    ensemble.awaitServing('a');
    assertEquals(60, keysAtD());
    assertTrue(context.movedBytes() < 2.5 * half, half + " and then " + context.movedBytes());
  }

  @Test
  void aNewcomerThatWaitsForItsTurnIsSentNoWritesAndLacksNoneInTheEnd() {
    ensemble.hold("d>a");
    aim('a', "abd");
    ensemble.pass(50);
    ensemble.hold("a>d");
    ensemble.hold("b>a");
    ensemble.hold("c>a");
    RecordedReplies uncommitted = ensemble.submit('a', "SET early v");
    ensemble.pass(300);
    assertEquals(List.of(), ensemble.onTheWay("a>d", ReplicaMessage.Append.class));

    List.of("b>a", "c>a", "a>d", "d>a").forEach(ensemble::release);
    ensemble.passUntil(() -> ensemble.replica('a').configuration().hasMember(Ensemble.id('d')));
    assertEquals("OK", uncommitted.toString());
    assertEquals(1, keysAtD());
  }

  @Test
  void aStreamThatIsHeldBackGoesNoFasterThanItMay() {
    write(60);
    ReplicaContext context = ensemble.actor('a').context();
    context.limitMoves(2_000);
    aim('a', "abd");
    ensemble.pass(1_000);
    assertTrue(context.movedBytes() > 1_000 && context.movedBytes() < 3_000);
    context.limitMoves(Double.POSITIVE_INFINITY);
    ensemble.pass(100);
    assertEquals(60, keysAtD());
  }

  @Test
  void theSecondCopyOfAMoveDoesNotWaitForTheDebtOfTheFirst() {
    Ensemble five = new Ensemble("abcde", "a/abc", small(1 << 20));
    five.awaitServing('a');
    assertEquals("OK", five.submit('a', "SET key " + "v".repeat(300)).toString());
    five.actor('a').context().limitMoves(5);
    five.hold("a>e");
    five.aim('a', new Placement<>(Ensemble.id('a'), Ensemble.members("ade")), List.of());
    five.passUntil(() -> five.actor('a').context().movedBytes() >= 300);
    five.release("a>e");
    five.pass(10_000);

    assertEquals(Ensemble.members("ade"), five.replica('a').configuration().members());
  }

  @Test
  void whatCompressesWellIsHeldBackAsMuch() {
    for (int i = 0; i < 60; i++) {
      assertEquals("OK", ensemble.submit('a', "SET key" + i + " " + "v".repeat(2_000)).toString());
    }
    ensemble.actor('a').context().limitMoves(20_000);
    aim('a', "abd");
    ensemble.pass(1_000);

    assertTrue(keysAtD() > 0 && keysAtD() <= 10, keysAtD() + " keys");
  }

  /** Has a copy on its way to d, for seconds. */
  private void beginToFill() {
    write(60);
    ensemble.actor('a').context().limitMoves(2_000);
    aim('a', "abd");
    ensemble.passUntil(() -> keysAtD() >= 10);
  }

  @Test
  void nobodyWaitsForAFormerMemberThatIsKeptEqual() {
    keepLearner();
    ensemble.hold("a>d");
    write(WRITES_MAX / 2);
  }

  @Test
  void aMemberThatKeepsUpStaysWhenALearnerIsGivenUp() {
    keepLearner();
    ensemble.hold("a>d");
    write(WRITES_MAX / 2);
    ensemble.hold("b>a");
    write(1);
    ensemble.pass(10);
    aim('a', "abc");
    assertTrue(ensemble.replica('a').isFullyInSync(), "b has one write on its way, as always");
  }

  @Test
  void writersWaitForANewcomerThatIsFarBehindButNotForLong() {
    beginToFill();
    ensemble.hold("a>d");
    write(CROWD);
    RecordedReplies held = ensemble.submit('a', "SET more x");
    assertEquals("", held.toString());
    ensemble.release("a>d");
    assertEquals("OK", held.toString());
  }

  @Test
  void nobodyWaitsForANewcomerForLongerThanAMessageMayTake() {
    beginToFill();
    ensemble.hold("a>d");
    write(CROWD);
    RecordedReplies held = ensemble.submit('a', "SET more x");
    assertEquals("", held.toString());
    ensemble.pass(300);
    assertEquals("OK", held.toString());
  }
}
