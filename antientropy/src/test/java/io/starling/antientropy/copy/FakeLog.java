package io.starling.antientropy.copy;

import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.journal.JournalRecord;
import io.starling.storage.journal.JournalRecord.Removed;
import io.starling.storage.journal.JournalRecord.Reset;
import io.starling.storage.journal.JournalRecord.Written;
import io.starling.storage.journal.StoreReplay;
import io.starling.storage.journal.Sweeps;
import io.starling.storage.journal.WriteAheadLog;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreFullException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The journal of one segment, in memory. A record's position is its place in the list, from 1 on.
 */
public final class FakeLog implements WriteAheadLog {
  private final List<JournalRecord> records = new ArrayList<>();
  private int appendsUntilFull = Integer.MAX_VALUE;

  /** After this many more records every append is refused. */
  public void fullAfter(int appends) {
    appendsUntilFull = appends;
  }

  public int size() {
    return records.size();
  }

  /** The writes among the records, in order. */
  public List<Write> writes() {
    return records.stream()
        .filter(Written.class::isInstance)
        .map(each -> ((Written) each).write())
        .toList();
  }

  /**
   * Replays what was recorded after the first {@code skipped} records, and opens the copy.
   *
   * @param floorThen the floor after the skipped records
   */
  public SegmentCopy recover(int skipped, SegmentStore store, Version floorThen) {
    Sweeps sweeps = new Sweeps();
    Version floor = floorThen;
    for (int at = skipped; at < records.size(); at++) {
      sweeps.visit(at, records.get(at));
      if (records.get(at) instanceof Written(int segment, Write.Floor laid)) {
        floor = laid.version();
      } else if (records.get(at) instanceof Reset) {
        floor = Version.ZERO;
      }
    }
    StoreReplay replay = new StoreReplay(segment -> Optional.of(store), sweeps);
    replay.sweep(0);
    for (int at = skipped; at < records.size(); at++) {
      replay.visit(at, records.get(at));
    }
    return SegmentCopy.open(0, store, new FakeLog(), floor);
  }

  @Override
  public long append(int segment, Write write) {
    return append(new Written(0, write));
  }

  @Override
  public long appendRemoval(int segment, Key key) {
    return append(new Removed(0, key));
  }

  @Override
  public long appendReset(int segment) {
    return append(new Reset(0));
  }

  private long append(JournalRecord each) {
    if (appendsUntilFull == 0) {
      throw new StoreFullException("no room for a record, as the test wants it");
    }
    appendsUntilFull--;
    records.add(each);
    return records.size();
  }
}
