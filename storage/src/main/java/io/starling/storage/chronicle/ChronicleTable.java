package io.starling.storage.chronicle;

import io.starling.storage.mapfile.EntryFinder;
import io.starling.storage.mapfile.Prefetch;
import io.starling.storage.mapfile.SliceCursor;
import io.starling.storage.mapfile.StoredValue;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.segment.StoreFullException;
import io.starling.storage.segment.StoreUnavailableException;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import net.openhft.chronicle.map.MapEntry;
import org.jspecify.annotations.Nullable;

/**
 * Bytes to bytes in a Chronicle map that moves into a larger file as it fills, and into a smaller
 * one after it has been emptied.
 *
 * <p>Copying a large table at once would stall its event loop. Its {@link Resize} therefore starts
 * before it is full, and advances with each put and each call of {@link #maintain}. If puts fill a
 * slice faster than that, the owner should {@link #catchUp} before it puts more. Only if a slice
 * overflows first is the rest copied at once.
 */
final class ChronicleTable {
  /** A table with fewer slices and fewer bytes is copied at once, in a few milliseconds. */
  private static final int GRADUAL_SLICES_MIN = 4;

  private static final long GRADUAL_BYTES_MIN = 4 << 20;

  /** Growth starts at this fill, just above that of {@link TableShape#holding}. */
  private static final double ENTRIES_GROW_AT = 0.82;

  /** Slices fill unevenly; the first may overflow from this fill on. */
  private static final double FULL_AT = 0.82;

  /** A small table has one slice or two. */
  private static final double SMALL_FULL_AT = 0.92;

  private static final double NEARLY_FULL_MARGIN = 0.04;

  /** One slice may be this much fuller than the whole table before it counts for the whole. */
  private static final double SLICE_FILL_MARGIN = 0.08;

  /** One write puts hundreds of parts, so each may pay for less copying. */
  private static final double PARTS_GROW_AT = 0.68;

  /** The work of one call of {@link #maintain}: one or two milliseconds. */
  private static final long MAINTENANCE_WORK = 1 << 20;

  /** Shrinking frees space, so it may use the disk reserve except for this much. */
  private static final long SHRINK_RESERVE_BYTES = 32 << 20;

  private static final int MAPPED_FOR_WRITING_FROM_PART = 3;

  /** Writing a whole file takes space if it was restored as a sparse one, or is copied on write. */
  private static final long AMPLE_FREE_BYTES = 1L << 30;

  private final TableFiles files;
  private final DiskSpace space;
  private TableFile file;
  private boolean published = true;
  private FixedTable table;

  /** That of the table, one cache miss nearer to each lookup. */
  private EntryFinder finder;

  private @Nullable Resize resize;
  private ShrinkPolicy shrinking;
  private boolean growsGradually;

  /** Whether a slice is about to overflow while the resize is under way. */
  private boolean behind;

  private long resizeCount;

  /** Rises whenever entries move or vanish other than by a change of their own keys. */
  private int generation = 1;

  private ChronicleTable(TableFiles files, DiskSpace space, FixedTable table, boolean presized) {
    this.shrinking = new ShrinkPolicy(presized);
    this.files = files;
    this.space = space;
    this.file = new TableFile(files.directory(), table.path());
    this.table = table;
    this.finder = table.finder();
    this.growsGradually = isLarge(table);
  }

  /**
   * Makes an empty table.
   *
   * @throws StoreFullException if there is no room for its file
   */
  static ChronicleTable create(TableFiles files, DiskSpace space, TableShape shape) {
    ChronicleTable table = prepare(files, space, shape);
    table.publish();
    return table;
  }

  /**
   * Makes an empty table of which a stop leaves nothing until it is {@linkplain #publish
   * published}, however it grows. In any thread.
   *
   * @throws StoreFullException if there is no room for its file
   */
  static ChronicleTable prepare(TableFiles files, DiskSpace space, TableShape shape) {
    ChronicleTable table =
        new ChronicleTable(
            files, space, FixedTable.create(files, space, shape), /* presized= */ true);
    table.published = false;
    return table;
  }

  /** From now on whoever opens the directory finds the table. */
  void publish() {
    table.publish();
    file = new TableFile(files.directory(), table.path());
    published = true;
  }

  boolean isPublished() {
    return published;
  }

  /** Takes over a table whose file was audited. */
  static ChronicleTable open(TableFiles files, DiskSpace space, FixedTable table) {
    return new ChronicleTable(files, space, table, /* presized= */ false);
  }

  /** Looks at every entry once and forgets those that are not wanted. */
  void retain(Predicate<MapEntry<byte[], byte[]>> wanted) {
    cancelResize();
    generation++;
    table.retain(wanted);
  }

  /** What looks keys up, until the table changes. */
  EntryFinder finder() {
    return finder;
  }

  /** The entry of a key, until the table changes; null if there is none. */
  @Nullable StoredValue find(byte[] key, long keyHash) {
    return finder.find(key, keyHash) ? finder : null;
  }

  /** The place of the entry that the finder has just found: the generation and its first chunk. */
  long placeOfFound() {
    return (long) generation << Integer.SIZE | finder.chunk();
  }

  void prefetch(long keyHash, long place, Prefetch group) {
    if (place >>> Integer.SIZE == generation) {
      group.add(finder, keyHash, (int) place);
    } else {
      group.add(finder, keyHash);
    }
  }

  /**
   * Copies a record over the entry at a place. False if the table has changed too much for that.
   */
  boolean overwriteAt(long place, EntryRecord record) {
    if (resize != null || place >>> Integer.SIZE != generation) {
      return false;
    }
    file.markDirty();
    return finder.overwriteAt((int) place, record);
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
    } else if (resize != null) {
      follow(resize, key, keyHash, value);
    } else if (growsGradually && fillAt(keyHash) > growAt()) {
      startGrowth(table.shape().chunks(key.length, value.size()));
    }
    shrinking.observe(table);
  }

  /**
   * Prepares for puts of this many bytes in all, so that a small table grows once, not many times.
   *
   * @throws StoreFullException if the disk has no room for a larger file
   */
  void reserve(int bytes) {
    TableShape shape = table.shape();
    if (resize == null && table.takenBytes() + bytes > shape.capacityBytes()) {
      growAtOnce(Math.ceilDiv(bytes, shape.chunkSize()));
    }
  }

  /** Does one bounded step of a resize, or starts to shrink. Returns whether there was work. */
  boolean maintain(long nowNanos, boolean starts) {
    table.readAhead().setSinglePages(space.isMemoryScarce());
    if (resize != null) {
      advance(resize, MAINTENANCE_WORK);
      return true;
    }
    if (starts && shrinking.isWindowOver(nowNanos, space.isShort())) {
      growsGradually = isLarge(table);
      shrinking
          .endWindow(table, nowNanos, space.isShort())
          .ifPresent(shape -> startResize(shape, this::hasRoomToShrink));
    }
    return resize != null;
  }

  /** Does one bounded step of a resize that puts have outrun. Returns whether there was one. */
  boolean catchUp() {
    if (resize == null || !behind) {
      return false;
    }
    advance(resize, MAINTENANCE_WORK);
    return true;
  }

  private boolean hasRoomToShrink(long bytes) {
    return space.hasRoomFor(bytes)
        || DiskSpace.of(files.directory(), SHRINK_RESERVE_BYTES).hasRoomFor(bytes)
        || space.hasRoomToShrink(bytes);
  }

  private void putInLarger(byte[] key, long keyHash, HeapBytes value) {
    if (resize != null && finished(resize) && table.put(key, keyHash, value)) {
      return;
    }
    growAtOnce(table.shape().chunks(key.length, value.size()));
    if (!table.put(key, keyHash, value)) {
      throw new StoreUnavailableException(
          "could not allocate an entry of " + value.size() + " bytes in " + file);
    }
  }

  private void growAtOnce(int wantedChunks) {
    if (!grewAtOnce(wantedChunks)) {
      table.recount();
      if (!grewAtOnce(wantedChunks)) {
        throw new StoreUnavailableException("could not grow " + file);
      }
    }
  }

  private boolean grewAtOnce(int wantedChunks) {
    long chunks = table.chunkCount() + wantedChunks;
    return finished(startResize(grownFor(table.entryCount(), chunks, wantedChunks), space));
  }

  private TableShape grownFor(long entries, long chunks, int largestChunks) {
    TableShape planned = table.shape().grownFor(files.segment(), entries, chunks, largestChunks);
    return table.spread().fit(planned, largestChunks);
  }

  /**
   * How full the table is for a key. Single slices do not count while it is unpublished: it was
   * sized for what it gets, one slice after the other, and no loop waits for it.
   */
  private double fillAt(long keyHash) {
    double slice = published ? table.spread().sliceFill(keyHash, table.shape()) : 0;
    return Math.max(table.fill(), slice - SLICE_FILL_MARGIN);
  }

  private double growAt() {
    return table.shape().holdsParts() ? PARTS_GROW_AT : ENTRIES_GROW_AT;
  }

  /** Starts to grow into the shape that the table would get if it were full. */
  private void startGrowth(int largestChunks) {
    long entries = (long) (table.entryCount() / growAt());
    long chunks = (long) (table.chunkCount() / growAt());
    startResize(grownFor(entries, chunks, largestChunks), space);
  }

  private Resize startResize(TableShape shape, DiskSpace room) {
    behind = false;
    resize = new Resize(table, PendingTable.start(files, room, shape));
    return resize;
  }

  /** Copies what is left and moves. False if it does not fit: then nothing has changed. */
  private boolean finished(Resize running) {
    try {
      boolean fits = running.finish();
      if (fits) {
        moveInto(running.target().get());
      }
      return fits;
    } finally {
      cancelResize();
    }
  }

  private void follow(Resize running, byte[] key, long keyHash, HeapBytes value) {
    if (running.put(key, keyHash, value)) {
      double fill = fillAt(keyHash);
      behind |= fill >= Resize.FILL_LIMIT;
      advance(running, running.workFor(key.length + value.size(), fill));
    } else {
      postponeResize();
    }
  }

  private void advance(Resize running, long work) {
    try {
      if ((behind || running.target().isReady()) && !running.advance(work)) {
        postponeResize();
      } else if (running.isComplete()) {
        moveInto(running.target().get());
      }
    } catch (StoreFullException noFile) {
      postponeResize();
    }
  }

  /**
   * The next attempt comes when the table is full, or with the next window of the shrink policy.
   */
  private void postponeResize() {
    cancelResize();
    growsGradually = false;
  }

  private void cancelResize() {
    if (resize != null) {
      resize.target().discard();
      resize = null;
    }
  }

  private void moveInto(FixedTable target) {
    resize = null;
    if (published) {
      target.publish();
      files.background().execute(table::close);
      file.moveTo(target.path(), files.background());
    } else {
      files.background().execute(table::discard);
    }
    table = target;
    finder = target.finder();
    resizeCount++;
    generation++;
    growsGradually = isLarge(target);
    shrinking = new ShrinkPolicy(/* presized= */ false);
  }

  private static boolean isLarge(FixedTable table) {
    return table.shape().slices() >= GRADUAL_SLICES_MIN
        || table.shape().capacityBytes() >= GRADUAL_BYTES_MIN;
  }

  /** Forgets the key. Nothing happens if it is not there. */
  void remove(byte[] key) {
    file.markDirty();
    table.remove(key);
    if (resize != null) {
      resize.remove(key);
    }
  }

  /** Forgets everything, in a small new file if there is room for one. */
  void clear(TableShape initial) {
    generation++;
    file.markDirty();
    cancelResize();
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

  /** Estimates whether so much more fits into the present file. */
  boolean fits(long moreEntries, long moreBytes) {
    TableShape shape = table.shape();
    return entryCount() + moreEntries <= fullAt() * shape.entriesPerSlice() * shape.slices()
        && takenBytes() + moreBytes <= fullAt() * shape.capacityBytes();
  }

  private double fullAt() {
    return isLarge(table) ? FULL_AT : SMALL_FULL_AT;
  }

  /** Maps a slice for writing if a good part of the file will be written anyway. */
  boolean expectWrites(long touchedBytes, long fromPlace, int slice) {
    int fromChunk = fromPlace >>> Integer.SIZE == generation ? (int) fromPlace : 0;
    long fileBytes = table.shape().fileBytes();
    return touchedBytes >= fileBytes / MAPPED_FOR_WRITING_FROM_PART
        && !space.isMemoryScarce()
        && (slice > 0 || DiskSpace.of(files.directory(), AMPLE_FREE_BYTES).hasRoomFor(fileBytes))
        && table.mapForWriting(slice, fromChunk);
  }

  /** Starts to grow if little more {@link #fits}. */
  void growIfNearlyFull() {
    if (resize == null && table.fill() > fullAt() - NEARLY_FULL_MARGIN) {
      if (isLarge(table)) {
        startGrowth(0);
      } else {
        startResize(grownFor(table.entryCount(), table.chunkCount(), 0), space);
      }
    }
  }

  long entryCount() {
    return table.entryCount();
  }

  /** Bytes that the entries take. */
  long takenBytes() {
    return table.takenBytes();
  }

  long resizeCount() {
    return resizeCount;
  }

  int slices() {
    return table.shape().scanSlices();
  }

  /** Before the first entry of a slice; good until the table changes. */
  SliceCursor cursor(int slice) {
    return table.cursor(slice);
  }

  TableFile file() {
    return file;
  }

  void sync() {
    file.sync();
  }

  void close() {
    cancelResize();
    file.close();
    table.close();
  }

  void drop(Executor deleter) {
    cancelResize();
    if (published) {
      deleter.execute(table::close);
      file.drop(deleter);
    } else {
      deleter.execute(table::discard);
    }
  }
}
