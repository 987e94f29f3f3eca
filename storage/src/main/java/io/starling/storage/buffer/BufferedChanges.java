package io.starling.storage.buffer;

import static io.starling.storage.buffer.EntryBuffer.ABSENT;
import static io.starling.storage.buffer.EntryBuffer.REMOVAL;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.Lookup;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.SliceImage;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Changes of one store: a layer over its map. */
final class BufferedChanges {
  final EntryBuffer buffer;

  /** Whether they began with a flush, and so hide the layers below. */
  final boolean clears;

  /** Of the journal, before the first record of these changes. */
  final long fromPosition;

  private final RecordCopy probe;
  private long placedChanges;
  private long lowestPlace = Long.MAX_VALUE;

  /**
   * @param probe that of the buffer
   */
  BufferedChanges(EntryBuffer buffer, RecordCopy probe, boolean clears, long fromPosition) {
    this.buffer = buffer;
    this.probe = probe;
    this.clears = clears;
    this.fromPosition = fromPosition;
  }

  /** The same changes, now with some whose records begin at an earlier position. */
  BufferedChanges reachingBackTo(long position) {
    return new BufferedChanges(buffer, probe, clears, Math.min(position, fromPosition));
  }

  /** Buffers a change, and returns the growth in bytes. */
  long put(EntryRecord record, long place) {
    if (place != Lookup.NO_PLACE && place != REMOVAL) {
      placedChanges++;
      lowestPlace = Math.min(lowestPlace, place);
    }
    return buffer.put(record, place);
  }

  /** At most so many entries are rewritten where they lie in the map. */
  long overwrites() {
    return Math.min(placedChanges, buffer.count());
  }

  /** Of those entries, if there are any. */
  long lowestPlace() {
    return lowestPlace;
  }

  boolean has(Key key) {
    return buffer.find(new Lookup().of(key)) != ABSENT;
  }

  boolean hides(Key key) {
    return clears || has(key);
  }

  /**
   * Answers a lookup from the change that was just found for it; false if that forgets the key.
   *
   * @param place of the change
   */
  boolean read(int address, long place, Lookup lookup, boolean withValue) {
    if (place == REMOVAL) {
      return false;
    }
    EntryRecord head = probe.head(lookup.keyHash);
    lookup.found(head);
    if (withValue) {
      lookup.setValue(RecordCopy.range(buffer.recordOf(address), head.valueOffset(), head.end));
    }
    return true;
  }

  /** Part of the value of a key that has a change here. */
  byte[] range(Key key, int from, int to) {
    int address = buffer.find(new Lookup().of(key));
    EntryRecord head = probe.head(key.placementHash());
    Objects.checkFromToIndex(from, to, head.valueLength);
    return RecordCopy.range(
        buffer.recordOf(address), head.valueOffset() + from, head.valueOffset() + to);
  }

  /** Shows the entries of a slice; false if the visitor has ended the scan. */
  boolean scan(int slice, int sliceCount, SegmentStore.EntryVisitor visitor) {
    return buffer.scan(slice, sliceCount, at -> buffer.place(at) == REMOVAL || visit(at, visitor));
  }

  private boolean visit(int address, SegmentStore.EntryVisitor visitor) {
    long record = buffer.recordOf(address);
    EntryRecord head = probe.loadHead(record, buffer.keyHash(address));
    int from = head.valueOffset();
    int to = head.end;
    return visitor.visit(head.key(), head.header(), () -> RecordCopy.range(record, from, to));
  }

  /** An image of a slice, with these changes applied to an image of the layers below. */
  SliceImage over(SliceImage below, int slice, int sliceCount) {
    Set<Key> changed = new LinkedHashSet<>();
    Set<Key> large = new LinkedHashSet<>();
    Map<Key, Entry> small = new LinkedHashMap<>();
    buffer.scan(
        slice,
        sliceCount,
        at ->
            visit(
                at,
                (key, header, value) -> {
                  changed.add(key);
                  if (isLarge(header)) {
                    large.add(key);
                  } else if (buffer.place(at) != REMOVAL) {
                    small.put(key, new Entry(header, value.get()));
                  }
                  return true;
                }));
    return (entries, omitted) -> {
      below.read(
          (key, entry) -> {
            if (!changed.contains(key)) {
              entries.accept(key, entry);
            }
          },
          key -> {
            if (!changed.contains(key)) {
              omitted.accept(key);
            }
          });
      small.forEach(entries);
      large.forEach(omitted);
    };
  }

  private static boolean isLarge(EntryHeader header) {
    return header.valueLength() > SliceImage.VALUE_BYTES_MAX;
  }
}
