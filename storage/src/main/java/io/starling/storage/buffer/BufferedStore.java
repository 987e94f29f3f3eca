package io.starling.storage.buffer;

import static io.starling.storage.buffer.EntryBuffer.ABSENT;

import io.starling.storage.chronicle.ChronicleSegmentStore;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.mapfile.Prefetch;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.Lookup;
import io.starling.storage.record.WriteScratch;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.EntrySize;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.SliceImage;
import io.starling.storage.segment.StoreCannotGrowException;
import io.starling.storage.segment.StoreExtent;
import io.starling.storage.segment.StoreFailedException;
import io.starling.storage.segment.StoreFullException;
import io.starling.storage.segment.StoreUnavailableException;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A store in three layers, newest first: open changes, sealed changes that await a journal sync,
 * and the map. {@link WriteBehind} moves changes down. Readers see all three as one store.
 */
final class BufferedStore implements SegmentStore {
  static final int GROUP_ENTRIES = 32;
  private static final int GROUP_BYTES = 256 << 10;

  /** What a resize counts for in a step. Small maps grow at once, and many at the same time. */
  private static final int RESIZE_BYTES = 128 << 10;

  /** A map grows into a new file of at most about this many times its content. */
  private static final int GROWTH_FACTOR = 3;

  private static final long FILE_BYTES_MIN = 1 << 20;

  private final SegmentStore map;
  private final WriteBehind owner;
  private @Nullable BufferedChanges open;
  private @Nullable BufferedChanges sealed;
  private boolean writesThrough;
  private int nextSealed;

  /** Whether the map has yet to be cleared for the sealed changes. */
  private boolean clearDue;

  private long pageOwner = PageCache.NO_OWNER;
  private long entryCount;
  private long usedBytes;

  /** Why the map last refused a change that is still buffered. */
  private @Nullable StoreFullException refusal;

  private boolean refusedInRound;
  private @Nullable StoreFailedException failure;

  BufferedStore(SegmentStore map, WriteBehind owner) {
    this.map = map;
    this.owner = owner;
    countMap();
  }

  private void countMap() {
    entryCount = map.entryCount();
    usedBytes = map.usedBytes();
  }

  @Override
  public @Nullable Entry get(Key key) {
    if (isClean()) {
      return map.get(key);
    }
    Lookup lookup = owner.lookup().of(key);
    Entry entry =
        find(lookup, /* withValue= */ true) ? new Entry(lookup.header(), lookup.value()) : null;
    lookup.release();
    return entry;
  }

  @Override
  public byte @Nullable [] hotPage(Key key) {
    PageCache cache = owner.pages();
    if (pageOwner == PageCache.NO_OWNER) {
      pageOwner = cache.newOwner();
    }
    byte[] page = failure == null ? cache.get(pageOwner, key) : null;
    if (page == null) {
      page = SegmentStore.super.hotPage(key);
      if (page != null) {
        cache.put(pageOwner, key, page);
      }
    }
    return page;
  }

  @Override
  public @Nullable EntryHeader header(Key key) {
    Lookup lookup = owner.lookup().of(key);
    return find(lookup, /* withValue= */ false) ? lookup.header() : null;
  }

  @Override
  public boolean find(Lookup lookup, boolean withValue) {
    if (failure != null) {
      throw failure;
    }
    BufferedChanges layer = open;
    if (layer != null) {
      int at = layer.find(lookup);
      if (at != ABSENT) {
        lookup.setPlace(layer.buffer().place(at));
        return layer.read(at, owner.view(), lookup, withValue);
      }
      if (layer.clears()) {
        return false;
      }
    }
    layer = sealed;
    if (layer != null) {
      // The drain may move the entry, so it has no known place.
      int at = layer.find(lookup);
      if (at != ABSENT) {
        return layer.read(at, owner.view(), lookup, withValue);
      }
      if (clearDue) {
        return false;
      }
    }
    return map.find(lookup, withValue);
  }

  @Override
  public byte[] range(Key key, int from, int to) {
    BufferedChanges layer = open != null && open.hides(key) ? open : sealed;
    int at = layer == null ? ABSENT : layer.find(key);
    if (layer == null || at == ABSENT) {
      return map.range(key, from, to);
    }
    EntryRecord record = layer.buffer().read(at, owner.view());
    Objects.checkFromToIndex(from, to, record.valueLength);
    return Arrays.copyOfRange(
        record.keyBytes, record.valueOffset() + from, record.valueOffset() + to);
  }

  private boolean hidesMap() {
    return (open != null && open.clears()) || clearDue;
  }

  /** Whether the map's entry of this key is superseded. */
  boolean hides(Key key) {
    return hidesMap()
        || (open != null && open.find(key) != ABSENT)
        || (sealed != null && sealed.find(key) != ABSENT);
  }

  @Override
  public void prefetch(long keyHash, long place, Prefetch group) {
    if (open != null) {
      open.prefetch(keyHash, group);
    }
    if (sealed != null) {
      sealed.prefetch(keyHash, group);
    }
    map.prefetch(keyHash, place, group);
  }

  @Override
  public WriteScratch scratch() {
    return owner.scratch();
  }

  @Override
  public boolean admit(long growthBytes, int longestValue) {
    if (writesThrough) {
      return false;
    }
    if (failure != null) {
      throw failure;
    }
    owner.requireRoom();
    // A large value is written before the one that it replaces is freed.
    long needed =
        longestValue > ChronicleSegmentStore.INLINE_LENGTH_MAX
            ? Math.max(growthBytes, longestValue)
            : growthBytes;
    if (needed > 0) {
      if (refusal != null) {
        throw lacksSpace() ? new StoreCannotGrowException() : refusal;
      }
      long bytes = usedBytes + needed;
      if (GROWTH_FACTOR * bytes + FILE_BYTES_MIN > owner.disk().spareBytes()
          && !map.fits(entryCount + 1 - map.entryCount(), bytes - map.usedBytes(), longestValue)) {
        throw new StoreCannotGrowException();
      }
    }
    return true;
  }

  @Override
  public void writeThrough(boolean wanted) {
    if (wanted && !isClean()) {
      throw new IllegalStateException("the store has buffered changes");
    }
    writesThrough = wanted;
  }

  @Override
  public void put(Key key, Entry entry) {
    EntrySize.check(key.length(), entry.value().length);
    replace(Lookup.of(key, readableHeader(key)), EntryRecord.of(key, entry));
  }

  @Override
  public void replace(Lookup held, EntryRecord record) {
    if (pageOwner != PageCache.NO_OWNER && record.keyLength == StoredKeys.PAGE_KEY_LENGTH) {
      owner.pages().evict(pageOwner, record.keyHash);
    }
    if (writesThrough) {
      map.put(record, Lookup.NO_PLACE);
      countMap();
      return;
    }
    EntrySize.check(record.keyLength, record.valueLength);
    if (held.present) {
      buffer(record, held.placeFor(record));
      usedBytes += record.valueLength - held.valueLength;
    } else {
      buffer(record, Lookup.NO_PLACE);
      entryCount++;
      usedBytes += EntrySize.of(record);
    }
  }

  /** A tombstone leaves the map at once: that changes no value, and a purge removes millions. */
  @Override
  public void remove(Key key) {
    owner.pages().evict(pageOwner, key.placementHash());
    EntryHeader held = readableHeader(key);
    if (writesThrough || (held != null && held.isTombstone() && !hides(key))) {
      map.remove(key);
    } else {
      BufferedChanges layer = openLayer();
      layer.buffer().forget(layer.chain(), key);
      owner.buffered();
    }
    discount(key, held);
  }

  /** A damaged entry is miscounted until the buffers are empty. */
  private @Nullable EntryHeader readableHeader(Key key) {
    try {
      return header(key);
    } catch (DamagedEntryException damaged) {
      return null;
    }
  }

  private void discount(Key key, @Nullable EntryHeader held) {
    if (held != null) {
      entryCount--;
      usedBytes -= EntrySize.of(key, held);
    }
  }

  private void buffer(EntryRecord record, long place) {
    (open == null ? openLayer() : open).put(record, place);
    owner.buffered();
  }

  private BufferedChanges openLayer() {
    if (open == null) {
      open = new BufferedChanges(owner.openBuffer(), /* clears= */ false);
    }
    return open;
  }

  @Override
  public void clear() {
    pageOwner = PageCache.NO_OWNER;
    if (writesThrough) {
      map.clear();
    } else {
      open = new BufferedChanges(owner.openBuffer(), /* clears= */ true);
      owner.buffered();
      owner.hurry();
    }
    entryCount = 0;
    usedBytes = 0;
  }

  @Override
  public long entryCount() {
    return entryCount;
  }

  @Override
  public long usedBytes() {
    return usedBytes;
  }

  @Override
  public StoreExtent extent() {
    long taken = hidesMap() ? usedBytes : map.extent().bytes() + usedBytes - map.usedBytes();
    return new StoreExtent(entryCount, Math.max(0, taken));
  }

  @Override
  public int sliceCount() {
    return map.sliceCount();
  }

  @Override
  public void scan(int slice, EntryVisitor visitor) {
    if (failure != null) {
      throw failure;
    }
    if (isClean()) {
      map.scan(slice, visitor);
      return;
    }
    BufferedChanges top = open;
    if (top != null && (!top.scan(slice, sliceCount(), visitor) || top.clears())) {
      return;
    }
    EntryVisitor belowOpen =
        (key, header, value) ->
            (top != null && top.hides(key)) || visitor.visit(key, header, value);
    if ((sealed == null || sealed.scan(slice, sliceCount(), belowOpen)) && !clearDue) {
      map.scan(slice, (key, header, value) -> hides(key) || visitor.visit(key, header, value));
    }
  }

  /** Keys with buffered changes are omitted. */
  @Override
  public SliceImage image(int slice) {
    Set<Key> buffered = new LinkedHashSet<>();
    if (open != null) {
      open.collectKeys(slice, sliceCount(), buffered);
    }
    if (sealed != null) {
      sealed.collectKeys(slice, sliceCount(), buffered);
    }
    SliceImage mapped = hidesMap() ? (entries, omitted) -> {} : map.image(slice);
    return (entries, omitted) -> {
      mapped.read(
          (key, entry) -> {
            if (!buffered.contains(key)) {
              entries.accept(key, entry);
            }
          },
          key -> {
            if (!buffered.contains(key)) {
              omitted.accept(key);
            }
          });
      buffered.forEach(omitted);
    };
  }

  /** Syncs the map. Buffered changes are durable through the journal only. */
  @Override
  public void sync() {
    map.sync();
  }

  @Override
  public void close() {
    map.close();
  }

  boolean isClean() {
    return open == null && sealed == null;
  }

  /** Whether the map has refused changes, whose journal records must therefore be kept. */
  boolean isStuck() {
    return refusal != null || failure != null;
  }

  boolean lacksSpace() {
    return refusal != null && !(refusal instanceof StoreUnavailableException);
  }

  /** Seals the open changes; false if there is nothing to drain. */
  boolean seal() {
    BufferedChanges layer = failure == null ? open : null;
    open = null;
    sealed = layer;
    if (layer == null) {
      return false;
    }
    clearDue = layer.clears();
    refusedInRound = false;
    nextSealed = layer.buffer().first(layer.chain());
    return true;
  }

  boolean isDraining() {
    return sealed != null;
  }

  /**
   * Writes some sealed changes to the map, and returns their size. Their records must be synced.
   */
  long drain(Prefetch prefetch) {
    try {
      if (clearDue) {
        map.clear();
        clearDue = false;
        return GROUP_BYTES / 4; // It may have created a file.
      }
      if (map.catchUp()) {
        return WriteBehind.STEP_BYTES;
      }
      long resizes = map.resizeCount();
      long usedBefore = map.usedBytes();
      long bytes = drainGroup(Objects.requireNonNull(sealed).buffer(), prefetch);
      bytes += RESIZE_BYTES * (map.resizeCount() - resizes);
      bytes += Math.max(0, usedBefore - map.usedBytes()); // Freed room is zeroed.
      if (nextSealed == ABSENT) {
        endDrain();
      }
      return bytes;
    } catch (StoreFailedException failed) {
      // Reads fail from now on, and the journal keeps the changes.
      failure = failed;
      sealed = null;
      return 0;
    }
  }

  private long drainGroup(EntryBuffer buffer, Prefetch prefetch) {
    int count = 0;
    for (int at = nextSealed; at != ABSENT && count < GROUP_ENTRIES; at = buffer.next(at)) {
      map.prefetch(buffer.keyHash(at), buffer.place(at), prefetch);
      count++;
    }
    prefetch.run();
    EntryRecord record = owner.drained();
    long bytes = 0;
    for (; count > 0 && bytes < GROUP_BYTES; count--) {
      buffer.read(nextSealed, record);
      long place = buffer.place(nextSealed);
      if (place == EntryBuffer.REMOVAL) {
        map.remove(record.key());
      } else {
        write(record, place);
      }
      bytes += record.end - record.start;
      nextSealed = buffer.next(nextSealed);
    }
    return bytes;
  }

  private void write(EntryRecord record, long place) {
    try {
      map.put(record, place);
    } catch (StoreFullException full) {
      writeIntoReserve(record);
    }
  }

  /** What does not fit joins the open changes, where a later delete or flush can supersede it. */
  private void writeIntoReserve(EntryRecord record) {
    try {
      owner.disk().usingReserve(() -> map.put(record, Lookup.NO_PLACE));
    } catch (StoreFullException full) {
      refusal = full;
      refusedInRound = true;
      if (open == null || !open.hides(record.key())) {
        buffer(record, Lookup.NO_PLACE);
      }
    }
  }

  private void endDrain() {
    sealed = null;
    if (!refusedInRound) {
      refusal = null;
    }
    if (open == null) {
      countMap();
    }
  }
}
