package io.starling.antientropy.copy;

import io.starling.antientropy.merkle.ScanOrder;
import io.starling.storage.entry.Version;
import io.starling.storage.journal.WriteAheadLog;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreFailedException;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The tree and the counts of a store, computed outside the event loop before its copy is opened.
 *
 * <p>Thread rule: one thread at a time, and none after {@link #open}.
 */
public final class CountedStore {
  private final TrackedStore entries;

  private CountedStore(TrackedStore entries) {
    this.entries = entries;
  }

  /**
   * Reads all headers of a store. Empty if something is damaged: {@link SegmentCopy#open} then
   * meets the damage again, in a thread that can report it to the replica.
   */
  public static Optional<CountedStore> of(SegmentStore store) {
    try {
      TrackedStore entries = new TrackedStore(store);
      long counted =
          IntStream.range(0, ScanOrder.LEAF_COUNT).mapToLong(entries.tree()::entryCount).sum();
      return counted == store.entryCount()
          ? Optional.of(new CountedStore(entries))
          : Optional.empty();
    } catch (DamagedEntryException | StoreFailedException damaged) {
      return Optional.empty();
    }
  }

  /**
   * Like {@link SegmentCopy#open}, without reading the store.
   *
   * @param owned the same store, unchanged since it was counted, as its loop uses it
   */
  public SegmentCopy open(int segment, SegmentStore owned, WriteAheadLog log, Version floor) {
    return new SegmentCopy(
        new TrackedStore(owned, entries), new SegmentJournal(segment, log), floor);
  }
}
