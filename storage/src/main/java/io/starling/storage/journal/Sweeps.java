package io.starling.storage.journal;

import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.journal.JournalRecord.Written;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The floors and purges of a journal, collected before it is replayed. Each of them would need a
 * scan of its store. With all of them known, one scan is enough, and an entry that a later one
 * removes is never put. Takes memory for at most one version a sweep.
 */
public final class Sweeps implements RecordedChanges.Visitor {
  /** Below the position of every record. */
  static final long BEFORE_ALL = -1;

  private final Map<Integer, Limits> floors = new TreeMap<>();
  private final Map<Integer, Limits> purges = new TreeMap<>();

  /** Takes the records in order. */
  @Override
  public void visit(long position, JournalRecord record) {
    if (record instanceof Written(int segment, Write.Floor floor)) {
      add(floors, segment, position, floor.version());
    } else if (record instanceof Written(int segment, Write.Purge purge)) {
      add(purges, segment, position, purge.through());
    }
  }

  /** Adds the floor that a segment has after the last record. */
  public void endWithFloor(int segment, Version floor) {
    // No store holds an entry of version zero, and the replay adds none.
    if (!floor.equals(Version.ZERO)) {
      add(floors, segment, Long.MAX_VALUE, floor);
    }
  }

  /** Whether a segment has a floor or a purge. */
  boolean affect(int segment) {
    return floors.containsKey(segment) || purges.containsKey(segment);
  }

  boolean hasFloor(int segment) {
    return floors.containsKey(segment);
  }

  private static void add(Map<Integer, Limits> kind, int segment, long position, Version limit) {
    kind.computeIfAbsent(segment, _ -> new Limits()).add(position, limit);
  }

  /** Whether a sweep after this position removes such an entry. */
  boolean removeAfter(long position, int segment, EntryHeader header) {
    return covers(floors, segment, position, header)
        || (header.isTombstone() && covers(purges, segment, position, header));
  }

  private static boolean covers(
      Map<Integer, Limits> kind, int segment, long position, EntryHeader header) {
    Limits limits = kind.get(segment);
    return limits != null && limits.coverAfter(position, header.version());
  }

  /** Keeps a limit only while no later one is as high, so the next one is always the highest. */
  private static final class Limits {
    private final NavigableMap<Long, Version> byPosition = new TreeMap<>();

    void add(long position, Version limit) {
      while (!byPosition.isEmpty() && !byPosition.lastEntry().getValue().isAfter(limit)) {
        byPosition.pollLastEntry();
      }
      byPosition.put(position, limit);
    }

    boolean coverAfter(long position, Version version) {
      Map.Entry<Long, Version> highest = byPosition.higherEntry(position);
      return highest != null && !version.isAfter(highest.getValue());
    }
  }
}
