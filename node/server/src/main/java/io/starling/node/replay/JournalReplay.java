package io.starling.node.replay;

import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.journal.JournalRecord;
import io.starling.storage.journal.JournalRecord.Reset;
import io.starling.storage.journal.JournalRecord.Written;
import io.starling.storage.journal.RecordedChanges;
import io.starling.storage.journal.RecordedChanges.Selection;
import io.starling.storage.journal.ReplaySummary;
import io.starling.storage.journal.StoreReplay;
import io.starling.storage.journal.Sweeps;
import io.starling.storage.segment.SegmentStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Brings the stores up to the end of the journal at a start, in the server and in the simulator.
 * Call {@link #check}, then {@link #apply} unless the stop was clean, and sync the metadata.
 */
public final class JournalReplay {
  /** What one record dirties, on average: the kernel writes whole folios. */
  private static final long BYTES_PER_RECORD = 16 << 10;

  /** The kernel stalls a writer whose dirty pages exceed about this part of the memory. */
  private static final int MEMORY_TO_DIRTY = 8;

  private final RecordedChanges journal;
  private final Map<Integer, ? extends SegmentStore> stores;
  private final FloorRecords floors;
  private final LoadRecords loads;
  private final Selection valid;
  private final Sweeps sweeps = new Sweeps();

  /** The number of records to apply, by segment. */
  private long[] counts = {};

  /**
   * @param stores by segment
   */
  public JournalReplay(
      RecordedChanges journal,
      Map<Integer, ? extends SegmentStore> stores,
      FloorRecords floors,
      LoadRecords loads) {
    this.journal = journal;
    this.stores = stores;
    this.floors = floors;
    this.loads = loads;
    this.valid = loads.validRecords();
  }

  /**
   * Reads the journal without changing a store, and brings the notes beside it up to date.
   *
   * @param replays whether its records will be applied
   */
  public ReplaySummary check(boolean replays) {
    BitSet recorded = new BitSet();
    ReplaySummary summary =
        journal.replay(
            (position, segment, isPut) -> {
              recorded.set(segment);
              if (!replays || !valid.wants(position, segment, isPut)) {
                return false;
              }
              count(segment);
              return !isPut;
            },
            (position, record) -> {
              sweeps.visit(position, record);
              noteFloor(record);
            });
    loads.forgetBeyond(journal.position());
    // Done to a later store of the segment these records would bring back what was deleted since.
    recorded.stream()
        .filter(segment -> !stores.containsKey(segment))
        .forEach(segment -> loads.note(segment, journal.position()));
    return summary;
  }

  private void count(int segment) {
    if (segment >= counts.length) {
      counts = Arrays.copyOf(counts, 2 * segment + 1);
    }
    counts[segment]++;
  }

  private long countOf(int segment) {
    return segment < counts.length ? counts[segment] : 0;
  }

  private void noteFloor(JournalRecord record) {
    if (record instanceof Written(int segment, Write write)) {
      floors.note(segment, write);
    } else if (record instanceof Reset(int segment)) {
      floors.noteReset(segment);
    }
  }

  /**
   * Applies the records that the stores may lack.
   *
   * @param memoryBytes that can cache the stores' files
   * @return what each pass has found: a failing disk may read a stretch only some of the times
   */
  public List<ReplaySummary> apply(long memoryBytes) {
    StoreReplay toStores =
        new StoreReplay(segment -> Optional.ofNullable(stores.get(segment)), sweeps);
    for (int segment : stores.keySet()) {
      sweeps.endWithFloor(segment, floors.floorOf(segment, Version.ZERO));
      toStores.sweep(segment);
    }
    List<ReplaySummary> summaries = new ArrayList<>();
    for (BitSet pass : ReplayPasses.of(stores, memoryBytes)) {
      expectWrites(pass, memoryBytes);
      summaries.add(
          journal.replay(
              (position, segment, isPut) ->
                  pass.get(segment) && valid.wants(position, segment, isPut),
              toStores));
    }
    return summaries;
  }

  private void expectWrites(BitSet pass, long memoryBytes) {
    long left = memoryBytes / MEMORY_TO_DIRTY;
    for (int segment : pass.stream().toArray()) {
      SegmentStore store = Objects.requireNonNull(stores.get(segment));
      left -= store.usedBytes();
      if (left >= 0) {
        store.expectWrites(Math.min(store.usedBytes(), BYTES_PER_RECORD * countOf(segment)));
      }
    }
  }

  /** Whether a segment has records to apply. */
  public boolean replays(int segment) {
    return countOf(segment) > 0;
  }
}
