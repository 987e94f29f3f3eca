package io.starling.antientropy.copy;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.record.EncodedEntries;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.Lookup;
import io.starling.storage.record.WriteScratch;
import io.starling.storage.segment.EntrySize;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreFullException;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Journals entries as one record and puts them into the store, all or none. */
final class EntryWriter {
  private final TrackedStore entries;
  private final SegmentStore store;
  private final SegmentJournal journal;

  EntryWriter(TrackedStore entries, SegmentJournal journal) {
    this.entries = entries;
    this.store = entries.store();
    this.journal = journal;
  }

  /**
   * See {@link SegmentCopy#restore}. Scans skip damaged entries, so a flush or purge may have
   * missed some of these. They are removed once they can be read.
   */
  boolean restore(List<KeyedEntry> lost, Predicate<EntryHeader> obsolete) {
    if (!entries.completes(lost)) {
      return false;
    }
    for (KeyedEntry each : lost) {
      EntryHeader header = each.entry().header();
      if (obsolete.test(header)) {
        // First, so that a full journal leaves the entry damaged and the repair is retried.
        journal.appendRemoval(each.key());
        entries.put(Lookup.of(each.key(), header), EntryRecord.of(each.key(), each.entry()));
        entries.remove(each.key());
      } else {
        putOne(each, header);
      }
    }
    return true;
  }

  /** Writes one entry, whose key holds {@code held}. */
  void putOne(KeyedEntry only, @Nullable EntryHeader held) {
    EncodedEntries encoded = EncodedEntries.of(List.of(only));
    Lookup lookup = Lookup.of(only.key(), held);
    EntryRecord record = new EntryRecord().read(encoded.bytes(), 0, only.key().placementHash());
    putOne(new Write.Put(only.entry().version(), encoded), lookup, record, growth(record, lookup));
  }

  private void putOne(Write.Put put, Lookup held, EntryRecord record, long growth) {
    boolean _ = store.admit(growth, record.valueLength);
    journal.append(put);
    try {
      entries.put(held, record);
    } catch (StoreFullException full) {
      journal.takeBack(put.entries(), store, full);
      throw full;
    }
  }

  /** Writes those entries that pass a test against what their keys hold. Keys must be distinct. */
  void putAll(Write.Put offered, BiPredicate<EntryRecord, Lookup> wanted) {
    if (!(offered.entries() instanceof EncodedEntries encoded)) {
      putAll(new Write.Put(offered.version(), EncodedEntries.of(offered.entries())), wanted);
      return;
    }
    WriteScratch scratch = store.scratch();
    try {
      putWanted(offered, encoded, wanted, scratch);
    } finally {
      scratch.release(encoded.size());
    }
  }

  private void putWanted(
      Write.Put put,
      EncodedEntries encoded,
      BiPredicate<EntryRecord, Lookup> wanted,
      WriteScratch scratch) {
    EntryRecord record = scratch.record();
    int count = encoded.size();
    Lookup held = null;
    BitSet unwanted = null;
    long growth = 0;
    int longest = 0;
    for (int i = 0, at = 0; i < count; i++, at = record.end) {
      held = scratch.lookup(i).of(record.read(encoded.bytes(), at));
      store.find(held, /* withValue= */ false);
      if (!wanted.test(record, held)) {
        unwanted = unwanted == null ? new BitSet() : unwanted;
        unwanted.set(i);
      }
      growth += growth(record, held);
      longest = Math.max(longest, record.valueLength);
    }
    if (unwanted != null) {
      putExcept(encoded, unwanted);
    } else if (held != null && count == 1) {
      putOne(put, held, record, growth);
    } else if (store.admit(EncodedEntries.setsValue(put) ? growth : 0, longest)) {
      putAdmitted(put, encoded, scratch);
    } else {
      putOrUndo(put);
    }
  }

  private void putAdmitted(Write.Put put, EncodedEntries encoded, WriteScratch scratch) {
    journal.append(put);
    EntryRecord record = scratch.record();
    byte[] bytes = encoded.bytes();
    for (int i = 0, at = 0; at < bytes.length; i++, at = record.end) {
      Lookup held = scratch.lookup(i);
      entries.put(held, record.read(bytes, at, held.keyHash));
    }
  }

  private void putExcept(List<KeyedEntry> offered, BitSet unwanted) {
    if (unwanted.cardinality() < offered.size()) {
      putWhateverIsHeld(
          IntStream.range(0, offered.size())
              .filter(i -> !unwanted.get(i))
              .mapToObj(offered::get)
              .toList());
    }
  }

  private void putWhateverIsHeld(List<KeyedEntry> all) {
    if (!all.isEmpty()) {
      putAll(new Write.Put(all.getFirst().entry().version(), all), (entry, held) -> true);
    }
  }

  private void putOrUndo(Write.Put put) {
    List<TrackedStore.Step> steps = entries.steps(put.entries());
    journal.append(put);
    try {
      entries.putAll(steps);
    } catch (StoreFullException refusal) {
      journal.takeBack(put.entries(), store, refusal);
      throw refusal;
    }
  }

  /**
   * Puts some entries and forgets others. In the record, a forgotten key is a tombstone of version
   * zero, which is at or below every floor and so does not outlast a replay.
   */
  void replace(List<KeyedEntry> together, List<Key> forgotten) {
    Map<Key, KeyedEntry> byKey = new LinkedHashMap<>();
    together.forEach(each -> byKey.put(each.key(), each));
    forgotten.forEach(key ->
        byKey.putIfAbsent(
            key, new KeyedEntry(key, Entry.tombstone(Version.ZERO, EntryHeader.BATCH))));
    List<KeyedEntry> all = List.copyOf(byKey.values());
    putWhateverIsHeld(all);
    removeForgotten(all);
  }

  private void removeForgotten(List<KeyedEntry> written) {
    for (KeyedEntry each : written) {
      if (each.entry().version().equals(Version.ZERO)) {
        entries.remove(each.key());
      }
    }
  }

  private static long growth(EntryRecord now, Lookup held) {
    return held.present ? (long) now.valueLength - held.valueLength : EntrySize.of(now);
  }
}
