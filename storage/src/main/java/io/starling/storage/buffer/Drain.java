package io.starling.storage.buffer;

import io.starling.storage.mapfile.Prefetch;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.Lookup;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreFullException;
import java.util.function.BiConsumer;

/** Moves the sealed changes of one store to its map, in bounded steps. */
final class Drain {
  private static final int GROUP_ENTRIES = 32;
  private static final int GROUP_BYTES = 256 << 10;

  /** What a resize counts for in a step. Small maps grow at once, and many at the same time. */
  private static final int RESIZE_BYTES = 128 << 10;

  /** What one change dirties, on average: the kernel writes whole folios. */
  private static final long BYTES_PER_CHANGE = 16 << 10;

  /**
   * A map of this size is first readied for writing, if overwrites will change nearly all of its
   * pages. Otherwise the first tenth of the changes would take nearly all of the page faults.
   */
  private static final long PREPARED_BYTES_MIN = 8 << 20;

  /** What a step of that counts for. */
  private static final int PREPARATION_BYTES = 32 << 10;

  /** What the drains of one loop reuse. */
  record Scratch(EntryBuffer.Group group, Prefetch prefetch, RecordCopy copy) {
    Scratch() {
      this(new EntryBuffer.Group(GROUP_ENTRIES), new Prefetch(GROUP_ENTRIES), new RecordCopy());
    }
  }

  /** Those that have not reached the map yet. */
  final BufferedChanges changes;

  private final SegmentStore map;
  private final WriteBehind.Disk disk;
  private final long position;
  private final long touchedBytes;
  private final boolean makesRoom;
  private boolean clearDue;
  private boolean preparing;
  private int preparedSteps;
  private boolean begun;
  private boolean refused;

  /**
   * @param position of the journal, after the last record of these changes
   * @param makesRoom whether a map that is nearly full afterwards should grow
   * @param mayPrepare false at a stop, which readies the maps itself
   */
  Drain(
      BufferedChanges changes,
      SegmentStore map,
      WriteBehind.Disk disk,
      long position,
      boolean makesRoom,
      boolean mayPrepare) {
    this.changes = changes;
    this.map = map;
    this.disk = disk;
    this.position = position;
    this.touchedBytes = touchedBytes(changes.buffer);
    this.makesRoom = makesRoom;
    this.clearDue = changes.clears;
    this.preparing =
        mayPrepare
            && !clearDue
            && map.usedBytes() >= PREPARED_BYTES_MIN
            && BYTES_PER_CHANGE * changes.overwrites() >= 2 * map.usedBytes();
  }

  /** The pages that changes dirty if no two of them share one, in bytes. */
  static long touchedBytes(EntryBuffer buffer) {
    return buffer.bytes() + BYTES_PER_CHANGE * buffer.count();
  }

  /** Whether the map has yet to be cleared for these changes. */
  boolean hidesMap() {
    return clearDue;
  }

  boolean hasBegun() {
    return begun;
  }

  boolean isComplete() {
    return !clearDue && changes.buffer.isEmpty();
  }

  boolean wasRefused() {
    return refused;
  }

  /**
   * Writes some changes, and returns the work in bytes. Their journal records must be synced.
   *
   * @param noRoom takes each record that the map refuses
   */
  long step(Scratch scratch, BiConsumer<EntryRecord, StoreFullException> noRoom) {
    begun = true;
    if (clearDue) {
      map.clear();
      clearDue = false;
      return GROUP_BYTES / 4; // It may have created a file.
    }
    if (map.catchUp()) {
      return WriteBehind.STEP_BYTES;
    }
    if (preparing && map.expectWrites(touchedBytes, changes.lowestPlace(), preparedSteps++)) {
      return PREPARATION_BYTES;
    }
    preparing = false;
    long resizes = map.resizeCount();
    long usedBefore = map.usedBytes();
    long work = writeGroup(scratch, noRoom);
    work += RESIZE_BYTES * (map.resizeCount() - resizes);
    return work + Math.max(0, usedBefore - map.usedBytes()); // Freed room is zeroed.
  }

  private long writeGroup(Scratch scratch, BiConsumer<EntryRecord, StoreFullException> noRoom) {
    EntryBuffer.Group group = scratch.group();
    Prefetch prefetch = scratch.prefetch();
    RecordCopy copy = scratch.copy();
    changes.buffer.peek(group);
    for (int i = 0; i < group.count; i++) {
      map.prefetch(group.keyHashes[i], group.places[i], prefetch);
    }
    prefetch.run();
    long written = 0;
    int done = 0;
    for (; done < group.count && written < GROUP_BYTES; done++) {
      EntryRecord record = copy.load(group.records[done], group.keyHashes[done]);
      write(record, group.places[done], noRoom);
      written += record.end - record.start;
    }
    changes.buffer.removeBefore(group.addresses[done]);
    return written;
  }

  private void write(
      EntryRecord record, long place, BiConsumer<EntryRecord, StoreFullException> noRoom) {
    if (place == EntryBuffer.REMOVAL) {
      map.remove(record.key());
      return;
    }
    try {
      map.put(record, place);
    } catch (StoreFullException full) {
      try {
        disk.usingReserve(() -> map.put(record, Lookup.NO_PLACE));
      } catch (StoreFullException stillFull) {
        refused = true;
        noRoom.accept(record, stillFull);
      }
    }
  }

  /** Tells the disk of a drain that is complete, and returns the work in bytes. */
  long finish(int segment) {
    long applied = refused ? changes.fromPosition : position;
    disk.drained(new WriteBehind.Drained(segment, applied, touchedBytes, map.usedBytes()));
    if (!makesRoom) {
      return 0;
    }
    map.growIfNearlyFull();
    return RESIZE_BYTES;
  }
}
