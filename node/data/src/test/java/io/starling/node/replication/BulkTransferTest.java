package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.antientropy.sync.SyncMessage;
import io.starling.antientropy.sync.SyncMessage.BulkRequest;
import io.starling.forecast.shed.Placement;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.storage.entry.Key;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.segment.StoreFullException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A copy of about 900 kB moves from a/abc to d. */
class BulkTransferTest {
  private static final int KEYS = 900;

  private Ensemble ensemble = new Ensemble("abcd", "a/abc");
  private final List<SyncMessage> toPrimary = new ArrayList<>();

  private void fill() {
    ensemble.awaitServing('a');
    // At this rate frames have 64 kB, so the copy takes several windows.
    List.of('a', 'c').forEach(sender -> ensemble.actor(sender).context().limitMoves(16e6));
    for (int i = 0; i < KEYS; i++) {
      ensemble.submit('a', "SET key" + i + " " + "v".repeat(500 + i));
    }
    ensemble.hold(
        "d>a",
        message -> {
          if (message instanceof ReplicaMessage.Sync sync) {
            toPrimary.add(sync.step());
          }
          return false;
        });
  }

  private void aim(String members) {
    ensemble.aim('a', new Placement<>(Ensemble.id('a'), Ensemble.members(members)), List.of());
  }

  private void moveHalf() {
    fill();
    ensemble.actor('d').context().limitMoves(200_000);
    aim("abd");
    ensemble.passUntil(() -> moved('d') > 500_000);
    assertNull(ensemble.replica('d').copy(), "the worker has the store");
  }

  private void awaitMember(long keys) {
    ensemble.passUntil(() -> ensemble.replica('d').isMember());
    assertEquals(keys, ensemble.replica('d').copy().keyCount());
    assertEquals(ensemble.replica('a').copy().root(), ensemble.replica('d').copy().root());
  }

  private long moved(char node) {
    return ensemble.actor(node).context().movedBytes();
  }

  private boolean wasRepaired() {
    return toPrimary.stream().anyMatch(SyncMessage.SyncLeaves.class::isInstance);
  }

  private void prefer(String nodes) {
    ensemble.actor('a').context().preferSenders(Ensemble.members(nodes));
  }

  @Test
  void aBackupSendsInPlaceOfABusyPrimaryAndWritesMeanwhileNeedNoRepair() {
    prefer("dcb");
    moveHalf();
    for (int i = 0; i < KEYS; i += 9) {
      assertEquals("OK", ensemble.submit('a', "SET key" + i + " new").toString());
      ensemble.submit('a', "DEL key" + (i + 1));
    }
    awaitMember(KEYS - KEYS / 9);
    assertEquals(0, moved('a') + moved('b'));
    assertEquals(moved('d'), moved('c'));
    assertFalse(wasRepaired());
  }

  @Test
  void aBackupWaitsForTheWritesThatTheLearnerWillNotGet() {
    fill();
    prefer("c");
    ensemble.hold("a>c");
    ensemble.submit('a', "SET late v");
    aim("abd");
    ensemble.pass(100);
    assertEquals(0, moved('c'));
    ensemble.release("a>c");
    awaitMember(KEYS + 1);
    assertEquals(0, moved('a'));
    assertFalse(wasRepaired());
  }

  @Test
  void whatTheSenderLacksIsFoundByComparingRootsWithThePrimary() {
    fill();
    prefer("c");
    ensemble.replica('c').copy().forget(Key.of("key7"));
    aim("abd");
    awaitMember(KEYS);
    assertTrue(wasRepaired());
    assertTrue(moved('a') < 10_000, moved('a') + " bytes");
  }

  @Test
  void thePrimarySendsIfTheBackupCannotReachTheLearner() {
    fill();
    prefer("c");
    ensemble.hold("c>d");
    aim("abd");
    awaitMember(KEYS);
    assertFalse(wasRepaired());
  }

  @Test
  void aBrokenTransferKeepsWhatHasArrived() {
    moveHalf();
    ensemble.replica('a').disconnected(Ensemble.id('d'));
    ensemble.settle();
    assertTrue(ensemble.replica('d').copy().keyCount() > KEYS / 2);
    assertFalse(ensemble.replica('d').state().isEqualLearner());
    awaitMember(KEYS);
  }

  @Test
  void aTransferThatBreaksEarlyBeginsAgainOutsideTheLoops() {
    fill();
    ensemble.actor('d').context().limitMoves(200_000);
    aim("abd");
    ensemble.passUntil(() -> moved('d') > 0);
    ensemble.replica('a').disconnected(Ensemble.id('d'));
    awaitMember(KEYS);
    assertEquals(2, toPrimary.stream().filter(BulkRequest.class::isInstance).count());
    assertFalse(wasRepaired());
  }

  @Test
  void writesThatPileUpBehindTheWorkerAreAcknowledgedLateAndNotLost() {
    moveHalf();
    ensemble.actor('d').holdDisk();
    for (int i = 0; i < 8; i++) {
      ensemble.submit('a', "SET large" + i + " " + "v".repeat(1 << 20));
    }
    assertEquals(3, ensemble.replica('a').moveProgress().newcomers().getFirst().backlog());
    ensemble.actor('d').releaseDisk();
    ensemble.actor('d').context().limitMoves(Double.POSITIVE_INFINITY);
    awaitMember(KEYS + 8);
    assertFalse(wasRepaired());
  }

  @Test
  void aSessionFillsALearnerWhoseWorkerKeepsFailing() {
    fill();
    ensemble.actor('d').failWorker(new IllegalStateException("as the test wants it"));
    aim("abd");
    awaitMember(KEYS);
    assertEquals(2, toPrimary.stream().filter(BulkRequest.class::isInstance).count());
  }

  @Test
  void aFullDiskGivesTheLearnerUp() {
    fill();
    ensemble.actor('d').failWorker(new StoreFullException("as the test wants it"));
    aim("abd");
    ensemble.passUntil(() ->
        ensemble.actor('a').events().stream().anyMatch(ReplicaEvent.LearnerLost.class::isInstance));
    assertNull(ensemble.replica('d').copy());
  }

  @Test
  void aMoveThatIsGivenUpWhileTheWorkerRunsLeavesNoCopy() {
    moveHalf();
    ensemble.actor('d').holdDisk();
    ensemble.submit('a', "SET busy v");
    aim("abc");
    ensemble.settle();
    assertNull(ensemble.replica('d').copy());
    ensemble.actor('d').releaseDisk();
    ensemble.pass(3_000);
    assertNull(ensemble.replica('d').copy());
    assertFalse(ensemble.replica('d').hasWork());
  }

  @Test
  void beforeAnUpgradeIsFinalizedASessionFillsTheLearner() {
    ensemble = Ensemble.atLevel(FeatureLevel.DATA_TYPES, "abcd");
    fill();
    aim("abd");
    awaitMember(KEYS);
    assertFalse(toPrimary.stream().anyMatch(BulkRequest.class::isInstance));
  }
}
