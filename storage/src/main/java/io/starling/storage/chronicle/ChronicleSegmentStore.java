package io.starling.storage.chronicle;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.mapfile.EntryFinder;
import io.starling.storage.mapfile.Prefetch;
import io.starling.storage.mapfile.SliceCursor;
import io.starling.storage.mapfile.StoredValue;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.Lookup;
import io.starling.storage.record.RecordLayout;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.EntrySize;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.SliceImage;
import io.starling.storage.segment.StoreExtent;
import io.starling.storage.segment.StoreFailedException;
import io.starling.storage.segment.StoreFullException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A store on Chronicle Map: one table of entries and, once a value is larger than 16 KiB, one of
 * parts of large values.
 *
 * <p>Every read checks the checksum. {@link #get} and {@link #header} throw {@link
 * DamagedEntryException}; a scan passes over a damaged entry and reports its key to the listener.
 * When mapped memory fails, every call from then on throws {@link StoreFailedException}, and other
 * stores are not affected.
 *
 * <p>A table grows and shrinks by being copied into another file ({@link ChronicleTable}).
 */
public final class ChronicleSegmentStore implements SegmentStore {
  /** Values above this lie in parts. */
  public static final int INLINE_LENGTH_MAX = 16 * 1024;

  private final TableFiles files;
  private final DiskSpace space;
  private final Consumer<Key> damageListener;
  private final ChronicleTable entries;
  private volatile @Nullable ValueParts parts;
  private @Nullable InternalError failure;
  private boolean closed;
  private long usedBytes;

  private final RecordWriter writer = new RecordWriter();
  private final RecordReader held = new RecordReader();

  ChronicleSegmentStore(
      TableFiles files,
      DiskSpace space,
      Consumer<Key> damageListener,
      ChronicleTable entries,
      @Nullable ValueParts parts,
      long usedBytes) {
    this.files = files;
    this.space = space;
    this.damageListener = damageListener;
    this.entries = entries;
    this.parts = parts;
    this.usedBytes = usedBytes;
  }

  @Override
  public @Nullable Entry get(Key key) {
    checkUsable();
    try {
      StoredValue found = lookUp(key);
      if (found == null) {
        return null;
      }
      EntryHeader header = intactHeader(key);
      return new Entry(header, verifiedValue(key, header, held, found));
    } catch (InternalError e) {
      throw failed(e);
    }
  }

  @Override
  public @Nullable EntryHeader header(Key key) {
    checkUsable();
    try {
      return lookUp(key) == null ? null : intactHeader(key);
    } catch (InternalError e) {
      throw failed(e);
    }
  }

  /** Reads only the parts in the range. If one is unsound, the hash of the whole value decides. */
  @Override
  public byte[] range(Key key, int from, int to) {
    checkUsable();
    try {
      ValueParts at = parts;
      byte[] range =
          at != null && lookUp(key) != null && held.intact() && held.inParts()
              ? at.range(held.partsId(), held.valueLength(), from, to)
              : null;
      return range == null ? SegmentStore.super.range(key, from, to) : range;
    } catch (InternalError e) {
      throw failed(e);
    }
  }

  @Override
  public boolean find(Lookup lookup, boolean withValue) {
    checkUsable();
    try {
      EntryFinder finder = entries.finder();
      if (!finder.find(lookup.keyBytes, lookup.keyOffset, lookup.keyLength, lookup.keyHash)) {
        return false;
      }
      if (!RecordReader.readHead(finder, lookup)) {
        throw new DamagedEntryException(lookup.key());
      }
      if (!lookup.inParts) {
        lookup.setPlace(entries.placeOfFound());
      }
      if (withValue) {
        readValue(finder, lookup);
      }
      return true;
    } catch (InternalError e) {
      throw failed(e);
    }
  }

  private void readValue(StoredValue stored, Lookup lookup) {
    int length = lookup.valueLength;
    byte[] value =
        lookup.inParts
            ? partsOf(lookup.key(), lookup.partsId(), length)
            : RecordReader.inlineValue(stored, length);
    if (Entry.hashValue(value) != lookup.valueHash) {
      throw new DamagedEntryException(lookup.key());
    }
    lookup.setValue(value);
  }

  @Override
  public void prefetch(long keyHash, long place, Prefetch group) {
    if (failure == null && !closed) {
      entries.prefetch(keyHash, place, group);
    }
  }

  @Override
  public boolean fits(long moreEntries, long moreBytes, int longestValue) {
    if (longestValue <= INLINE_LENGTH_MAX) {
      return entries.fits(moreEntries, moreBytes);
    }
    ValueParts at = parts;
    return at != null && at.table().fits(0, moreBytes) && entries.fits(moreEntries, 0);
  }

  @Override
  public void growIfNearlyFull() {
    ValueParts at = parts;
    if (isUsable()) {
      entries.growIfNearlyFull();
      if (at != null) {
        at.table().growIfNearlyFull();
      }
    }
  }

  @Override
  public boolean expectWrites(long touchedBytes, long fromPlace, int step) {
    return isUsable() && entries.expectWrites(touchedBytes, fromPlace, step);
  }

  /** Finds the record of a key and reads its head. */
  private @Nullable StoredValue lookUp(Key key) {
    StoredValue found = entries.find(key.bytes(), key.placementHash());
    if (found != null) {
      held.read(key.bytes(), found);
    }
    return found;
  }

  private EntryHeader intactHeader(Key key) {
    if (!held.intact()) {
      throw new DamagedEntryException(key);
    }
    return held.header();
  }

  @Override
  public void put(Key key, Entry entry) {
    EntrySize.check(key.length(), entry.value().length);
    checkUsable();
    try {
      if (entry.value().length <= INLINE_LENGTH_MAX) {
        replace(key, entry.value().length, writer.withValue(key, entry));
      } else {
        putInParts(key, entry.header(), entry.value(), 0);
      }
    } catch (InternalError e) {
      throw failed(e);
    }
  }

  @Override
  public void put(EntryRecord record, long place) {
    checkUsable();
    try {
      if (entries.overwriteAt(place, record)) {
        return;
      }
      EntrySize.check(record.keyLength, record.valueLength);
      if (record.valueLength > INLINE_LENGTH_MAX) {
        putInParts(record.key(), record.header(), record.keyBytes, record.valueOffset());
      } else {
        replace(record.key(), record.valueLength, writer.withValue(record));
      }
    } catch (InternalError e) {
      throw failed(e);
    }
  }

  private void putInParts(Key key, EntryHeader header, byte[] bytes, int valueOffset) {
    int length = header.valueLength();
    ValueParts target = partsForWriting(length);
    long id = target.write(bytes, valueOffset, length);
    try {
      replace(key, length, writer.withParts(key, header, id));
    } catch (StoreFullException full) {
      target.remove(id, length);
      throw full;
    }
  }

  private void replace(Key key, int valueLength, HeapBytes record) {
    boolean replaces = lookUp(key) != null;
    entries.putLookedUp(key.bytes(), key.placementHash(), record, replaces);
    writer.release();
    usedBytes += EntrySize.of(key, valueLength);
    if (replaces) {
      forgetHeld(key);
    }
  }

  @Override
  public void remove(Key key) {
    checkUsable();
    try {
      if (lookUp(key) != null) {
        entries.remove(key.bytes());
        forgetHeld(key);
      }
    } catch (InternalError e) {
      throw failed(e);
    }
  }

  /** Takes off what the last lookup saw and what is gone now, its parts included. */
  private void forgetHeld(Key key) {
    usedBytes -= EntrySize.of(key, held.valueLength());
    ValueParts at = parts;
    if (held.intact() && held.inParts() && at != null) {
      at.remove(held.partsId(), held.valueLength());
    }
  }

  @Override
  public void clear() {
    checkUsable();
    try {
      entries.clear(TableShape.ENTRIES);
      ValueParts at = parts;
      if (at != null) {
        at.table().clear(TableShape.PARTS);
      }
      usedBytes = 0;
    } catch (InternalError e) {
      throw failed(e);
    }
  }

  @Override
  public long entryCount() {
    return entries.entryCount();
  }

  @Override
  public long usedBytes() {
    return usedBytes;
  }

  @Override
  public StoreExtent extent() {
    return new StoreExtent(entries.entryCount(), entries.takenBytes());
  }

  @Override
  public long resizeCount() {
    return entries.resizeCount();
  }

  @Override
  public int sliceCount() {
    return entries.slices();
  }

  @Override
  public void scan(int slice, EntryVisitor visitor) {
    scanRecords(slice, /* onlyTombstones= */ false, visitor);
  }

  @Override
  public void scanTombstones(int slice, EntryVisitor visitor) {
    scanRecords(slice, /* onlyTombstones= */ true, visitor);
  }

  private void scanRecords(int slice, boolean onlyTombstones, EntryVisitor visitor) {
    checkUsable();
    RecordReader record = new RecordReader();
    try {
      SliceCursor at = entries.cursor(slice);
      boolean wanted = true;
      while (wanted && at.next()) {
        if (!onlyTombstones || RecordLayout.isTombstone(at.byteAt(RecordLayout.FLAGS))) {
          wanted = visited(at, record, visitor);
        }
      }
    } catch (InternalError e) {
      throw failed(e);
    }
  }

  @Override
  public SliceImage image(int slice) {
    checkUsable();
    try {
      return new PackedSlice(entries.cursor(slice));
    } catch (InternalError e) {
      throw failed(e);
    }
  }

  private boolean visited(SliceCursor at, RecordReader record, EntryVisitor visitor) {
    Key key = Key.of(at.key());
    record.read(key.bytes(), at);
    if (!record.intact()) {
      damageListener.accept(key);
      return true;
    }
    EntryHeader header = record.header();
    return visitor.visit(key, header, () -> verifiedValue(key, header, record, at));
  }

  @Override
  public void sync() {
    ValueParts at = parts;
    if (at != null) {
      at.table().sync();
    }
    entries.sync();
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    entries.close();
    ValueParts at = parts;
    if (at != null) {
      at.table().close();
    }
  }

  /** Does a bounded step of a resize, or {@code starts} one. Returns whether there was work. */
  boolean maintain(long now, boolean starts) {
    ValueParts at = parts;
    try {
      return isUsable()
          && (entries.maintain(now, starts) || (at != null && at.table().maintain(now, starts)));
    } catch (InternalError e) {
      // The next read or write reports it to the owner, who replaces the store.
      failure = e;
      return false;
    }
  }

  @Override
  public boolean catchUp() {
    ValueParts at = parts;
    try {
      return isUsable() && (entries.catchUp() || (at != null && at.table().catchUp()));
    } catch (InternalError e) {
      throw failed(e);
    }
  }

  /** Whether a file that a resize has replaced is still on disk. Any thread. */
  public boolean hasReplacedFiles() {
    return tableFiles().anyMatch(TableFile::hasReplacedFile);
  }

  /**
   * Syncs the store if that lets replaced files be deleted. Blocks and fails like {@link #sync}.
   */
  public void deleteReplacedFiles() {
    if (hasReplacedFiles()) {
      sync();
      // This sync has not waited for the owner's turn to end, so no checkpoint may rely on it.
      tableFiles().forEach(TableFile::markDirty);
    }
  }

  private Stream<TableFile> tableFiles() {
    ValueParts at = parts;
    return at == null ? Stream.of(entries.file()) : Stream.of(entries.file(), at.table().file());
  }

  /** Gives the files of a prepared store their names, so that a restart finds them. */
  void publish() {
    entries.publish();
    ValueParts at = parts;
    if (at != null) {
      at.table().publish();
    }
  }

  /** Closes the store, and has its files deleted. */
  void drop(Executor deleter) {
    closed = true;
    entries.drop(deleter);
    ValueParts at = parts;
    if (at != null) {
      at.table().drop(deleter);
    }
  }

  /** The segment whose entries these are. */
  public int segment() {
    return files.segment();
  }

  private ValueParts partsForWriting(int valueLength) {
    ValueParts at = parts;
    if (at == null) {
      at =
          new ValueParts(
              ChronicleTable.prepare(
                  files.ofKind(TableFiles.PARTS), space, TableShape.partsFor(valueLength)));
      if (entries.isPublished()) {
        at.table().publish();
      }
      parts = at;
    }
    return at;
  }

  private byte[] partsOf(Key key, long id, int length) {
    ValueParts at = parts;
    byte[] value = at == null ? null : at.read(id, length);
    if (value == null) {
      throw new DamagedEntryException(key);
    }
    return value;
  }

  private byte[] verifiedValue(Key key, EntryHeader header, RecordReader record, StoredValue at) {
    byte[] value =
        record.inParts()
            ? partsOf(key, record.partsId(), record.valueLength())
            : record.inlineValue(at);
    if (Entry.hashValue(value) != header.valueHash()) {
      throw new DamagedEntryException(key);
    }
    return value;
  }

  private boolean isUsable() {
    return failure == null && !closed;
  }

  private void checkUsable() {
    if (failure != null) {
      throw failed(failure);
    }
    if (closed) {
      throw new IllegalStateException("the store of segment " + segment() + " is closed");
    }
  }

  private StoreFailedException failed(InternalError error) {
    failure = error;
    return new StoreFailedException(
        "could not access the mapped files of segment " + segment(), error);
  }
}
