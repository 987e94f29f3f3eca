package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Write;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a serving primary does without being asked. */
class SegmentCleanupTest {
  private static final long BARRIER_MILLIS = ReplicaSettings.DEFAULT.barrierInterval().toMillis();

  private final Ensemble ensemble = new Ensemble("abcd", "a/abc");

  SegmentCleanupTest() {
    ensemble.awaitServing('a');
  }

  private long tombstonesAt(char name) {
    return ensemble.replica(name).copy().tombstoneCount();
  }

  private void deleteSomething() {
    ensemble.submit('a', "SET k v");
    ensemble.submit('a', "DEL k");
    assertEquals(1, tombstonesAt('a'));
  }

  @Test
  void dropsATombstoneWhenEverybodyHasItOnDisk() {
    deleteSomething();
    ensemble.passUntil(() -> tombstonesAt('a') == 0);
    ensemble.pass(10);
    assertEquals(0, tombstonesAt('b'));
    assertEquals(0, tombstonesAt('c'));
    assertEquals("nil", ensemble.submit('a', "GET k").toString());
  }

  @Test
  void keepsATombstoneWhileOneDiskIsSlow() {
    deleteSomething();
    ensemble.actor('c').holdDisk();
    ensemble.pass(2 * BARRIER_MILLIS);
    assertEquals(1, tombstonesAt('a'));
    ensemble.actor('c').releaseDisk();
    ensemble.passUntil(() -> tombstonesAt('a') == 0);
  }

  @Test
  void keepsATombstoneWhileItsOwnDiskIsSlow() {
    deleteSomething();
    ensemble.actor('a').holdDisk();
    ensemble.pass(2 * BARRIER_MILLIS);
    assertEquals(1, tombstonesAt('a'));
    ensemble.actor('a').releaseDisk();
    ensemble.passUntil(() -> tombstonesAt('a') == 0);
  }

  @Test
  void keepsATombstoneWhileAMemberIsAway() {
    ensemble.submit('a', "SET k v");
    ensemble.cutOff('c');
    ensemble.submit('a', "DEL k");
    ensemble.pass(2 * BARRIER_MILLIS);
    assertEquals(1, tombstonesAt('a'));
    assertEquals("v", ensemble.valueAt('c', "k"), "this is what must not come back");
    ensemble.mend();
    ensemble.passUntil(() -> tombstonesAt('a') == 0);
    assertEquals("nil", ensemble.valueAt('c', "k"));
  }

  @Test
  void keepsATombstoneThatASuspectCopyMayHaveLost() {
    deleteSomething();
    ensemble.actor('c').restartSuspect();
    ensemble.passUntil(() -> !ensemble.replica('a').isFullyInSync());
    assertEquals(1, tombstonesAt('a'));
    ensemble.passUntil(() -> tombstonesAt('a') == 0);
    assertFalse(ensemble.replica('c').marks().suspect(), "it was made equal before");
  }

  @Test
  void aLateWriteDoesNotBringBackWhatWasDeletedAndPurged() {
    ensemble.hold("a>b");
    ensemble.submit('a', "SET k v");
    Append late = ensemble.onTheWay("a>b", Append.class).get(0);
    ensemble.release("a>b");
    ensemble.submit('a', "DEL k");
    ensemble.passUntil(() -> tombstonesAt('a') == 0 && tombstonesAt('b') == 0);
    ensemble.forge('a', 'b', late);
    assertEquals("nil", ensemble.valueAt('b', "k"));
  }

  @Test
  void removesWhatHasExpiredThoughNobodyAsks() {
    ensemble.submit('a', "SET k v PX 100");
    ensemble.submit('a', "SET stays v PX 10000000");
    ensemble.passUntil(() -> ensemble.replica('a').copy().keyCount() == 1);
    ensemble.settle();
    assertEquals(1, ensemble.replica('b').copy().keyCount());
    assertEquals("v", ensemble.submit('a', "GET stays").toString());
  }

  @Test
  void removesFewLargeValuesAtATimeButAllOfThem() {
    String large = "x".repeat(Entry.VALUE_LENGTH_MAX);
    for (int i = 0; i < 5; i++) {
      ensemble.submit('a', "SET k" + i + " " + large + " PX 100");
    }
    ensemble.passUntil(() -> ensemble.replica('a').copy().keyCount() < 5);
    assertEquals(2, ensemble.replica('a').copy().keyCount());
    ensemble.passUntil(() -> ensemble.replica('a').copy().keyCount() == 0);
  }

  @Test
  void whatItWritesByItselfHasVersionsOfItsOwn() {
    ensemble.submit('a', "SET k v PX 100");
    ensemble.submit('a', "SET l v PX 100");
    ensemble.hold("a>b");
    ensemble.passUntil(() -> !ensemble.onTheWay("a>b", Append.class).isEmpty());
    Write.Put removal = (Write.Put) ensemble.onTheWay("a>b", Append.class).get(0).write();
    assertEquals(3, removal.version().sequence());
    assertTrue(removal.entries().stream().allMatch(each -> each.entry().isTombstone()));
  }

  @Test
  void leavesExpiryUndoneWhileThereIsNoRoom() {
    ensemble.submit('a', "SET k v PX 100");
    ensemble.actor('a').log().becomeFull(true);
    ensemble.pass(3_000);
    assertEquals(1, ensemble.replica('a').copy().keyCount());
    ensemble.actor('a').log().becomeFull(false);
    ensemble.passUntil(() -> ensemble.replica('a').copy().keyCount() == 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "bc"})
  void interruptsTheChangeFeedEverySecondWhileExpiryFindsTheDiskFull(String fullNodes) {
    String renew = "segment.track " + "1".repeat(32);
    ensemble.submit('a', "HSET h kept 1");
    ensemble.submit('a', "HSETEX h PX 10 FIELDS 1 f v");
    ensemble.submit('a', renew);
    fullNodes.chars().forEach(node -> ensemble.actor((char) node).log().becomeFull(true));
    ensemble.submit('a', "SET k v");
    assertEquals("DISKFULL", ensemble.submit('a', "SET k w").toString());
    IntSupplier published =
        () -> Integer.parseInt(ensemble.submit('a', renew).toString().split(", ", -1)[1]);
    int before = published.getAsInt();
    ensemble.pass(3_500);
    int notices = published.getAsInt() - before;
    assertTrue(notices >= 2 && notices <= 4, notices + " notices");
  }
}
