package io.starling.storage.buffer;

import static io.starling.storage.buffer.EntryBuffer.ABSENT;

import io.starling.storage.chronicle.ChronicleSegmentStore;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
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
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A store in three layers, newest first: open changes, sealed changes that await a journal sync,
 * and the map. {@link WriteBehind} moves changes down. Readers see all three as one store.
 */
final class BufferedStore implements SegmentStore {
  private static final Entry FORGOTTEN = Entry.tombstone(Version.ZERO, 0);

  private final int segment;
  private final SegmentStore map;
  private final WriteBehind owner;
  private final MapRoom room;
  private @Nullable BufferedChanges open;
  private @Nullable Drain sealed;
  private boolean writesThrough;
  private int lastCount;
  private long pageOwner = PageCache.NO_OWNER;
  private long entryCount;
  private long usedBytes;

  /** Why the map last refused a change that is still buffered. */
  private @Nullable StoreFullException refusal;

  private @Nullable StoreFailedException failure;
  private boolean discarded;

  /** Of the journal, before the oldest change that a failure has kept from the map. */
  private long lostPosition = Long.MAX_VALUE;

  BufferedStore(int segment, SegmentStore map, WriteBehind owner) {
    this.segment = segment;
    this.map = map;
    this.owner = owner;
    this.room = new MapRoom(map);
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
      int at = layer.buffer.find(lookup);
      if (at != ABSENT) {
        long place = layer.buffer.place(at);
        lookup.setPlace(place);
        return layer.read(at, place, lookup, withValue);
      }
      if (layer.clears) {
        return false;
      }
    }
    if (sealed != null) {
      // The drain may move the entry, so it has no known place.
      layer = sealed.changes;
      int at = layer.buffer.find(lookup);
      if (at != ABSENT) {
        return layer.read(at, layer.buffer.place(at), lookup, withValue);
      }
      if (sealed.hidesMap()) {
        return false;
      }
    }
    return map.find(lookup, withValue);
  }

  @Override
  public byte[] range(Key key, int from, int to) {
    if (open != null && open.has(key)) {
      return open.range(key, from, to);
    }
    return sealed != null && sealed.changes.has(key)
        ? sealed.changes.range(key, from, to)
        : map.range(key, from, to);
  }

  private boolean hidesMap() {
    return (open != null && open.clears) || (sealed != null && sealed.hidesMap());
  }

  /** Whether the map's entry of this key is superseded. */
  boolean hides(Key key) {
    return hidesMap()
        || (open != null && open.has(key))
        || (sealed != null && sealed.changes.has(key));
  }

  @Override
  public void prefetch(long keyHash, long place, Prefetch group) {
    if (open != null) {
      open.buffer.prefetch(keyHash, group);
    }
    if (sealed != null) {
      sealed.changes.buffer.prefetch(keyHash, group);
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
      if (!room.canHold(
          entryCount + 1, usedBytes + needed, longestValue, owner.disk().spareBytes())) {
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
      if (record.valueLength + held.valueLength > ChronicleSegmentStore.INLINE_LENGTH_MAX) {
        room.replace(held.valueLength, record.valueLength);
      }
    } else {
      buffer(record, Lookup.NO_PLACE);
      entryCount++;
      usedBytes += EntrySize.of(record);
      room.replace(0, record.valueLength);
    }
  }

  /**
   * Unless the buffers have room, a tombstone leaves the map at once: that changes no value, and a
   * purge removes millions.
   */
  @Override
  public void remove(Key key) {
    owner.pages().evict(pageOwner, key.placementHash());
    EntryHeader held = readableHeader(key);
    if (writesThrough
        || (held != null && held.isTombstone() && !owner.isRelaxed() && !hides(key))) {
      map.remove(key);
    } else {
      buffer(EntryRecord.of(key, FORGOTTEN), EntryBuffer.REMOVAL);
      room.replace(held == null ? 0 : held.valueLength(), 0);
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
    BufferedChanges layer = open == null ? openLayer(/* clears= */ false) : open;
    owner.buffered(layer.put(record, place));
  }

  /** Replaces the open changes, if there are any. */
  private BufferedChanges openLayer(boolean clears) {
    if (discarded) {
      throw new IllegalStateException("the store of segment " + segment + " is closed");
    }
    long from = open == null ? owner.recentPosition() : open.fromPosition;
    freeOpen();
    EntryBuffer buffer = new EntryBuffer(map.sliceCount(), lastCount, owner.probe());
    open = new BufferedChanges(buffer, owner.probe(), clears, from);
    owner.buffered(buffer.bytes());
    return open;
  }

  @Override
  public void clear() {
    pageOwner = PageCache.NO_OWNER;
    if (writesThrough) {
      map.clear();
    } else {
      openLayer(/* clears= */ true);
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
    if (top != null && (!top.scan(slice, sliceCount(), visitor) || top.clears)) {
      return;
    }
    EntryVisitor belowOpen =
        (key, header, value) ->
            (top != null && top.hides(key)) || visitor.visit(key, header, value);
    if ((sealed == null || sealed.changes.scan(slice, sliceCount(), belowOpen)) && !hidesMap()) {
      map.scan(slice, (key, header, value) -> hides(key) || visitor.visit(key, header, value));
    }
  }

  @Override
  public SliceImage image(int slice) {
    SliceImage image = hidesMap() ? (entries, omitted) -> {} : map.image(slice);
    if (sealed != null && (open == null || !open.clears)) {
      image = sealed.changes.over(image, slice, sliceCount());
    }
    return open == null ? image : open.over(image, slice, sliceCount());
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

  int segment() {
    return segment;
  }

  /** Of the open changes. */
  long bufferedBytes() {
    return open == null ? 0 : open.buffer.bytes();
  }

  /** An estimate of the pages that writing all changes would dirty, in bytes. */
  long drainCost() {
    long touched = open == null ? 0 : Drain.touchedBytes(open.buffer);
    return Math.min(
        usedBytes, touched + (sealed == null ? 0 : Drain.touchedBytes(sealed.changes.buffer)));
  }

  /** The open changes and what they delete, relative to the size of the map. */
  double changedShare() {
    long mapped = hidesMap() ? 0 : map.usedBytes();
    return (double) (bufferedBytes() + Math.max(0, mapped - usedBytes)) / Math.max(1, mapped);
  }

  /**
   * Whether the open changes need a larger file. They must not wait then: the disk may fill up, and
   * a restart could not replay them.
   */
  boolean outgrowsMap() {
    return open != null && room.isOutgrownBy(entryCount, usedBytes);
  }

  /** Of the journal, before the oldest change that the map lacks; the maximum if there is none. */
  long unappliedPosition() {
    long position = open == null ? lostPosition : Math.min(lostPosition, open.fromPosition);
    return sealed == null ? position : Math.min(position, sealed.changes.fromPosition);
  }

  /** Seals the open changes; false if there is nothing to drain. See {@link Drain}. */
  boolean seal(long position, boolean makesRoom) {
    if (failure != null) {
      freeOpen();
    }
    if (open == null) {
      return false;
    }
    sealed =
        new Drain(
            open, map, owner.disk(), position, makesRoom && outgrowsMap(), !owner.isStopped());
    lastCount = open.buffer.count();
    open = null;
    room.reset();
    return true;
  }

  boolean isDraining() {
    return sealed != null;
  }

  boolean hasBegunDraining() {
    return sealed != null && sealed.hasBegun();
  }

  /** Writes some sealed changes to the map, and returns the work in bytes. */
  long drain(Drain.Scratch scratch) {
    Drain drain = Objects.requireNonNull(sealed);
    EntryBuffer buffer = drain.changes.buffer;
    long before = buffer.bytes();
    try {
      long work = drain.step(scratch, (record, full) -> keep(record, full, drain));
      owner.released(before - buffer.bytes());
      return drain.isComplete() ? work + finish(drain) : work;
    } catch (StoreFailedException failed) {
      // Reads fail from now on, and the journal keeps the changes.
      failure = failed;
      lostPosition = unappliedPosition();
      freeSealed();
      return 0;
    }
  }

  /** What does not fit joins the open changes, where a later delete or flush can supersede it. */
  private void keep(EntryRecord record, StoreFullException full, Drain drain) {
    refusal = full;
    if (open == null || !open.hides(record.key())) {
      buffer(record, Lookup.NO_PLACE);
    }
    open = Objects.requireNonNull(open).reachingBackTo(drain.changes.fromPosition);
  }

  private long finish(Drain drain) {
    long work = drain.finish(segment);
    freeSealed();
    if (!drain.wasRefused()) {
      refusal = null;
    }
    if (open == null) {
      countMap();
    }
    return work;
  }

  /** Frees all changes, and takes no more. */
  void discard() {
    discarded = true;
    freeOpen();
    freeSealed();
  }

  private void freeOpen() {
    if (open != null) {
      owner.buffered(-open.buffer.bytes());
      open.buffer.free();
      open = null;
    }
  }

  private void freeSealed() {
    if (sealed != null) {
      owner.released(sealed.changes.buffer.bytes());
      sealed.changes.buffer.free();
      sealed = null;
    }
  }
}
