package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.id.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a serving primary does with commands, and when it says that it is done. */
class LeaderTest {
  private static final Levels ALL = new Levels(WriteLevel.ALL, ReadLevel.PRIMARY);
  private static final Levels ONE = new Levels(WriteLevel.ONE, ReadLevel.ONE);
  private static final long LEASE_MILLIS = 600;

  private final Ensemble ensemble = new Ensemble("abc", "a/abc");

  LeaderTest() {
    ensemble.awaitServing('a');
  }

  @Test
  void answersAWriteWhenAMajorityHoldsIt() {
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    RecordedReplies told = ensemble.submit('a', "SET k v");
    assertEquals("", told.toString());
    ensemble.release("a>c");
    assertEquals("OK", told.toString());
    assertEquals("v", ensemble.valueAt('c', "k"));
    assertEquals("nil", ensemble.valueAt('b', "k"));
  }

  @Test
  void answersAReadAtOnceIfNothingIsPending() {
    ensemble.submit('a', "SET k v");
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    assertEquals("v", ensemble.submit('a', "GET k").toString());
  }

  @Test
  void holdsAReadUntilThePendingWriteOfItsKeyIsCommitted() {
    ensemble.hold("b>a");
    ensemble.hold("c>a");
    ensemble.submit('a', "SET k v");
    RecordedReplies ofIt = ensemble.submit('a', "GET k");
    RecordedReplies ofAnother = ensemble.submit('a', "GET other");
    assertEquals("", ofIt.toString());
    assertEquals("nil", ofAnother.toString());
    ensemble.release("b>a");
    assertEquals("v", ofIt.toString());
  }

  @Test
  void holdsAReplyThoughTheCommandWroteNothing() {
    ensemble.hold("b>a");
    ensemble.hold("c>a");
    ensemble.submit('a', "SET k v");
    RecordedReplies told = ensemble.submit('a', "SETNX k w");
    assertEquals("", told.toString());
    ensemble.release("c>a");
    assertEquals("0", told.toString());
  }

  @Test
  void holdsAReadOfTheWholeSegmentUntilAllIsCommitted() {
    ensemble.hold("b>a");
    ensemble.hold("c>a");
    ensemble.submit('a', "SET k v");
    RecordedReplies told = ensemble.submit('a', "segment.count");
    assertEquals("", told.toString());
    ensemble.release("c>a");
    assertEquals("1", told.toString());
  }

  @Test
  void holdsAReadOfAFlushedKeyUntilTheFlushIsCommitted() {
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    ensemble.submit('a', "SET k v");
    ensemble.submit('a', "segment.flush");
    RecordedReplies told = ensemble.submit('a', "GET k");
    ensemble.forge('b', 'a', new Appended(Ensemble.SEGMENT, epoch(), 1, true));
    ensemble.settle();
    assertEquals("", told.toString());
    ensemble.forge('b', 'a', new Appended(Ensemble.SEGMENT, epoch(), 2, true));
    assertEquals("nil", told.toString());
  }

  private long epoch() {
    return ensemble.replica('a').configuration().epoch();
  }

  @Test
  void aSuspectCopysAcknowledgementDoesNotCount() {
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    RecordedReplies told = ensemble.submit('a', "SET k v");
    ensemble.forge('b', 'a', new Appended(Ensemble.SEGMENT, epoch(), 1, false));
    assertEquals("", told.toString());
    ensemble.forge('c', 'a', new Appended(Ensemble.SEGMENT, epoch(), 1, true));
    assertEquals("OK", told.toString());
  }

  @Test
  void aStrangersAcknowledgementDoesNotCount() {
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    RecordedReplies told = ensemble.submit('a', "SET k v");
    ensemble.forge('x', 'a', new Appended(Ensemble.SEGMENT, epoch(), 1, true));
    ensemble.forge('b', 'a', new Appended(Ensemble.SEGMENT, epoch() - 1, 1, true));
    assertEquals("", told.toString());
  }

  @Test
  void sendsAWriteAgainUntilAMajorityHoldsIt() {
    ensemble.cutOff('b');
    ensemble.cutOff('c');
    RecordedReplies told = ensemble.submit('a', "SET k v");
    ensemble.mend();
    ensemble.pass(100);
    assertEquals("", told.toString());
    ensemble.pass(200);
    assertEquals("OK", told.toString());
  }

  @Test
  void withDurabilitySyncItCountsItselfOnlyWhenItsDiskHasIt() {
    ensemble.actor('a').syncFirst();
    ensemble.actor('a').holdDisk();
    ensemble.hold("a>c");
    RecordedReplies told = ensemble.submit('a', "SET k v");
    assertEquals("", told.toString());
    ensemble.actor('a').releaseDisk();
    assertEquals("OK", told.toString());
  }

  @Test
  void levelOneIsAnsweredByThePrimaryAlone() {
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    assertEquals("OK", ensemble.submit('a', "SET k v", ONE).toString());
  }

  @Test
  void levelAllWaitsForEveryMember() {
    ensemble.hold("c>a");
    RecordedReplies told = ensemble.submit('a', "SET k v", ALL);
    assertEquals("", told.toString());
    ensemble.release("c>a");
    assertEquals("OK", told.toString());
  }

  @Test
  void levelAllIsRefusedWhileAMemberIsBehind() {
    ensemble.cutOff('c');
    ensemble.submit('a', "SET k v");
    ensemble.pass(2 * LEASE_MILLIS + 100);
    assertEquals("NOREPLICAS", ensemble.submit('a', "SET k w", ALL).toString());
    assertEquals("v", ensemble.submit('a', "GET k").toString());
    ensemble.mend();
    ensemble.awaitServing('a');
    assertEquals("OK", ensemble.submit('a', "SET k w", ALL).toString());
  }

  @Test
  void levelAllIsUnknownWhenAMemberFallsSilentMeanwhile() {
    ensemble.cutOff('c');
    RecordedReplies told = ensemble.submit('a', "SET k v", ALL);
    ensemble.pass(2 * LEASE_MILLIS + 100);
    assertEquals("UNKNOWN", told.toString());
  }

  /** Nobody would wait for that member any more, and all later writes would be kept for good. */
  @Test
  void levelAllIsUnknownWhenAComparisonWithAMemberBreaksOffMeanwhile() {
    ensemble.cutOff('c');
    assertTrue(ensemble.replica('a').compareCopies((node, finding) -> {}).isPresent());
    RecordedReplies told = ensemble.submit('a', "SET k v", ALL);
    ensemble.replica('a').disconnected(Ensemble.id('c'));
    assertEquals("UNKNOWN", told.toString());
  }

  @Test
  void aBatchIsOneVersionAndOneMessage() {
    ensemble.hold("a>b");
    ensemble.submit('a', "MSET k 1 l 2 m 3");
    List<Append> sent = ensemble.onTheWay("a>b", Append.class);
    assertEquals(1, sent.size());
    Write.Put put = (Write.Put) sent.get(0).write();
    assertEquals(3, put.entries().size());
    for (Write.KeyedEntry each : put.entries()) {
      assertEquals(put.version(), each.entry().version());
      assertTrue(each.entry().header().isBatch());
    }
  }

  @Test
  void saysThatABatchReplacesTooMuchAndNotThatTheDiskIsFull() {
    byte[] large = new byte[Entry.VALUE_LENGTH_MAX];
    StringBuilder command = new StringBuilder("MSET");
    for (int i = 1; i <= 33; i++) {
      Entry entry = Entry.of(new Version(1, i), EntryHeader.NEVER, 0, large);
      List<KeyedEntry> only = List.of(new KeyedEntry(Key.of("k" + i), entry));
      long _ = ensemble.replica('a').copy().apply(new Write.Put(entry.version(), only));
      command.append(" k").append(i).append(" small");
    }
    assertEquals("ERR", ensemble.submit('a', command.toString()).toString());
    String removal = command.toString().replace("MSET", "DEL").replace(" small", "");
    assertEquals("33", ensemble.submit('a', removal).toString());
  }

  @Test
  void levelOneWaitsForTheOwnDiskIfThatIsSyncedFirst() {
    ensemble.actor('a').syncFirst();
    ensemble.actor('a').holdDisk();
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    RecordedReplies told = ensemble.submit('a', "SET k v", ONE);
    assertEquals("", told.toString());
    ensemble.actor('a').releaseDisk();
    assertEquals("OK", told.toString());
  }

  @Test
  void commandsBehindTheWriteInFlightAreSentAsOneWrite() {
    ensemble.hold("a>b");
    ensemble.hold("c>a");
    List<RecordedReplies> counts = new ArrayList<>();
    for (int client = 0; client < 3; client++) {
      counts.add(ensemble.submit('a', "INCR n"));
      counts.add(ensemble.submit('a', "SET other" + client + " v"));
    }
    List<Append> sent = ensemble.onTheWay("a>b", Append.class);
    assertEquals(List.of(1L), sequences(sent));
    assertEquals("", counts.getFirst().toString());
    ensemble.release("c>a");
    assertEquals(List.of("1", "OK", "2", "OK", "3", "OK"), texts(counts));
    assertEquals("3", ensemble.valueAt('c', "n"));
    assertEquals(List.of(1L, 2L), sequences(ensemble.onTheWay("a>b", Append.class)));
  }

  private static List<Long> sequences(List<Append> sent) {
    return sent.stream().map(append -> append.write().version().sequence()).toList();
  }

  private static List<String> texts(List<RecordedReplies> told) {
    return told.stream().map(RecordedReplies::toString).toList();
  }

  @Test
  void whatAnotherWriteRestsOnIsSentBeforeIt() {
    ensemble.submit('a', "SET k v");
    ensemble.submit('a', "SET l v");
    ensemble.hold("a>b");
    ensemble.take('a', "DEL k");
    RecordedReplies one = ensemble.take('a', "DEL k l");
    ensemble.take('a', "SET k again");
    ensemble.settle();
    assertEquals("1", one.toString());
    assertEquals(List.of(3L, 4L), sequences(ensemble.onTheWay("a>b", Append.class)));
  }

  @Test
  void aBatchAndAFlushAreReplacedByNothing() {
    ensemble.hold("a>b");
    ensemble.take('a', "MSET k 1 l 2");
    ensemble.take('a', "SET k 2");
    ensemble.take('a', "segment.flush");
    ensemble.take('a', "SET k 3");
    ensemble.settle();
    assertEquals(List.of(1L, 2L, 3L, 4L), sequences(ensemble.onTheWay("a>b", Append.class)));
    assertEquals("3", ensemble.valueAt('c', "k"));
    assertEquals("nil", ensemble.valueAt('c', "l"));
  }

  @Test
  void anExpiredKeyBecomesATombstoneWhenItIsTouched() {
    ensemble.submit('a', "SET k v PX 100");
    ensemble.pass(100);
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    RecordedReplies told = ensemble.submit('a', "GET k");
    assertEquals("", told.toString(), "nobody else knows yet that it is gone");
    Write.Put removal = (Write.Put) ensemble.onTheWay("a>b", Append.class).get(0).write();
    Entry tombstone = removal.entries().get(0).entry();
    assertTrue(tombstone.isTombstone());
    ensemble.release("a>c");
    assertEquals("nil", told.toString());
  }

  @Test
  void anExpiredKeyIsOnlyHiddenByAMember() {
    ensemble.submit('a', "SET k v PX 100");
    ensemble.cutOff('b');
    ensemble.pass(100);
    assertEquals("nil", ensemble.valueAt('b', "k"));
    assertEquals(0, ensemble.replica('b').copy().tombstoneCount());
  }

  @Test
  void withoutAMajorityOfLeasesItEvaluatesNothing() {
    ensemble.cutOff('a');
    ensemble.pass(LEASE_MILLIS - 100);
    assertTrue(ensemble.replica('a').isServing());
    ensemble.pass(100);
    assertEquals("not served: NO_LEASE", ensemble.submit('a', "SET k v").toString());
    assertEquals("not served: NO_LEASE", ensemble.submit('a', "GET k").toString());
  }

  @Test
  void withoutALeaseItStillShowsItsCopyToWhoTakesAnyCopy() {
    ensemble.submit('a', "SET k v");
    ensemble.cutOff('a');
    ensemble.pass(LEASE_MILLIS);
    assertEquals("v", ensemble.submit('a', "GET k", ONE).toString());
    assertEquals("not served: NO_LEASE", ensemble.submit('a', "SET k w", ONE).toString());
  }

  @Test
  void stopsAskingForLeasesWhenAWriteIsPendingForTwoOfThem() {
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    ensemble.submit('a', "SET k v");
    ensemble.pass(2 * LEASE_MILLIS - 100);
    assertFalse(ensemble.replica('a').grantorsToAsk().isEmpty());
    ensemble.pass(200);
    assertTrue(ensemble.replica('a').grantorsToAsk().isEmpty());
  }

  @Test
  void whatWaitsWhenTheEpochEndsIsUnknownIfItWroteAndRefusedIfItRead() {
    ensemble.hold("b>a");
    ensemble.hold("c>a");
    RecordedReplies write = ensemble.submit('a', "SET k v");
    RecordedReplies read = ensemble.submit('a', "GET k");
    ensemble.actor('a').step();
    ensemble.replica('a').learn(Ensemble.configuration(epoch() + 1, "b/abc"));
    assertEquals("UNKNOWN", write.toString());
    assertEquals("TRYAGAIN", read.toString());
  }

  @Test
  void refusesAWriteWithoutRoomAndGoesOnReading() {
    ensemble.submit('a', "SET k v");
    ensemble.actor('a').log().becomeFull(true);
    assertEquals("DISKFULL", ensemble.submit('a', "SET k w").toString());
    assertEquals("v", ensemble.submit('a', "GET k").toString());
    ensemble.actor('a').log().becomeFull(false);
    assertEquals("OK", ensemble.submit('a', "SET k w").toString());
  }

  @Test
  void refusesWritesWhenAMajorityHasNoRoom() {
    ensemble.actor('b').log().becomeFull(true);
    ensemble.actor('c').log().becomeFull(true);
    RecordedReplies pending = ensemble.submit('a', "SET k v");
    assertEquals("", pending.toString());
    assertEquals("DISKFULL", ensemble.submit('a', "SET k w").toString());
    ensemble.actor('c').log().becomeFull(false);
    ensemble.pass(300);
    assertEquals("OK", pending.toString());
    assertEquals("OK", ensemble.submit('a', "SET k w").toString());
  }

  @Test
  void goesOnReadingWhileAWriteFindsNoMajorityWithRoom() {
    ensemble.submit('a', "SET k v");
    ensemble.actor('b').log().becomeFull(true);
    ensemble.actor('c').log().becomeFull(true);
    RecordedReplies write = ensemble.submit('a', "SET l w");
    RecordedReplies read = ensemble.submit('a', "GET l");
    ensemble.pass(20 * LEASE_MILLIS);
    assertEquals("UNKNOWN", write.toString());
    assertEquals("TRYAGAIN", read.toString());
    assertEquals("v", ensemble.submit('a', "GET k").toString());
    ensemble.actor('c').log().becomeFull(false);
    ensemble.pass(300);
    assertEquals("w", ensemble.submit('a', "GET l").toString());
  }

  @Test
  void belowLevelThreeAMemberWithoutMemoryTakesRemovalsOnly() {
    Ensemble old = Ensemble.atLevel(FeatureLevel.DATA_TYPES, "abc");
    old.awaitServing('a');
    old.submit('a', "MSET k 1 l 2");
    old.pass(10);
    old.actor('b').limitMemory(1);
    old.actor('c').limitMemory(1);
    assertEquals("", old.submit('a', "SET m 3").toString());
    assertEquals("OOM", old.submit('a', "SET m 4").toString());
    assertEquals("1", old.submit('a', "DEL k").toString());
    assertEquals("OOM", old.submit('a', "SET m 5").toString());
    assertEquals("2", old.submit('a', "GET l").toString());
  }

  @Test
  void levelAllIsRefusedWhileOneMemberHasNoRoom() {
    ensemble.actor('b').log().becomeFull(true);
    assertEquals("OK", ensemble.submit('a', "SET k v").toString());
    assertEquals("DISKFULL", ensemble.submit('a', "SET k w", ALL).toString());
    assertEquals("OK", ensemble.submit('a', "SET k w").toString());
  }

  @Test
  void withoutRoomForItsRemovalAnExpiredKeyIsOnlyHidden() {
    ensemble.submit('a', "SET k v PX 100");
    ensemble.pass(100);
    ensemble.actor('a').log().becomeFull(true);
    assertEquals("nil", ensemble.submit('a', "GET k").toString());
    assertEquals("0", ensemble.submit('a', "EXISTS k").toString());
    assertEquals("DISKFULL", ensemble.submit('a', "SETNX k w").toString());
    ensemble.actor('a').log().becomeFull(false);
    assertEquals("nil", ensemble.submit('a', "GET k").toString());
    assertEquals(1, ensemble.replica('b').copy().tombstoneCount());
  }

  @Test
  void withoutRoomElsewhereAnExpiredKeyIsOnlyHidden() {
    ensemble.submit('a', "SET k v PX 100");
    ensemble.actor('b').log().becomeFull(true);
    ensemble.actor('c').log().becomeFull(true);
    RecordedReplies pending = ensemble.submit('a', "SET l w");
    ensemble.pass(100);
    assertEquals("nil", ensemble.submit('a', "GET k").toString());
    ensemble.actor('b').log().becomeFull(false);
    ensemble.pass(300);
    assertEquals("OK", pending.toString());
    assertEquals("nil", ensemble.submit('a', "GET k").toString());
    assertEquals(1, ensemble.replica('b').copy().tombstoneCount());
  }

  @Test
  void aReadWhoseRemovalOfWhatExpiredIsNotCommittedWasNotApplied() {
    ensemble.submit('a', "SET k v PX 100");
    ensemble.pass(100);
    ensemble.hold("b>a");
    ensemble.hold("c>a");
    RecordedReplies read = ensemble.submit('a', "GET k");
    ensemble.actor('a').step();
    ensemble.replica('a').learn(Ensemble.configuration(epoch() + 1, "b/abc"));
    assertEquals("TRYAGAIN", read.toString());
  }

  @Test
  void refusesMoreWritesThanMayWait() {
    ReplicaSettings few = TestGroup.bounded(2, ReplicaSettings.DEFAULT.syncsMax());
    Ensemble narrow = new Ensemble("abc", "a/abc", few);
    narrow.awaitServing('a');
    narrow.hold("b>a");
    narrow.hold("c>a");
    assertEquals("", narrow.submit('a', "SET k 1").toString());
    assertEquals("", narrow.submit('a', "SET k 2").toString());
    assertEquals("BUSY", narrow.submit('a', "SET k 3").toString());
    assertEquals("nil", narrow.submit('a', "GET other").toString());
    narrow.release("b>a");
    narrow.release("c>a");
    assertEquals("OK", narrow.submit('a', "SET k 3").toString());
  }
}
