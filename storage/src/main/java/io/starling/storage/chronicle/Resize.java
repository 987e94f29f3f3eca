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

  /** At about this fill, the fullest slice of a table overflows. */
  private static final double FILL_LIMIT = 0.87;

  /** Bounds of the work that a put contributes, in multiples of its own. */
  private static final double PACE_MIN = 2;

  private static final double PACE_MAX = 16;

  private final FixedTable source;
  private final PendingTable target;
  private final HeapBytes copied = new HeapBytes();
  private byte[] buffer = new byte[0];
  private int slice;
  private @Nullable SliceCursor cursor;
  private long removalsBeforeSlice;
  private long credit;

  Resize(FixedTable source, PendingTable target) {
    this.source = source;
    this.target = target;
  }

  /** Whether the target holds everything that the source does. */
  boolean isComplete() {
    return slice == source.shape().slices();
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
    long changed = keyHash & (source.shape().slices() - 1);
    return changed < slice || (changed == slice && cursor != null);
  }

  /** The work that a put of this size owes, so that the copy ends before the source is full. */
  long workFor(long putBytes) {
    double fill = source.fill();
    double copiedSlices = slice + (cursor == null ? 0 : cursor.progress());
    double remaining = fill * (1 - copiedSlices / source.shape().slices());
    double pace = fill < FILL_LIMIT ? remaining / (FILL_LIMIT - fill) : PACE_MAX;
    long averageBytes = source.takenBytes() / Math.max(1, source.entryCount());
    return (long)
        (Math.clamp(pace, PACE_MIN, PACE_MAX) * (Math.max(putBytes, averageBytes) + ENTRY_WORK));
  }

  /**
   * Copies for about {@code work}, if the target file exists by now.
   *
   * @throws StoreFullException if the target file could not be created
   */
  boolean advance(long work) {
    if (!target.isReady()) {
      return true;
    }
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
        fits = copyIfAbsent(key, cursor, into);
      } else {
        fits = source.removals() == removalsBeforeSlice || copyMissed(into);
        credit -= SLICE_WORK;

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
