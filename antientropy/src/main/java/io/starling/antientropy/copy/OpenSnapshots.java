package io.starling.antientropy.copy;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.SegmentStore;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The snapshots of one copy. Immutable, so that one can close while all are told of a change. */
public final class OpenSnapshots {
  static final OpenSnapshots NONE = new OpenSnapshots(List.of());

  private final List<CopySnapshot> all;

  private OpenSnapshots(List<CopySnapshot> all) {
    this.all = all;
  }

  /** Reads no memory: every write asks. */
  public boolean any() {
    return this != NONE;
  }

  OpenSnapshots with(CopySnapshot added) {
    return new OpenSnapshots(Stream.concat(all.stream(), Stream.of(added)).toList());
  }

  OpenSnapshots without(CopySnapshot removed) {
    List<CopySnapshot> rest = all.stream().filter(each -> each != removed).toList();
    return rest.isEmpty() ? NONE : new OpenSnapshots(rest);
  }

  /**
   * Reads an entry that is about to change, if it is needed. Damage fails the snapshot and not the
   * write.
   */
  @Nullable Entry beforeChange(SegmentStore store, Key key, @Nullable EntryHeader held) {
    for (CopySnapshot snapshot : all) {
      if (held != null && snapshot.needs(key, held)) {
        try {
          return store.get(key);
        } catch (DamagedEntryException damaged) {
          snapshot.fail("an entry is damaged");
        }
      }
    }
    return null;
  }

  void changed(Key key, @Nullable Entry old, @Nullable EntryHeader now) {
    for (CopySnapshot snapshot : all) {
      snapshot.changed(key, old, now);
    }
  }

  public boolean isBacklogged() {
    return any() && all.stream().anyMatch(CopySnapshot::isBacklogged);
  }

  public void fail(String reason) {
    all.forEach(snapshot -> snapshot.fail(reason));
  }
}
