package io.starling.storage.journal;

import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.journal.JournalRecord.Removed;
import io.starling.storage.journal.JournalRecord.Reset;
import io.starling.storage.journal.JournalRecord.Written;
import io.starling.storage.segment.SegmentStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Does to the stores again what the journal says was done to them. Only what was applied is
 * recorded, so nothing is compared: after the last record each key is as it was left, whatever was
 * in the store.
 *
 * <p>Floors and purges are applied ahead of their turn, so no record costs a scan: {@link #sweep}
 * applies them to what a store holds, and {@link #visit} to what the journal adds.
 */
public final class StoreReplay implements FileJournal.Visitor {
  private final IntFunction<Optional<SegmentStore>> stores;
  private final Sweeps sweeps;

  /**
   * @param stores finds the store of a segment; records of a segment without one are passed over
   * @param sweeps has seen all the records that this will see
   */
  public StoreReplay(IntFunction<Optional<SegmentStore>> stores, Sweeps sweeps) {
    this.stores = stores;
    this.sweeps = sweeps;
  }

  /** Scans the store of a segment. Call once for each, before the first record. */
  public void sweep(int segment) {
    stores
        .apply(segment)
        .ifPresent(
            store ->
                removeWhere(
                    store, header -> sweeps.removeAfter(Sweeps.BEFORE_ALL, segment, header)));
  }

  @Override
  public void visit(long position, JournalRecord record) {
    stores.apply(record.segment()).ifPresent(store -> apply(position, record, store));
  }

  private void apply(long position, JournalRecord record, SegmentStore store) {
    switch (record) {
      case Written(int segment, Write.Put put) -> put(position, segment, put, store);
      case Written(int segment, Write.Floor floor) -> {}
      case Written(int segment, Write.Purge purge) -> {}
      case Removed(int segment, Key key) -> store.remove(key);
      case Reset(int segment) -> store.clear();
    }
  }

  private void put(long position, int segment, Write.Put put, SegmentStore store) {
    for (KeyedEntry keyed : put.entries()) {
      if (sweeps.removeAfter(position, segment, keyed.entry().header())) {
        store.remove(keyed.key());
      } else {
        store.put(keyed.key(), keyed.entry());
      }
    }
  }

  private static void removeWhere(SegmentStore store, Predicate<EntryHeader> gone) {
    for (int slice = 0; slice < store.sliceCount(); slice++) {
      List<Key> keys = new ArrayList<>();
      store.scan(
          slice,
          (key, header, value) -> {
            if (gone.test(header)) {
              keys.add(key);
            }
            return true;
          });
      keys.forEach(store::remove);
    }
  }
}
