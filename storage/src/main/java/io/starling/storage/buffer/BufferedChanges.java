package io.starling.storage.buffer;

import static io.starling.storage.buffer.EntryBuffer.ABSENT;

import io.starling.storage.entry.Key;
import io.starling.storage.mapfile.Prefetch;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.EntryView;
import io.starling.storage.record.Lookup;
import io.starling.storage.segment.SegmentStore;
import java.util.Set;

/**
 * The changes of one store in one {@link EntryBuffer}: a layer over its map.
 *
 * @param clears whether they began with a flush, and so hide the layers below
 */
record BufferedChanges(EntryBuffer buffer, EntryBuffer.Chain chain, boolean clears) {
  BufferedChanges(EntryBuffer buffer, boolean clears) {
    this(buffer, buffer.newChain(), clears);
  }

  /** The change of a key, or {@link EntryBuffer#ABSENT}. */
  int find(EntryView key) {
    return buffer.find(chain, key);
  }

  int find(Key key) {
    return find(new Lookup().of(key));
  }

  void prefetch(long keyHash, Prefetch group) {
    buffer.prefetch(keyHash, group);
  }

  void put(EntryRecord record, long place) {
    buffer.put(chain, record, place);
  }

  boolean hides(Key key) {
    return clears || find(key) != ABSENT;
  }

  /** Answers a lookup from a change; false if that forgets the key. */
  boolean read(int address, EntryRecord view, Lookup lookup, boolean withValue) {
    if (buffer.isRemoval(address)) {
      return false;
    }
    lookup.found(buffer.read(address, view));
    if (withValue) {
      lookup.setValue(view.value());
    }
    return true;
  }

  /** Shows the entries of a slice; false if the visitor has ended the scan. */
  boolean scan(int slice, int sliceCount, SegmentStore.EntryVisitor visitor) {
    EntryRecord record = new EntryRecord();
    for (int at = buffer.first(chain); at != ABSENT; at = buffer.next(at)) {
      if (isInSlice(at, slice, sliceCount)
          && !buffer.isRemoval(at)
          && !visitor.visit(buffer.read(at, record).key(), record.header(), record::value)) {
        return false;
      }
    }
    return true;
  }

  void collectKeys(int slice, int sliceCount, Set<Key> keys) {
    EntryRecord record = new EntryRecord();
    for (int at = buffer.first(chain); at != ABSENT; at = buffer.next(at)) {
      if (isInSlice(at, slice, sliceCount)) {
        keys.add(buffer.read(at, record).key());
      }
    }
  }

  private boolean isInSlice(int address, int slice, int sliceCount) {
    return (buffer.keyHash(address) & (sliceCount - 1)) == slice;
  }
}
