package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.replication.protocol.ReplicaMessage.Sync;
import io.starling.node.replication.protocol.ReplicaSettings;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Member c is away and holds a key whose tombstone the others have purged. */
class TombstonePurgeTest {
  private final Ensemble ensemble = new Ensemble("abc", "a/abc");

  TombstonePurgeTest() {
    ensemble.awaitServing('a');
    ensemble.submit('a', "MSET gone v x 1 y 2");
    ensemble.cutOff('c');
    ensemble.submit('a', "DEL gone");
    deleteManyAndAwaitPurge();
    assertEquals("v", ensemble.valueAt('c', "gone"));
  }

  @Test
  void oneRenewalSufficesForAllLaterPurges() {
    long epoch = ensemble.replica('a').configuration().epoch();
    deleteManyAndAwaitPurge();
    deleteManyAndAwaitPurge();
    assertEquals(epoch, ensemble.replica('a').configuration().epoch());
  }

  @Test
  void theMemberForgetsTheKeyWhenItReturns() {
    ensemble.mend();
    ensemble.awaitServing('a');
    assertEquals("nil", ensemble.valueAt('c', "gone"));
  }

  @Test
  void theKeyStaysDeletedInAFailoverThatNeedsTheMember() {
    ensemble.mend();
    ensemble.cutOff('a');
    assertNothingChangedAt("bc");
  }

  @Test
  void aMemberThatWasSentAWriteInThisEpochIsNotSkipped() {
    ensemble.mend();
    ensemble.awaitServing('a');
    ensemble.submit('a', "SET gone again");
    ensemble.cutOff('c');
    ensemble.submit('a', "DEL gone");
    deleteManyAndAwaitPurge();
    ensemble.mend();
    ensemble.cutOff('a');
    assertNothingChangedAt("bc");
  }

  @Test
  void purgesGoOnBesideAMemberThatAnswersButNeverCatchesUp() {
    ensemble.hold("a>c", message -> message instanceof Sync);
    ensemble.mend();
    ensemble.pass(3_000);
    deleteManyAndAwaitPurge();
    assertFalse(ensemble.replica('a').isFullyInSync());
  }

  @Test
  void theKeyStaysDeletedWhenBothOthersLosePower() {
    ensemble.actor('a').restartSuspect();
    ensemble.actor('b').restartSuspect();
    ensemble.mend();
    assertNothingChangedAt("abc");
  }

  @Test
  void theKeyStaysDeletedWhenBothOtherCopiesAreDamaged() {
    ensemble.cutOff('a');
    ensemble.actor('a').restart();
    damage('a', "x");
    damage('b', "y");
    ensemble.mend();
    assertNothingChangedAt("abc");
  }

  private void damage(char name, String key) {
    ensemble.actor(name).damage(key);
    ensemble.valueAt(name, key);
    ensemble.passUntil(() -> ensemble.replica(name).marks().base() == 0);
  }

  private void assertNothingChangedAt(String names) {
    ensemble.passUntil(() -> serving(names).findAny().isPresent());
    char primary = (char) serving(names).findAny().orElseThrow();
    assertEquals("nil", ensemble.submit(primary, "GET gone").toString());
    assertEquals(2, ensemble.replica(primary).copy().keyCount());
  }

  private IntStream serving(String names) {
    return names.chars().filter(name -> ensemble.replica((char) name).isServing());
  }

  private void deleteManyAndAwaitPurge() {
    ensemble.submit('a', "MSET " + keys(" v"));
    ensemble.submit('a', "DEL " + keys(""));
    assertTrue(tombstonesAt('a') > ReplicaSettings.DEFAULT.tombstonesMax());
    ensemble.passUntil(() -> tombstonesAt('a') + tombstonesAt('b') == 0);
  }

  private static String keys(String suffix) {
    return IntStream.range(0, 1_100)
        .mapToObj(i -> "k" + i + suffix)
        .collect(Collectors.joining(" "));
  }

  private long tombstonesAt(char name) {
    return ensemble.replica(name).copy().tombstoneCount();
  }
}
