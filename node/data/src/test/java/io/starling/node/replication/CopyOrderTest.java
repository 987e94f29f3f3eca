package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.Sync;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.id.FeatureLevel;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class CopyOrderTest {
  private static final String REFUSED = "not served: NOT_PRIMARY";

  private final Ensemble ensemble = new Ensemble("abc", "a/abc");

  CopyOrderTest() {
    ensemble.awaitServing('a');
    ensemble.submit('a', "MSET k 0 l 0");
  }

  private void missAtC(String command) {
    ensemble.cutOff('c');
    ensemble.submit('a', command);
    ensemble.mend();
  }

  private boolean isComplete(char name) {
    return ensemble.replica(name).marks().isComplete();
  }

  /** Leaves c with the second write but not the first, and keeps it from being synchronised. */
  private void openGapAtC(String missed, String taken) {
    missAtC(missed);
    Version version = ensemble.replica('a').copy().highestVersion();
    ensemble.hold(
        "a>c",
        message ->
            message instanceof Sync
                || (message instanceof Append it && it.write().version().equals(version)));
    ensemble.submit('a', taken);
    ensemble.passUntil(() -> !isComplete('c'));
  }

  @Test
  void aResendClosesAGapWithoutTheDiskOrASynchronisation() {
    ensemble.actor('c').holdDisk();
    missAtC("SET k 1");
    ensemble.submit('a', "SET l 1");
    assertEquals("0", ensemble.valueAt('c', "l"));
    ensemble.pass(300);
    assertEquals("1", ensemble.valueAt('c', "k"));
    assertEquals("1", ensemble.valueAt('c', "l"));
  }

  @Test
  void aCopyGetsNoGapBeforeItsMarkIsOnDisk() {
    long root = ensemble.replica('c').copy().root();
    ensemble.actor('c').holdDisk();
    openGapAtC("SET k 1", "SET l 1");
    assertEquals(root, ensemble.replica('c').copy().root());
    ensemble.actor('c').releaseDisk();
    ensemble.settle();
    assertNotEquals(root, ensemble.replica('c').copy().root());
  }

  @Test
  void anIncompleteCopyServesNoReadsUntilItIsCompared() {
    openGapAtC("SET k 1", "SET l 1");
    ensemble.actor('c').restart();
    assertEquals(REFUSED, ensemble.valueAt('c', "l"));
    assertEquals("not taken", ensemble.read('c', "GET l").toString());
    ensemble.release("a>c");
    ensemble.passUntil(() -> isComplete('c'));
    assertEquals("1", ensemble.valueAt('c', "k"));
  }

  @Test
  void anIncompleteCopyHelpsAQuorumAndTheNextMerge() {
    openGapAtC("SET k 1", "SET l 1");
    ensemble.hold("a>b");
    assertEquals("OK", ensemble.submit('a', "SET l 2").toString());
    ensemble.cutOff('a');
    ensemble.passUntil(
        () -> ensemble.replica('b').isServing() || ensemble.replica('c').isServing());
    assertEquals("1", ensemble.valueAt('c', "k"));
    assertEquals("2", ensemble.valueAt('b', "l"));
  }

  @Test
  void aHandoverMakesNoCopyIncomplete() {
    ensemble.hold("a>c", Sync.class::isInstance);
    long epoch = ensemble.replica('a').configuration().epoch();
    ensemble.replica('a').leader().orElseThrow().contested();
    ensemble.passUntil(() ->
        ensemble.replica('c').configuration().epoch() > epoch && ensemble.replica('a').isServing());
    ensemble.submit('a', "SET k 1");
    assertEquals("1", ensemble.valueAt('c', "k"));
  }

  @Test
  void brokenCollectionsAreDroppedAndReportedWhenOnlyAnIncompleteCopyIsLeft() {
    String elements = (" " + "x".repeat(100)).repeat(600);
    ensemble.submit('a', "RPUSH intact" + elements);
    openGapAtC("RPUSH broken" + elements, "RPUSH broken last");
    ensemble.cutOff('a');
    ensemble.actor('b').restartSuspect();
    ensemble.hold("b>c", ReplicaMessage.class::isInstance);
    ensemble.actor('c').context().acceptLoss(Ensemble.id('a'), OptionalInt.empty());
    ensemble.actor('c').context().acceptLoss(Ensemble.id('b'), OptionalInt.empty());
    ensemble.passUntil(() -> ensemble.replica('c').leader().isPresent());
    ensemble.release("b>c");
    ensemble.passUntil(() -> ensemble.replica('c').isServing());

    long epoch = ensemble.replica('c').configuration().epoch();
    assertTrue(
        ensemble
            .actor('c')
            .events()
            .contains(
                new ReplicaEvent.OpenedIncomplete(Ensemble.SEGMENT, epoch, 1, List.of("broken"))));
    assertEquals(
        "600", ensemble.submit('c', "RPUSH broken" + elements.replace('x', 'y')).toString());
    assertEquals("x".repeat(100), ensemble.submit('c', "LINDEX intact 300").toString());
    assertEquals(ensemble.replica('c').copy().root(), ensemble.replica('b').copy().root());
  }

  @Test
  void aBatchThatPassesABlockedWriteIsFlaggedAndCommitsBeforeTheNextDelete() {
    Ensemble old = Ensemble.atLevel(FeatureLevel.DATA_TYPES, "abc");
    old.awaitServing('a');
    old.submit('a', "MSET k 0 l 0");
    old.submit('a', "SET m v");
    old.actor('b').limitMemory(1);
    old.actor('c').limitMemory(1);
    old.submit('a', "MSET x 1 y 1");
    old.hold("a>b");
    old.hold("a>c");
    RecordedReplies batch = old.submit('a', "DEL k l");
    assertEquals("OOM", old.submit('a', "DEL m").toString());
    SegmentCopy copy = old.replica('a').copy();
    assertFalse(copy.header(Key.of("x")).isPassing());
    assertTrue(copy.header(Key.of("k")).isPassing());
    old.release("a>b");
    assertEquals("2 1", batch + " " + old.submit('a', "DEL m"));
  }
}
