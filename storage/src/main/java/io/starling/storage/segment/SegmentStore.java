package io.starling.storage.segment;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.mapfile.Prefetch;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.Lookup;
import io.starling.storage.record.WriteScratch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one segment, tombstones included. It grows without being told sizes in advance,
 * and takes keys in any order in space proportional to them.
 *
 * <p>Slices: a store is cut into {@link #sliceCount} parts, a power of two that grows and shrinks
 * with the store; a key lies in slice {@code placementHash & (sliceCount - 1)}. A slice is the unit
 * of scanning: it holds some thousands of entries, so that one scan does not hold up a loop.
 */
public interface SegmentStore extends AutoCloseable {
  /** What a key maps to, a tombstone included; null if nothing. */
  @Nullable Entry get(Key key);

  /** The header of what a key maps to, without reading the value; null if nothing. */
  @Nullable EntryHeader header(Key key);

  /**
   * The value of a page that will be read again soon, and must not be modified; null if there is
   * none or a tombstone. The store may keep it on the heap.
   *
   * @param key that of a page
   */
  default byte @Nullable [] hotPage(Key key) {
    Entry entry = get(key);
    return entry == null || entry.isTombstone() ? null : entry.value();
  }

  /** The bytes from {@code from} to before {@code to} of a value that exists and has them. */
  default byte[] range(Key key, int from, int to) {
    return Arrays.copyOfRange(Objects.requireNonNull(get(key)).value(), from, to);
  }

  /**
   * Like {@link #get} or {@link #header}, without objects.
   *
   * @return whether the key has an entry
   */
  default boolean find(Lookup lookup, boolean withValue) {
    Entry entry = withValue ? get(lookup.key()) : null;
    EntryHeader header = withValue ? (entry == null ? null : entry.header()) : header(lookup.key());
    if (entry != null) {
      lookup.setValue(entry.value());
    }
    if (header != null) {
      lookup.found(header);
    }
    return header != null;
  }

  /**
   * Has a group fetch what a look-up of a key will need; a hint, and changes nothing.
   *
   * @param place of its entry, or {@link Lookup#NO_PLACE}
   */
  default void prefetch(long keyHash, long place, Prefetch group) {}

  /**
   * Makes {@code key} map to {@code entry}, whatever was there. On an exception the old entry is
   * still there.
   *
   * @throws StoreFullException if the disk has no room for the store to grow
   */
  void put(Key key, Entry entry);

  /**
   * Like {@link #put(Key, Entry)}. The store may keep the record's array.
   *
   * @param place what {@link Lookup#placeFor} said, if the key has not changed since; otherwise
   *     {@link Lookup#NO_PLACE}
   */
  default void put(EntryRecord record, long place) {
    put(record.key(), record.entry());
  }

  /** The same, for a caller that has just looked the key up. */
  default void replace(Lookup held, EntryRecord record) {
    put(record, Lookup.NO_PLACE);
  }

  /** Views for the caller's next write, which the store itself does not use. */
  default WriteScratch scratch() {
    return new WriteScratch();
  }

  /**
   * Asks for room before a write is journalled.
   *
   * @param growthBytes what the write adds to {@link #usedBytes}
   * @param longestValue of its entries, in bytes
   * @return whether its puts are certain to succeed
   * @throws StoreFullException if the write is refused
   */
  default boolean admit(long growthBytes, int longestValue) {
    return false;
  }

  /** Estimates whether so much more, with values up to this length, fits without a larger file. */
  default boolean fits(long moreEntries, long moreBytes, int longestValue) {
    return true;
  }

  /** Starts to move into a larger file if little more {@link #fits}. */
  default void growIfNearlyFull() {}

  /**
   * Readies the store for scattered writes to so many bytes of its pages. May block for as long as
   * reading the whole store takes.
   */
  default void expectWrites(long touchedBytes) {
    int step = 0;
    while (expectWrites(touchedBytes, Lookup.NO_PLACE, step)) {
      step++;
    }
  }

  /**
   * One short step of that, counted from 0. Returns false if no further one is needed.
   *
   * @param fromPlace the lowest that will be written, if it is known
   */
  default boolean expectWrites(long touchedBytes, long fromPlace, int step) {
    return false;
  }

  /** Sets whether changes bypass any buffer, as those must that are not journalled. */
  default void writeThrough(boolean wanted) {}

  /** Forgets a key altogether, leaving no tombstone. Nothing happens if it is not there. */
  void remove(Key key);

  /** Forgets everything. */
  void clear();

  /** Number of keys, tombstones included. */
  long entryCount();

  /** Bytes of keys, values and the overhead per entry: what {@code maxmemory} counts. */
  long usedBytes();

  /** How much there is, for a store that is to hold as much. */
  default StoreExtent extent() {
    return new StoreExtent(entryCount(), usedBytes());
  }

  /** Number of slices at present. */
  int sliceCount();

  /**
   * Shows every entry of a slice, in no particular order. The visitor must not change the store.
   *
   * @param slice 0 to {@code sliceCount() - 1}
   */
  void scan(int slice, EntryVisitor visitor);

  /** Like {@link #scan}, for the tombstones alone. It need not notice damage in other entries. */
  default void scanTombstones(int slice, EntryVisitor visitor) {
    scan(slice, (key, header, value) -> !header.isTombstone() || visitor.visit(key, header, value));
  }

  /** Copies a slice for another thread to read. */
  default SliceImage image(int slice) {
    List<Key> keys = new ArrayList<>();
    Map<Key, Entry> small = new LinkedHashMap<>();
    scan(
        slice,
        (key, header, value) -> {
          if (header.valueLength() > SliceImage.VALUE_BYTES_MAX) {
            keys.add(key);
          } else {
            small.put(key, new Entry(header, value.get()));
          }
          return true;
        });
    return (entries, omitted) -> {
      small.forEach(entries);
      keys.forEach(omitted);
    };
  }

  /**
   * Makes everything put before this call durable; blocks on the disk, so never on a loop.
   *
   * @throws java.io.UncheckedIOException if the disk failed: what is durable is then unknown
   */
  void sync();

  /** Closes the files and keeps them. */
  @Override
  void close();

  /** Sees the entries of a slice one by one. */
  @FunctionalInterface
  interface EntryVisitor {
    /**
     * @param value reads the value; only to be called during this visit
     * @return false to end the scan early
     */
    boolean visit(Key key, EntryHeader header, Supplier<byte[]> value);
  }

  /**
   * Does one bounded step of a resize that must end before much more is put; a put that finds no
   * room does all that is left at once. Never call it in a scan.
   *
   * @return whether there was such work
   */
  default boolean catchUp() {
    return false;
  }

  /** How often the entries have moved into another file since the store was opened. */
  default long resizeCount() {
    return 0;
  }
}
