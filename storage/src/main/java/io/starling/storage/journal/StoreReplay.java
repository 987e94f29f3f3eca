package io.starling.storage.journal;

import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.journal.JournalRecord.Removed;
import io.starling.storage.journal.JournalRecord.Reset;
import io.starling.storage.journal.JournalRecord.Written;
import io.starling.storage.mapfile.Prefetch;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.Lookup;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.SegmentStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Does to the stores again what the journal says was done to them. Only what was applied is
 * recorded, so no versions are ordered: after the last record each key is as it was left, whatever
 * was in the store.
 *
 * <p>Floors and purges are applied ahead of their turn, so no record costs a scan: {@link #sweep}
 * applies them to what a store holds, and {@link #visit} to what the journal adds. An entry of
 * version zero stands for a key that was forgotten.
 *
 * <p>Encoded entries are read where they lie, and put in groups whose memory is fetched together.
 * The stores must copy them, as maps do.
 */
public final class StoreReplay implements RecordedChanges.Visitor {
  private static final int GROUP_ENTRIES = 32;

  private final IntFunction<Optional<SegmentStore>> stores;
  private final Sweeps sweeps;

  /** By segment; null until its first encoded put. */
  private final List<@Nullable Target> targets = new ArrayList<>();

  private final Pending[] group =
      Stream.generate(Pending::new).limit(GROUP_ENTRIES).toArray(Pending[]::new);
  private final Prefetch prefetch = new Prefetch(GROUP_ENTRIES);
  private final Lookup held = new Lookup();
  private int groupSize;

  private record Target(int segment, SegmentStore store, boolean isSwept) {}

  private static final class Pending {
    final EntryRecord entry = new EntryRecord();
    @Nullable Target target;
    long position;
  }

  /**
   * @param stores finds the store of a segment; records of a segment without one are passed over
   * @param sweeps has seen all the records that this will see
   */
  public StoreReplay(IntFunction<Optional<SegmentStore>> stores, Sweeps sweeps) {
    this.stores = stores;
    this.sweeps = sweeps;
  }

  /** Scans the store of a segment if it has sweeps. Call once for each, before the first record. */
  public void sweep(int segment) {
    Optional<SegmentStore> store = stores.apply(segment);
    if (store.isPresent() && sweeps.affect(segment)) {
      removeSwept(segment, store.get());
    }
  }

  @Override
  public void visit(long position, JournalRecord record) {
    putGroup();
    stores.apply(record.segment()).ifPresent(store -> apply(position, record, store));
  }

  @Override
  public void visitEncoded(long position, EncodedPut put) {
    Target target = targetOf(put.segment());
    if (target == null) {
      return;
    }
    for (int at = put.firstEntry(); at < put.end(); ) {
      Pending pending = group[groupSize++];
      pending.target = target;
      pending.position = position;
      at = pending.entry.read(put.bytes(), at).end;
      if (groupSize == GROUP_ENTRIES) {
        putGroup();
      }
    }
  }

  @Override
  public void endOfFile() {
    putGroup();
  }

  private @Nullable Target targetOf(int segment) {
    Target target = segment < targets.size() ? targets.get(segment) : null;
    return target == null ? newTarget(segment) : target;
  }

  private @Nullable Target newTarget(int segment) {
    Optional<SegmentStore> store = stores.apply(segment);
    if (store.isEmpty()) {
      return null;
    }
    while (targets.size() <= segment) {
      targets.add(null);
    }
    Target target = new Target(segment, store.get(), sweeps.affect(segment));
    targets.set(segment, target);
    return target;
  }

  private void putGroup() {
    int size = groupSize;
    groupSize = 0;
    for (int i = 0; i < size; i++) {
      SegmentStore store = Objects.requireNonNull(group[i].target).store();
      store.prefetch(group[i].entry.keyHash, Lookup.NO_PLACE, prefetch);
    }
    prefetch.run();
    for (int i = 0; i < size; i++) {
      putEncoded(group[i].position, Objects.requireNonNull(group[i].target), group[i].entry);
    }
  }

  /**
   * An entry that the store holds is written too: after a failed sync, its page may be clean and
   * yet not on disk.
   */
  private void putEncoded(long position, Target target, EntryRecord entry) {
    SegmentStore store = target.store();
    if (!entry.isAfter(Version.ZERO)
        || (target.isSwept() && sweeps.removeAfter(position, target.segment(), entry.header()))) {
      store.remove(entry.key());
    } else {
      store.put(entry, findSound(store, entry) ? held.placeFor(entry) : Lookup.NO_PLACE);
    }
  }

  private boolean findSound(SegmentStore store, EntryRecord entry) {
    try {
      return store.find(held.of(entry), /* withValue= */ false);
    } catch (DamagedEntryException damaged) {
      return false; // The put replaces it.
    }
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
      if (keyed.entry().version().equals(Version.ZERO)
          || sweeps.removeAfter(position, segment, keyed.entry().header())) {
        store.remove(keyed.key());
      } else {
        store.put(keyed.key(), keyed.entry());
      }
    }
  }

  private void removeSwept(int segment, SegmentStore store) {
    for (int slice = 0; slice < store.sliceCount(); slice++) {
      List<Key> keys = new ArrayList<>();
      SegmentStore.EntryVisitor collect =
          (key, header, value) -> {
            if (sweeps.removeAfter(Sweeps.BEFORE_ALL, segment, header)) {
              keys.add(key);
            }
            return true;
          };
      if (sweeps.hasFloor(segment)) {
        store.scan(slice, collect);
      } else {
        store.scanTombstones(slice, collect);
      }
      keys.forEach(store::remove);
    }
  }
}
