package io.starling.storage.chronicle;

import com.dynatrace.hash4j.hashing.Hashing;
import io.starling.storage.mapfile.SliceCursor;
import io.starling.storage.mapfile.StoredValue;
import org.jspecify.annotations.Nullable;

/**
 * Copies a table into a larger or smaller one in bounded steps. Reads use the source, and changes
 * to slices that the copy has reached go to both tables.
 *
 * <p>Nothing depends on the target until it is complete and published. A process that ends earlier
 * leaves an unfinished file, which the next one deletes.
 *
 * <p>Work is counted in bytes, plus a fixed cost for each entry. A method that returns false found
 * no room in the target; the resize must then be discarded.
 */
final class Resize {
  private static final int ENTRY_WORK = 512;
  private static final int SLICE_WORK = 16 << 10;

  /** For each entry that a part of a large slice has room for: its slots are cache misses. */
  private static final int PART_SLOT_WORK = 64;

  /** At about this fill, the fullest slice of a table overflows. */
  static final double FILL_LIMIT = 0.87;

  /** Bounds of the work that a put contributes, in multiples of its own. */
  private static final double PACE_MIN = 2;

  private static final double PACE_MAX = 16;

  private final FixedTable source;
  private final PendingTable target;
  private final int slices;
  private final long sliceWork;
  private final HeapBytes copied = new HeapBytes();
  private byte[] buffer = new byte[0];
  private int slice;
  private @Nullable SliceCursor cursor;
  private long removalsBeforeSlice;
  private long credit;
  private long entriesCopied;

  Resize(FixedTable source, PendingTable target) {
    this.source = source;
    this.target = target;
    TableShape shape = source.shape();
    this.slices = shape.scanSlices();
    int parts = slices / shape.slices();
    this.sliceWork =
        parts == 1 ? SLICE_WORK : (long) PART_SLOT_WORK * shape.entriesPerSlice() / parts;
  }

  /** Whether the target holds everything that the source does. */
  boolean isComplete() {
    return slice == slices;
  }

  PendingTable target() {
    return target;
  }

  /** Repeats a put that was applied to the source. */
  boolean put(byte[] key, long keyHash, HeapBytes value) {
    return !hasReached(keyHash) || target.get().put(key, keyHash, value);
  }

  /** Repeats a removal that was applied to the source. */
  void remove(byte[] key) {
    if (hasReached(Hashing.xxh64().hashBytesToLong(key))) {
      target.get().remove(key);
    }
  }

  /** Returns whether the copy has reached the slice of the key. */
  private boolean hasReached(long keyHash) {
    long changed = keyHash & (slices - 1);
    return changed < slice || (changed == slice && cursor != null);
  }

  /** The work that a put of this size owes at this fill, so that the copy ends in time. */
  long workFor(long putBytes, double fill) {
    double remaining = fill * (1 - (double) entriesCopied / Math.max(1, source.entryCount()));
    double pace = fill < FILL_LIMIT ? remaining / (FILL_LIMIT - fill) : PACE_MAX;
    long averageBytes = source.takenBytes() / Math.max(1, source.entryCount());
    return (long)
        (Math.clamp(pace, PACE_MIN, PACE_MAX) * (Math.max(putBytes, averageBytes) + ENTRY_WORK));
  }

  /**
   * Copies for about {@code work}. Waits for the target file if that does not exist yet.
   *
   * @throws StoreFullException if the target file could not be created
   */
  boolean advance(long work) {
    credit += work;
    return copy(target.get());
  }

  /**
   * Copies all that is left.
   *
   * @throws StoreFullException if the target file could not be created
   */
  boolean finish() {

    credit = Long.MAX_VALUE;
    return copy(target.get());
  }

  private boolean copy(FixedTable into) {
    boolean fits = true;
    while (fits && credit > 0 && !isComplete()) {
      if (cursor == null) {
        cursor = source.cursor(slice);
        removalsBeforeSlice = source.removals();
      }
      if (cursor.next()) {
        byte[] key = cursor.key();
        credit -= key.length + cursor.valueLength() + ENTRY_WORK;
        entriesCopied++;
        fits = copyIfAbsent(key, cursor, into);
      } else {
        fits = source.removals() == removalsBeforeSlice || copyMissed(into);
        credit -= sliceWork;

        cursor = null;
        slice++;
      }
    }
    return fits;
  }

  /** A removal shifts the hash slots after it back, which can move an entry behind the cursor. */
  private boolean copyMissed(FixedTable into) {
    SliceCursor again = source.cursor(slice);
    boolean fits = true;
    while (fits && again.next()) {
      fits = copyIfAbsent(again.key(), again, into);
    }
    return fits;
  }

  /** Copies an entry as it is, checksum included. */
  private boolean copyIfAbsent(byte[] key, StoredValue value, FixedTable into) {
    long keyHash = Hashing.xxh64().hashBytesToLong(key);
    if (into.find(key, keyHash) != null) {
      return true;
    }
    int length = value.valueLength();
    if (buffer.length < length) {
      buffer = new byte[length];
    }
    value.read(0, buffer, 0, length);
    return into.putLookedUp(key, keyHash, copied.set(buffer, 0, buffer, 0, length), false);
  }
}
