package io.starling.antientropy.copy;

import static io.starling.antientropy.copy.Samples.at;
import static io.starling.antientropy.copy.Samples.batch;
import static io.starling.antientropy.copy.Samples.key;
import static io.starling.antientropy.copy.Samples.put;
import static io.starling.antientropy.copy.Samples.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.segment.StoreFullException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SegmentCopyTest {
  private final FakeStore store = new FakeStore();
  private final FakeLog log = new FakeLog();
  private final SegmentCopy copy = SegmentCopy.open(7, store, log, Version.ZERO);

  @Test
  void keepsTheNewerEntryWhicheverComesFirst() {
    copy.apply(put(key(1), value(at(2, 1), "new")));
    copy.apply(put(key(1), value(at(1, 9), "old")));
    assertEquals(value(at(2, 1), "new"), copy.get(key(1)));
    assertEquals(1, log.size());
  }

  @Test
  void namesTheLastPositionForAWriteThatWasHeldAlready() {
    assertEquals(0, copy.lastPosition());
    copy.apply(put(key(1), value(at(1, 1), "a")));
    long position = copy.apply(put(key(2), value(at(1, 2), "b")));
    assertEquals(2, position);
    assertEquals(position, copy.apply(put(key(1), value(at(1, 1), "a"))));
  }

  @Test
  void takesBackOnlyTheEntryThatWasLost() {
    KeyedEntry held = new KeyedEntry(key(1), value(at(1, 2), "held"));
    copy.apply(put(key(1), held.entry()));
    store.remove(key(1));
    assertFalse(copy.restore(List.of(new KeyedEntry(key(1), value(at(1, 1), "older")))));
    assertNull(copy.get(key(1)));
    assertTrue(copy.restore(List.of(held)));
    assertEquals(held.entry(), copy.get(key(1)));
    assertEquals(1, copy.keyCount());
  }

  @Test
  void aRepairRemovesOnlyTheTombstonesThatAPurgeMissed() {
    assertRepairCompletes(
        new Write.Purge(at(1, 4), at(1, 2)),
        List.of(
            Entry.tombstone(at(1, 2), 0), value(at(1, 1), "kept"), Entry.tombstone(at(1, 3), 0)));
  }

  @Test
  void aRepairRemovesOnlyTheEntriesThatAFlushMissed() {
    assertRepairCompletes(
        new Write.Floor(at(1, 2)), List.of(value(at(1, 1), "flushed"), value(at(1, 3), "kept")));
  }

  @Test
  void aRepairKeepsATombstoneThatASynchronisationBroughtBack() {
    List<KeyedEntry> tombstone = List.of(new KeyedEntry(key(1), Entry.tombstone(at(1, 1), 0)));
    copy.apply(new Write.Purge(at(1, 2), at(1, 1)));
    copy.replace(tombstone);
    store.remove(key(1));
    assertTrue(copy.restore(tombstone));
    assertEquals(tombstone.getFirst().entry(), copy.get(key(1)));
  }

  /** All entries are unreadable during the removal, which covers only the first. */
  private void assertRepairCompletes(Write removal, List<Entry> entries) {
    SegmentCopy intact = SegmentCopy.open(7, new FakeStore(), new FakeLog(), Version.ZERO);
    List<KeyedEntry> lost = new ArrayList<>();
    for (Entry entry : entries) {
      Key key = key(lost.size());
      lost.add(new KeyedEntry(key, entry));
      intact.apply(put(key, entry));
      copy.apply(put(key, entry));
      store.remove(key);
    }
    for (SegmentCopy each : List.of(intact, copy)) {
      each.apply(removal);
      each.finishPurge();
    }

    int records = log.size();
    assertTrue(copy.restore(lost));
    assertEquals(records + lost.size(), log.size(), "a full journal must not split a repair");
    assertNull(copy.get(key(0)));
    assertEquals(intact.root(), copy.root());
    SegmentCopy restarted = log.recover(0, new FakeStore(), Version.ZERO);
    assertEquals(intact.root(), restarted.root());
  }

  /** Or the copy would pass for sound, and the other one would read as if it had never been. */
  @Test
  void takesNothingBackWhereMoreIsMissing() {
    KeyedEntry held = new KeyedEntry(key(1), value(at(1, 1), "held"));
    copy.apply(put(key(1), held.entry()));
    copy.apply(put(key(2), value(at(1, 2), "lost as well")));
    store.remove(key(1));
    store.remove(key(2));
    assertFalse(copy.restore(List.of(held)));
  }

  @Test
  void journalsABatchAsOneRecordWithoutWhatIsNotNews() {
    copy.apply(put(key(2), value(at(1, 5), "newer")));
    copy.apply(batch(at(1, 4), "b", key(1), key(2), key(3)));
    Write.Put recorded = (Write.Put) log.writes().get(1);
    assertEquals(
        List.of(key(1), key(3)), recorded.entries().stream().map(each -> each.key()).toList());
    assertEquals(2, log.size());
  }

  @Test
  void aFlushEmptiesWhatIsAtOrBelowItAndRefusesItLater() {
    copy.apply(put(key(1), value(at(1, 1), "a")));
    copy.apply(put(key(2), value(at(1, 3), "b")));
    copy.apply(new Write.Floor(at(1, 2)));
    copy.apply(put(key(3), value(at(1, 2), "late")));
    assertNull(copy.get(key(1)));
    assertNull(copy.get(key(3)));
    assertEquals(value(at(1, 3), "b"), copy.get(key(2)));
    assertEquals(at(1, 2), copy.floor());
  }

  @Test
  void aPurgeDropsTombstonesUpToItsBoundAndNothingElse() {
    copy.apply(put(key(1), Entry.tombstone(at(1, 1), 0)));
    copy.apply(put(key(2), Entry.tombstone(at(1, 3), 0)));
    copy.apply(put(key(3), value(at(1, 2), "stays")));
    copy.apply(new Write.Purge(at(1, 4), at(1, 2)));
    copy.finishPurge();
    assertNull(copy.get(key(1)));
    assertEquals(1, copy.tombstoneCount());
    assertEquals(1, copy.keyCount());
    assertEquals(at(1, 4), copy.lastPurge());
    assertEquals(at(1, 4), copy.highestVersion());
  }

  @Test
  void aWriteThatComesAgainAfterThePurgeOfItsTombstoneStaysAway() {
    Write written = put(key(1), value(at(1, 1), "deleted long ago"));
    copy.apply(written);
    copy.apply(put(key(1), Entry.tombstone(at(1, 2), 0)));
    copy.apply(new Write.Purge(at(1, 3), at(1, 2)));
    copy.apply(written);
    copy.finishPurge();
    copy.apply(written);
    assertNull(copy.get(key(1)));
  }

  @Test
  void countsKeysTombstonesAndDeadlines() {
    copy.apply(put(key(1), Entry.of(at(1, 1), 1000, 0, new byte[3])));
    copy.apply(put(key(2), value(at(1, 2), "b")));
    copy.apply(put(key(3), Entry.tombstone(at(1, 3), 0)));
    assertEquals(2, copy.keyCount());
    assertEquals(1, copy.tombstoneCount());
    assertEquals(1, copy.expiringCount());
    copy.apply(put(key(1), Entry.tombstone(at(1, 4), 0)));
    assertEquals(1, copy.keyCount());
    assertEquals(0, copy.expiringCount());
  }

  @Test
  void aWriteThatTheStoreRefusesIsTakenBackInTheJournal() {
    copy.apply(put(key(1), value(at(1, 1), "a")));
    long root = copy.root();
    store.fullAfter(0);
    Write larger = put(key(1), value(at(1, 2), "longer"));
    assertThrows(StoreFullException.class, () -> copy.apply(larger));
    Write another = put(key(2), value(at(1, 3), "b"));
    assertThrows(StoreFullException.class, () -> copy.apply(another));
    assertEquals(root, copy.root());
    assertEquals(root, replayed());
  }

  @Test
  void aBatchThatTheStoreRefusesHalfWayIsUndoneAndTakenBack() {
    copy.apply(put(key(1), value(at(1, 1), "a")));
    long root = copy.root();
    store.fullAfter(2);
    Write.Put batch = batch(at(1, 2), "longer", key(1), key(2), key(3));
    assertThrows(StoreFullException.class, () -> copy.apply(batch));
    assertEquals(root, copy.root());
    assertEquals(value(at(1, 1), "a"), copy.get(key(1)));
    assertEquals(1, store.entryCount());
    assertEquals(root, replayed());
  }

  @Test
  void removesAsManyLargeValuesAtOnceAsThereAre() {
    Key[] keys = holdMoreThanCanBeKept();
    List<KeyedEntry> tombstones = new ArrayList<>();
    for (Key key : keys) {
      tombstones.add(new KeyedEntry(key, Entry.tombstone(at(2, 1), EntryHeader.BATCH)));
    }
    int records = log.size();
    copy.apply(new Write.Put(at(2, 1), tombstones));
    assertEquals(0, copy.keyCount());
    assertEquals(records + 1, log.size(), "no value was written again");
  }

  @Test
  void refusesToSetMoreAnewThanCanBeUndoneBeforeAnythingHappens() {
    Key[] keys = holdMoreThanCanBeKept();
    int records = log.size();
    long root = copy.root();
    Write.Put batch = batch(at(2, 1), "small", keys);
    assertThrows(BatchTooLargeException.class, () -> copy.apply(batch));
    assertEquals(root, copy.root());
    assertEquals(records, log.size());
  }

  private Key[] holdMoreThanCanBeKept() {
    byte[] large = new byte[Entry.VALUE_LENGTH_MAX];
    Key[] keys = new Key[(int) (TrackedStore.UNDO_BYTES_MAX / large.length) + 1];
    for (int i = 0; i < keys.length; i++) {
      keys[i] = key(i);
      copy.apply(put(keys[i], Entry.of(at(1, i + 1), EntryHeader.NEVER, 0, large)));
    }
    return keys;
  }

  @Test
  void aMixedBatchThatTheStoreRefusesHasRemovedNothing() {
    copy.apply(put(key(1), value(at(1, 1), "a")));
    long root = copy.root();
    store.fullAfter(0);
    List<KeyedEntry> mixed =
        List.of(
            new KeyedEntry(key(1), Entry.tombstone(at(1, 2), EntryHeader.BATCH)),
            new KeyedEntry(key(2), value(at(1, 2), "b")));
    assertThrows(StoreFullException.class, () -> copy.apply(new Write.Put(at(1, 2), mixed)));
    assertEquals(root, copy.root());
    assertEquals(root, replayed());
  }

  @Test
  void nothingHappensIfTheJournalIsFull() {
    log.fullAfter(0);
    long root = copy.root();
    Write write = put(key(1), value(at(1, 1), "a"));
    assertThrows(StoreFullException.class, () -> copy.apply(write));
    assertThrows(StoreFullException.class, () -> copy.apply(new Write.Floor(at(1, 2))));
    assertEquals(root, copy.root());
    assertEquals(Version.ZERO, copy.floor());
  }

  @Test
  void saysThatTheOutcomeIsUnknownIfARefusedWriteCannotBeTakenBack() {
    store.fullAfter(0);
    log.fullAfter(1);
    long root = copy.root();
    Write write = put(key(1), value(at(1, 1), "a"));
    assertThrows(OutcomeUnknownException.class, () -> copy.apply(write));
    assertEquals(root, copy.root());
  }

  @Test
  void aFloorCanBeLoweredByASynchronisationAndTheJournalRemembersIt() {
    copy.apply(new Write.Floor(at(1, 9)));
    copy.replaceFloor(at(1, 2));
    copy.apply(put(key(1), value(at(1, 3), "a")));
    assertEquals(at(1, 2), copy.floor());
    assertEquals(copy.root(), replayed());
  }

  private long replayed() {
    return log.recover(0, new FakeStore(), Version.ZERO).root();
  }

  @Test
  void aLoadPassesTheJournalByUntilItEnds() {
    FakeStore empty = new FakeStore();
    SegmentCopy loading = SegmentCopy.beginLoad(7, empty, log);
    loading.apply(put(key(1), value(at(1, 1), "a")));
    loading.replaceFloor(at(1, 2));
    loading.apply(batch(at(1, 3), "b", key(1), key(2)));
    loading.forget(key(1));
    assertEquals(0, log.size());
    assertTrue(loading.isLoading());
    loading.endLoad();
    assertEquals(List.of(new Write.Floor(at(1, 2))), log.writes());
    Write later = put(key(3), value(at(1, 4), "c"));
    loading.apply(later);
    assertEquals(later, log.writes().get(1));
    assertEquals(2, loading.keyCount());
  }

  @Test
  void aLoadIsStoredAfterItsEnd() {
    SegmentCopy loading = SegmentCopy.beginLoad(7, new FakeStore(), log);
    assertThrows(IllegalStateException.class, loading::stored);
    loading.endLoad();
    assertTrue(loading.needsStoring());
    loading.stored();
    assertFalse(loading.needsStoring());
  }

  @Test
  void aLoadThatFindsNoRoomForItsFloorGoesOn() {
    SegmentCopy loading = SegmentCopy.beginLoad(7, new FakeStore(), log);
    loading.replaceFloor(at(1, 2));
    log.fullAfter(0);
    assertThrows(StoreFullException.class, loading::endLoad);
    assertTrue(loading.isLoading());
  }

  @Test
  void aLoadBeginsWithNothing() {
    copy.apply(put(key(1), value(at(1, 1), "a")));
    assertThrows(IllegalStateException.class, () -> SegmentCopy.beginLoad(7, store, log));
  }

  @Test
  void findsTheLeafOfAnExpiredKeyUntilAScanShowsThatItsDeadlineHasMoved() {
    copy.apply(put(key(1), Entry.of(at(1, 1), 1000, 0, new byte[3])));
    assertEquals(-1, copy.nextExpiredRank(0, 999));
    int rank = copy.nextExpiredRank(0, 1000);
    copy.apply(put(key(1), Entry.of(at(1, 2), 2000, 0, new byte[3])));
    copy.scanForExpiry(rank, (leaf, key, header, value) -> {});
    assertEquals(-1, copy.nextExpiredRank(0, 1999));
    assertEquals(rank, copy.nextExpiredRank(rank + 1, 2000));
  }

  @Test
  void holdsOnlySmallValuesAgainWhenTheLargeOneIsReplaced() {
    copy.apply(put(key(1), value(at(1, 1), "x".repeat(16 << 10))));
    assertTrue(copy.holdsOnlySmallValues());
    copy.apply(put(key(1), value(at(1, 2), "x".repeat((16 << 10) + 1))));
    assertFalse(copy.holdsOnlySmallValues());
    copy.apply(put(key(1), value(at(1, 3), "x")));
    assertTrue(copy.holdsOnlySmallValues());
  }
}
