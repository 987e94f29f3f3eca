package io.starling.storage.chronicle;

import com.dynatrace.hash4j.hashing.Hashing;
import io.starling.storage.mapfile.EntryFinder;
import io.starling.storage.mapfile.Findings;
import io.starling.storage.mapfile.ReadAhead;
import io.starling.storage.mapfile.SliceCursor;
import io.starling.storage.mapfile.StoredValue;
import io.starling.storage.mapfile.WritablePages;
import java.nio.file.Path;
import java.util.function.Predicate;
import net.openhft.chronicle.map.ChronicleMap;
import net.openhft.chronicle.map.ExternalMapQueryContext;
import net.openhft.chronicle.map.MapEntry;
import net.openhft.chronicle.map.MapSegmentContext;
import net.openhft.chronicle.map.VanillaChronicleMap;
import org.jspecify.annotations.Nullable;

/**
 * Bytes to bytes in one Chronicle map, which has room for so much and no more.
 *
 * <p>Chronicle Map is never asked to replace an entry with a larger one: it frees the old room
 * first, and when there is no new room, the map is left with a key that points nowhere. If {@link
 * EntryFinder} finds no room, the old entry is removed, the new one inserted, and the old one put
 * back if that failed. A process that is killed in between finds the new one in its journal.
 *
 * <p>The room of an entry that is gone holds zeros, so that entries can be told from what is left
 * of others without the index of the file.
 */
final class FixedTable {
  private final Path path;
  private final ChronicleMap<byte[], byte[]> map;
  private final EntryFinder finder;
  private final ReadAhead readAhead;
  private final TableShape shape;
  private final HeapBytes keyData = new HeapBytes();
  private final HeapBytes restored = new HeapBytes();
  private KeySpread spread;
  private long entries;
  private long chunks;
  private long removals;

  private FixedTable(Path path, ChronicleMap<byte[], byte[]> map, TableShape shape) {
    this.path = path;
    this.map = map;
    this.finder = EntryFinder.of((VanillaChronicleMap<?, ?, ?>) map);
    this.readAhead = new ReadAhead((VanillaChronicleMap<?, ?, ?>) map);
    this.shape = shape;
    this.spread = new KeySpread(shape);
  }

  /**
   * Makes an empty one whose file has no name yet: after a stop nothing is left of it. In any
   * thread.
   *
   * @throws StoreFullException if there is no room for its file
   */
  static FixedTable create(TableFiles files, DiskSpace space, TableShape shape) {
    Path path = files.next();
    return new FixedTable(path, MapFile.create(path, shape, space, files), shape);
  }

  /** Takes over a map whose file was audited. */
  static FixedTable open(
      Path path, ChronicleMap<byte[], byte[]> map, Findings findings, KeySpread spread) {
    FixedTable table = new FixedTable(path, map, MapFile.shapeOf(map));
    table.spread = spread;
    table.entries = findings.entries();
    table.chunks = findings.chunks();
    return table;
  }

  /** From now on whoever opens the directory finds its file. */
  void publish() {
    MapFile.publish(path, map);
  }

  /** Gives up one that was not published. */
  void discard() {
    MapFile.discard(path, map);
  }

  void close() {
    map.close();
  }

  /** Where its file is, or will be. */
  Path path() {
    return path;
  }

  TableShape shape() {
    return shape;
  }

  long entryCount() {
    return entries;
  }

  /** Chunks that the entries take. */
  long chunkCount() {
    return chunks;
  }

  /** Counts removals, including that of an entry which outgrew its place. Only they shift slots. */
  long removals() {
    return removals;
  }

  EntryFinder finder() {
    return finder;
  }

  ReadAhead readAhead() {
    return readAhead;
  }

  boolean mapForWriting(int slice, int fromChunk) {
    return WritablePages.mapSlice((VanillaChronicleMap<?, ?, ?>) map, slice, fromChunk);
  }

  /** The entry of a key, until the table changes; null if there is none. */
  @Nullable StoredValue find(byte[] key, long keyHash) {
    return finder.find(key, keyHash) ? finder : null;
  }

  /**
   * Replaces what the key maps to. False if there is no room; the key then maps to what it did.
   *
   * @param keyHash XXH64 of the key
   */
  boolean put(byte[] key, long keyHash, HeapBytes value) {
    return putLookedUp(key, keyHash, value, finder.find(key, keyHash));
  }

  /**
   * As {@link #put} when nothing has happened since {@link #find} was asked for the key.
   *
   * @param found what it has said
   */
  boolean putLookedUp(byte[] key, long keyHash, HeapBytes value, boolean found) {
    return (found
            ? finder.overwrite(value) || resized(key, keyHash, value)
            : added(key, keyHash, value))
        || putWherever(key, keyHash, value);
  }

  private boolean resized(byte[] key, long keyHash, HeapBytes value) {
    int held = shape.chunks(key.length, finder.valueLength());
    if (!finder.resize(key, keyHash, value)) {
      return false;
    }
    int more = shape.chunks(key.length, value.size()) - held;
    chunks += more;
    spread.add(keyHash, 0, more);
    return true;
  }

  private boolean added(byte[] key, long keyHash, HeapBytes value) {
    if (!finder.add(key, keyHash, value)) {
      return false;
    }
    count(keyHash, key.length, value.size());
    return true;
  }

  /** For an entry that is new or grows, after the short search for room has failed. */
  private boolean putWherever(byte[] keyBytes, long keyHash, HeapBytes value) {
    HeapBytes key = keyData.set(keyBytes);
    byte[] old;
    try (ExternalMapQueryContext<byte[], byte[], ?> query = map.queryContext(key)) {
      query.updateLock().lock();
      MapEntry<byte[], byte[]> entry = query.entry();
      if (entry == null) {
        return counted(MapFile.inserted(query, value), keyHash, key, value);
      }
      old = entry.value().get();
      remove(entry);
      discount(keyHash, key.size(), old.length);
    }
    if (inserted(key, keyHash, value)) {
      return true;
    }
    if (!inserted(key, keyHash, restored.set(old))) {
      throw new IllegalStateException("could not restore the previous value in " + path);
    }
    return false;
  }

  private boolean inserted(HeapBytes key, long keyHash, HeapBytes value) {
    return counted(MapFile.inserted(map, key, value), keyHash, key, value);
  }

  private boolean counted(boolean inserted, long keyHash, HeapBytes key, HeapBytes value) {
    if (inserted) {
      count(keyHash, key.size(), value.size());
    }
    return inserted;
  }

  /** Forgets the key. Nothing happens if it is not there. */
  void remove(byte[] key) {
    try (ExternalMapQueryContext<byte[], byte[], ?> query = map.queryContext(keyData.set(key))) {
      query.updateLock().lock();
      MapEntry<byte[], byte[]> entry = query.entry();
      if (entry != null) {
        discount(hash(key), key.length, entry.value().size());
        remove(entry);
      }
    }
  }

  private void remove(MapEntry<byte[], byte[]> entry) {
    EntryCapacity room = EntryCapacity.of(entry, shape);
    entry.doRemove();
    room.zero();
  }

  /** Forgets everything; follows nothing that the file says. */
  void clear() {
    finder.clear();
    resetCounts();
  }

  private void resetCounts() {
    spread = new KeySpread(shape);
    entries = 0;
    chunks = 0;
  }

  /** Counts the entries as a copy would find them: damage to a length makes the counts wrong. */
  void recount() {
    resetCounts();
    for (int slice = 0; slice < shape.scanSlices(); slice++) {
      for (SliceCursor at = cursor(slice); at.next(); ) {
        count(hash(at.key()), at.keyLength(), at.valueLength());
      }
    }
  }

  /** Looks at every entry once and forgets those that are not wanted. */
  void retain(Predicate<MapEntry<byte[], byte[]>> wanted) {
    resetCounts();
    for (int slice = 0; slice < shape.slices(); slice++) {
      try (MapSegmentContext<byte[], byte[], ?> context = map.segmentContext(slice)) {
        context.forEachSegmentEntryWhile(entry -> keptOrRemoved(entry, wanted.test(entry)));
      }
    }
  }

  private boolean keptOrRemoved(MapEntry<byte[], byte[]> entry, boolean kept) {
    if (kept) {
      count(hash(entry.key().get()), entry.key().size(), entry.value().size());
    } else {
      remove(entry);
    }
    return true;
  }

  /**
   * Before the first entry of one of the {@link TableShape#scanSlices}; good until the table
   * changes.
   */
  SliceCursor cursor(int slice) {
    readAhead.beforeScan(slice);
    return SliceCursor.of((VanillaChronicleMap<?, ?, ?>) map, slice, shape.scanSlices());
  }

  /** Bytes that the entries take. */
  long takenBytes() {
    return chunks * shape.chunkSize();
  }

  /** The used fraction of the entry slots or of the chunks, whichever is higher. */
  double fill() {
    return Math.max(
            (double) entries / shape.entriesPerSlice(), (double) chunks / shape.chunksPerSlice())
        / shape.slices();
  }

  KeySpread spread() {
    return spread;
  }

  private static long hash(byte[] key) {
    return Hashing.xxh64().hashBytesToLong(key);
  }

  private void count(long keyHash, long keySize, long valueSize) {
    int taken = shape.chunks(keySize, valueSize);
    spread.add(keyHash, 1, taken);
    entries++;
    chunks += taken;
  }

  private void discount(long keyHash, long keySize, long valueSize) {
    int taken = shape.chunks(keySize, valueSize);
    spread.add(keyHash, -1, -taken);
    removals++;
    entries--;
    chunks -= taken;
  }
}
