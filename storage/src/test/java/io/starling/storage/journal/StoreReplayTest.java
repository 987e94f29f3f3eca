package io.starling.storage.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.journal.JournalRecord.Removed;
import io.starling.storage.journal.JournalRecord.Reset;
import io.starling.storage.journal.JournalRecord.Written;
import io.starling.storage.record.EncodedEntries;
import io.starling.storage.segment.HeapSegmentStore;
import io.starling.storage.segment.SegmentStore;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StoreReplayTest {
  private static final int KEYS = 8;

  @Test
  void aStoreIsScannedOnceHoweverManyPurgesAndFloorsThereAre() {
    List<JournalRecord> journal = new ArrayList<>();
    for (int i = 1; i <= 300; i += 3) {
      journal.add(put(key(i), Entry.tombstone(version(i), 0)));
      journal.add(new Written(0, new Write.Purge(version(i + 1), version(i))));
      journal.add(new Written(0, new Write.Floor(version(i + 2))));
    }
    SegmentStore store = new HeapSegmentStore();
    List<String> calls = new ArrayList<>();
    replay(journal, recording(store, calls));
    assertEquals(store.sliceCount(), Collections.frequency(calls, "scan"));
    assertEquals(0, Collections.frequency(calls, "put"), "what is swept takes no space");
  }

  /** Versions are in no order, since a synchronisation may put old entries and lower a floor. */
  @Test
  void theResultIsThatOfApplyingEachRecordInTurnFromAnyStateOnTheWay() {
    for (int seed = 0; seed < 2_000; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      List<JournalRecord> all = Stream.generate(() -> draw(random)).limit(30).toList();
      int stored = random.nextInt(all.size() + 1);
      int cut = random.nextInt(stored + 1);
      SegmentStore store = new HeapSegmentStore();
      model(all.subList(0, stored)).forEach(store::put);

      replay(all.subList(cut, all.size()), store);

      Map<Key, Entry> expected = model(all);
      for (int i = 0; i < KEYS; i++) {
        assertEquals(expected.get(key(i)), store.get(key(i)), "seed " + seed + ", key " + i);
      }
    }
  }

  @Test
  void aHeldEntryIsWrittenAgainAndAStoreWithoutSweepsIsNotScanned() {
    SegmentStore store = new HeapSegmentStore();
    Entry entry = Entry.of(version(1), EntryHeader.NEVER, 0, new byte[3]);
    store.put(key(0), entry);
    List<String> calls = new ArrayList<>();
    replay(List.of(put(key(0), entry)), recording(store, calls));
    assertEquals(1, Collections.frequency(calls, "put"));
    assertEquals(0, Collections.frequency(calls, "scan"));
  }

  @Test
  void aKeyThatASynchronisationForgotIsRemovedInEitherEncoding() {
    SegmentStore store = new HeapSegmentStore();
    List<JournalRecord> journal = new ArrayList<>();
    for (int i = 0; i < KEYS; i++) {
      store.put(key(i), Entry.of(version(1), EntryHeader.NEVER, 0, new byte[3]));
      journal.add(put(key(i), Entry.tombstone(Version.ZERO, EntryHeader.BATCH)));
    }
    replay(journal, store);
    assertEquals(0, store.entryCount());
  }

  @Test
  void anEntryThatDiffersInOneFieldIsNotTakenForTheOneHeld() {
    Entry held = Entry.of(version(1), 5, 0, new byte[] {1});
    for (Entry other :
        List.of(
            Entry.of(version(2), 5, 0, new byte[] {1}),
            Entry.of(new Version(2, 1), 5, 0, new byte[] {1}),
            Entry.of(version(1), 6, 0, new byte[] {1}),
            Entry.of(version(1), 5, EntryHeader.BATCH, new byte[] {1}),
            Entry.of(version(1), 5, 0, new byte[] {2}))) {
      SegmentStore store = new HeapSegmentStore();
      store.put(key(0), held);
      replay(List.of(put(key(0), other)), store);
      assertEquals(other, store.get(key(0)));
    }
  }

  @Test
  void anEncodedPutMustConsistOfTheEntriesThatItClaims() {
    byte[] whole = encoded(put(key(0), Entry.tombstone(version(1), 0)));
    for (int length = 0; length < whole.length; length++) {
      int cut = Math.max(length, Integer.BYTES);
      assertThrows(IllegalArgumentException.class, () -> new EncodedPut().of(whole, 0, cut));
    }
    whole[JournalCodec.RECORDS_HEAD_LENGTH - Integer.BYTES]++;
    assertThrows(IllegalArgumentException.class, () -> view(whole));
  }

  private static byte[] encoded(JournalRecord record) {
    Write.Put put = (Write.Put) ((Written) record).write();
    EncodedEntries entries = EncodedEntries.of(put.entries());
    byte[] bytes = new byte[JournalCodec.length(entries)];
    JournalCodec.encodeRecords(0, put.version(), entries, bytes, 0);
    return bytes;
  }

  private static EncodedPut view(byte[] bytes) {
    return new EncodedPut().of(bytes, 0, bytes.length);
  }

  /** Four of five puts come encoded, as in a journal that spans the end of an upgrade. */
  private static void replay(List<JournalRecord> journal, SegmentStore store) {
    Sweeps sweeps = new Sweeps();
    for (int position = 0; position < journal.size(); position++) {
      sweeps.visit(position, journal.get(position));
    }
    sweeps.endWithFloor(0, Version.ZERO);
    StoreReplay replay = new StoreReplay(segment -> Optional.of(store), sweeps);
    replay.sweep(0);
    for (int position = 0; position < journal.size(); position++) {
      JournalRecord record = journal.get(position);
      if (position % 5 < 4 && record instanceof Written(int segment, Write.Put put)) {
        replay.visitEncoded(position, view(encoded(record)));
      } else {
        replay.visit(position, record);
      }
    }
    replay.endOfFile();
  }

  private static Map<Key, Entry> model(List<JournalRecord> records) {
    Map<Key, Entry> held = new TreeMap<>();
    for (JournalRecord record : records) {
      switch (record) {
        case Written(int segment, Write.Put put) ->
            put.entries().forEach(each -> held.put(each.key(), each.entry()));
        case Written(int segment, Write.Floor floor) ->
            held.values().removeIf(entry -> !entry.version().isAfter(floor.version()));
        case Written(int segment, Write.Purge purge) ->
            held.values()
                .removeIf(
                    entry -> entry.isTombstone() && !entry.version().isAfter(purge.through()));
        case Removed(int segment, Key key) -> held.remove(key);
        case Reset(int segment) -> held.clear();
      }
    }
    return held;
  }

  private static JournalRecord draw(SplittableRandom random) {
    Key key = key(random.nextInt(KEYS));
    Version version = version(random.nextInt(1, 20));
    return switch (random.nextInt(24)) {
      case 0 -> new Reset(0);
      case 1 -> new Removed(0, key);
      case 2, 3 -> new Written(0, new Write.Floor(version));
      case 4, 5, 6, 7 -> new Written(0, new Write.Purge(version(20), version));
      default ->
          put(
              key,
              random.nextBoolean()
                  ? Entry.tombstone(version, 0)
                  : Entry.of(version, EntryHeader.NEVER, 0, new byte[1]));
    };
  }

  private static SegmentStore recording(SegmentStore store, List<String> calls) {
    return (SegmentStore)
        Proxy.newProxyInstance(
            SegmentStore.class.getClassLoader(),
            new Class<?>[] {SegmentStore.class},
            (proxy, method, arguments) -> {
              calls.add(method.getName());
              return method.invoke(store, arguments);
            });
  }

  private static JournalRecord put(Key key, Entry entry) {
    return new Written(0, new Write.Put(entry.version(), List.of(new KeyedEntry(key, entry))));
  }

  private static Key key(int number) {
    return Key.of("key " + number);
  }

  private static Version version(long sequence) {
    return new Version(1, sequence);
  }
}
