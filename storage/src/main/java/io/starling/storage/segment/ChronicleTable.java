package io.starling.storage.segment;

import io.starling.storage.mapfile.EntryFinder;
import io.starling.storage.mapfile.Findings;
import io.starling.storage.mapfile.SliceCursor;
import io.starling.storage.mapfile.StoredValue;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import net.openhft.chronicle.map.ChronicleMap;
import net.openhft.chronicle.map.MapEntry;
import org.jspecify.annotations.Nullable;

/**
 * Bytes to bytes in a Chronicle map that moves into a larger file when it is full.
 *
 * <p>To copy a large one takes longer than a loop may stand still. So one of many slices begins
 * before it is full, and is copied little by little as entries come in ({@link Growth}). Only if it
 * is full earlier, because one slice got more than its share, the rest is copied at once.
 */
final class ChronicleTable {
  private static final int GROWTH_ATTEMPTS_MAX = 8;

  /** With fewer slices it is copied at once, which takes some dozen milliseconds at most. */
  private static final int GRADUAL_SLICES_MIN = 4;

  /**
   * So full, in percent, a table begins to grow. One that was made for what it holds is less so
   * ({@link TableShape#holding}); at some 90 the first slice is full.
   */
  private static final int GRADUAL_FROM_PERCENT = 82;

  private final TableFiles files;
  private final DiskSpace space;
  private final TableFile file;
  private FixedTable table;
  private @Nullable Growth growth;
  private boolean growsGradually;

  private ChronicleTable(TableFiles files, DiskSpace space, FixedTable table) {
    this.files = files;
    this.space = space;
    this.file = new TableFile(files.directory(), table.path());
    this.table = table;
    this.growsGradually = isLarge(table);
  }

  /**
   * Makes an empty table.
   *
   * @throws StoreFullException if there is no room for its file
   */
  static ChronicleTable create(TableFiles files, DiskSpace space, TableShape shape) {
    return Unnamed.create(files, space, shape).named();
  }

  /** An empty table whose file has no name yet: after a stop nothing is left of it. */
  record Unnamed(TableFiles files, DiskSpace space, FixedTable table) {
    /**
     * Makes one. In any thread.
     *
     * @throws StoreFullException if there is no room for its file
     */
    static Unnamed create(TableFiles files, DiskSpace space, TableShape shape) {
      return new Unnamed(files, space, FixedTable.create(files, space, shape));
    }

    /** The table, found from now on by whoever opens the directory. */
    ChronicleTable named() {
      table.publish();
      return new ChronicleTable(files, space, table);
    }

    void discard() {
      table.discard();
    }
  }

  /** Takes over a map whose file was audited. */
  static ChronicleTable open(
      TableFiles files,
      DiskSpace space,
      Path path,
      ChronicleMap<byte[], byte[]> map,
      Findings findings) {
    return new ChronicleTable(files, space, FixedTable.open(path, map, findings));
  }

  /** Looks at every entry once and forgets those that are not wanted. */
  void retain(Predicate<MapEntry<byte[], byte[]>> wanted) {
    giveGrowthUp();
    table.retain(wanted);
  }

  /** What looks keys up, until the table changes. */
  EntryFinder finder() {
    return table.finder();
  }

  /** The entry of a key, until the table changes; null if there is none. */
  @Nullable StoredValue find(byte[] key, long keyHash) {
    return table.find(key, keyHash);
  }

  /**
   * Replaces what the key maps to.
   *
   * @param keyHash XXH64 of the key
   * @throws StoreFullException if it does not fit and the disk has no room for a larger file; the
   *     key then maps to what it did
   */
  void put(byte[] key, long keyHash, HeapBytes value) {
    putLookedUp(key, keyHash, value, table.find(key, keyHash) != null);
  }

  /**
   * As {@link #put} when nothing has happened since {@link #find} was asked for the key.
   *
   * @param found what it has said
   */
  void putLookedUp(byte[] key, long keyHash, HeapBytes value, boolean found) {
    file.markDirty();
    if (!table.putLookedUp(key, keyHash, value, found)) {
      putInLarger(key, keyHash, value);
    } else if (growth != null) {
      goOn(growth, key, keyHash, value);
    } else if (growsGradually && isNearlyFull()) {
      beginAhead(table.shape().chunks(key.length, value.size()));
    }
  }

  private void putInLarger(byte[] key, long keyHash, HeapBytes value) {
    if (growth != null && finished(growth) && table.put(key, keyHash, value)) {
      return;
    }
    int wantedChunks = table.shape().chunks(key.length, value.size());
    for (int attempt = 1; attempt <= GROWTH_ATTEMPTS_MAX; attempt++) {
      growAtOnce(wantedChunks, attempt);
      if (table.put(key, keyHash, value)) {
        return;
      }
    }
    throw new StoreFullException("an entry of " + value.size() + " bytes fits nowhere in " + file);
  }

  private void growAtOnce(int wantedChunks, int firstAttempt) {
    for (int attempt = firstAttempt; attempt <= GROWTH_ATTEMPTS_MAX; attempt++) {
      long chunks = table.chunkCount() + wantedChunks;
      if (finished(begun(table.entryCount(), chunks, wantedChunks, attempt))) {
        return;
      }
    }
    throw new StoreFullException("no larger shape was found for " + file);
  }

  private Growth begun(long entries, long chunks, int largestChunks, int attempt) {
    TableShape larger =
        table.shape().grownFor(files.segment(), entries, chunks, largestChunks, attempt);
    Growth begun = new Growth(table, FixedTable.create(files, space, larger));
    growth = begun;
    return begun;
  }

  /** Copies what is left and moves. False if it does not fit: then nothing has changed. */
  private boolean finished(Growth begun) {
    if (!begun.finish()) {
      giveGrowthUp();
      return false;
    }
    moveInto(begun.into());
    return true;
  }

  private boolean isNearlyFull() {
    TableShape shape = table.shape();
    long entriesMax = (long) shape.slices() * shape.entriesPerSlice();
    long chunksMax = (long) shape.slices() * shape.chunksPerSlice();
    return table.entryCount() * 100 > entriesMax * GRADUAL_FROM_PERCENT
        || table.chunkCount() * 100 > chunksMax * GRADUAL_FROM_PERCENT;
  }

  /** Begins to grow, into what would be made if the table were full. */
  private void beginAhead(int largestChunks) {
    long entries = table.entryCount() * 100 / GRADUAL_FROM_PERCENT;
    long chunks = table.chunkCount() * 100 / GRADUAL_FROM_PERCENT;
    try {
      Growth unused = begun(entries, chunks, largestChunks, 1);
    } catch (StoreFullException full) {
      growsGradually = false;
    }
  }

  private void goOn(Growth begun, byte[] key, long keyHash, HeapBytes value) {
    if (!begun.follow(key, keyHash, value)) {
      giveGrowthUp();
      growsGradually = false;
    } else if (begun.isWhole()) {
      moveInto(begun.into());
    }
  }

  private void giveGrowthUp() {
    Growth begun = growth;
    growth = null;
    if (begun != null) {
      begun.discard();
    }
  }

  private void moveInto(FixedTable target) {
    growth = null;
    target.publish();
    table.close();
    file.moveTo(target.path());
    table = target;
    growsGradually = isLarge(target);
  }

  private static boolean isLarge(FixedTable table) {
    return table.shape().slices() >= GRADUAL_SLICES_MIN;
  }

  /** Forgets the key. Nothing happens if it is not there. */
  void remove(byte[] key) {
    file.markDirty();
    table.remove(key);
    if (growth != null) {
      growth.remove(key);
    }
  }

  /** Forgets everything, in a small new file if there is room for one. */
  void clear(TableShape initial) {
    file.markDirty();
    giveGrowthUp();
    if (table.shape().equals(initial)) {
      // It is small: to empty it takes less than to make a file.
      table.clear();
      return;
    }
    try {
      // The reserve is not asked for: emptying a table is how a full disk becomes less full.
      moveInto(FixedTable.create(files, anything -> true, initial));
    } catch (StoreFullException full) {
      // Where nothing was written yet there may be no room: only what is there is touched.
      table.retain(entry -> false);
    }
  }

  long entryCount() {
    return table.entryCount();
  }

  /** Bytes that the entries take. */
  long takenBytes() {
    return table.chunkCount() * table.shape().chunkSize();
  }

  int slices() {
    return table.shape().slices();
  }

  /** Before the first entry of a slice; good until the table changes. */
  SliceCursor cursor(int slice) {
    return table.cursor(slice);
  }

  void sync() {
    file.sync();
  }

  void close() {
    giveGrowthUp();
    file.close();
    table.close();
  }

  void drop(Executor deleter) {
    giveGrowthUp();
    table.close();
    file.drop(deleter);
  }
}
