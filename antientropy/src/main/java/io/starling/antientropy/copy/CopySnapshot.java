package io.starling.antientropy.copy;

import io.starling.antientropy.merkle.ScanOrder;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.keyspace.DatabaseMap;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.segment.SegmentStore;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The heads and pages that a copy held at one moment. An <em>original</em> is an entry that has not
 * changed since. Each head is either returned by {@link #nextHeads} or given to the keeper, exactly
 * once.
 *
 * <p>It must be closed. A floor that empties the store fails it. Thread rule: that of the copy.
 */
public final class CopySnapshot {
  private static final int STEP_BYTES = 1 << 20;
  private static final int STEP_ENTRIES = 1024;
  private static final int KEY_OVERHEAD_BYTES = 96;
  private static final int KEY_SET_BYTES_MAX = 2 << 20;

  /** Takes the originals that leave the copy. It must neither block nor throw. */
  public interface Keeper {
    void keep(Key key, Entry original);

    /** Whether writes that can wait should. */
    boolean isBacklogged();

    /** The snapshot is closed and incomplete. */
    void failed(String reason);
  }

  private final TrackedStore entries;
  private final Keeper keeper;
  private final Version marker;
  private final DatabaseMap databases;
  private final long headCount;

  /** The unread originals before {@link #listedEnd}. */
  private final LinkedHashSet<Key> listed = new LinkedHashSet<>();

  /** Keys that an undo or a synchronisation took back to an old version. They are no originals. */
  private final Set<Key> reverted = new LinkedHashSet<>();

  private long listedEnd;
  private long listedBytes;
  private long revertedBytes;
  private long headsFound;
  private boolean closed;

  CopySnapshot(TrackedStore entries, Keeper keeper) {
    this.entries = entries;
    this.keeper = keeper;
    this.marker = entries.highest();
    this.databases = entries.census().databases();
    KeyTally heads = new KeyTally();
    for (int database = 0; database < DatabaseMap.DATABASES; database++) {
      entries.census().addTo(heads, databases.spaceOf(database));
    }
    this.headCount = heads.keys();
  }

  /** Negative for a head that no database has. Any thread. */
  public int databaseOf(Key head) {
    return databases.databaseOf(StoredKeys.spaceOf(head));
  }

  /**
   * Scans at most one slice, and returns some heads or none. Null when all are read, or after a
   * failure.
   */
  public @Nullable List<KeyedEntry> nextHeads() {
    if (closed) {
      return null;
    }
    if (listed.isEmpty() && listedEnd == ScanOrder.END) {
      // A scan skips damaged entries, and their repair removes them unseen.
      if (headsFound != headCount) {
        fail("the copy is damaged: found " + headsFound + " of " + headCount + " keys");
      }
      return null;
    }
    if (listed.isEmpty()) {
      listSlice();
    }
    List<KeyedEntry> heads = new ArrayList<>();
    long bytes = 0;
    while (!listed.isEmpty() && bytes < STEP_BYTES && heads.size() < STEP_ENTRIES) {
      Key key = listed.removeFirst();
      Entry head = original(key);
      if (head != null) {
        heads.add(new KeyedEntry(key, head));
        bytes += head.value().length;
      }
    }
    headsFound += heads.size();
    return heads;
  }

  /** Reads the first few pages. One is null if it did not exist, or if the keeper has it. */
  public List<@Nullable Entry> pages(List<Key> keys) {
    List<@Nullable Entry> pages = new ArrayList<>();
    long bytes = 0;
    while (pages.size() < Math.min(keys.size(), STEP_ENTRIES) && bytes < STEP_BYTES) {
      Entry page = original(keys.get(pages.size()));
      pages.add(page);
      bytes += page == null ? 0 : page.value().length;
    }
    return pages;
  }

  public void close() {
    closed = true;
    entries.detach(this);
  }

  private void listSlice() {
    int rank =
        entries.census().nextRank(Census.ANY_SPACE, (int) (listedEnd / ScanOrder.firstPosition(1)));
    long from = Math.max(listedEnd, ScanOrder.firstPosition(rank));
    if (from == ScanOrder.END) {
      listedEnd = from;
      return;
    }
    SegmentStore store = entries.store();
    listedEnd = ScanOrder.sliceEnd(from, store.sliceCount());
    listedBytes = 0;
    store.scan(
        ScanOrder.sliceAt(from, store.sliceCount()),
        (key, header, value) -> {
          if (position(key) >= from
              && position(key) < listedEnd
              && isLiveHead(key, header)
              && isOriginal(key, header)) {
            list(key, from);
          }
          return true;
        });
  }

  /** A slice of long keys is listed in parts. */
  private void list(Key key, long from) {
    listed.add(key);
    listedBytes += weight(key);
    while (listedBytes > KEY_SET_BYTES_MAX && listedEnd - from > 1) {
      listedEnd = (from + listedEnd) / 2;
      listed.removeIf(each -> position(each) >= listedEnd);
      listedBytes = listed.stream().mapToLong(CopySnapshot::weight).sum();
    }
  }

  private @Nullable Entry original(Key key) {
    Entry entry = closed ? null : entries.store().get(key);
    return entry != null && isOriginal(key, entry.header()) ? entry : null;
  }

  private boolean isOriginal(Key key, EntryHeader header) {
    return !header.isTombstone() && !header.version().isAfter(marker) && !reverted.contains(key);
  }

  private boolean isLiveHead(Key key, EntryHeader header) {
    return header.isHead() && databaseOf(key) >= 0;
  }

  /** Whether an entry must be kept if it changes now. */
  boolean needs(Key key, EntryHeader held) {
    return isOriginal(key, held)
        && (held.type() == ValueType.PAGE
            || (isLiveHead(key, held) && (position(key) >= listedEnd || listed.contains(key))));
  }

  /**
   * @param old may be null unless the snapshot {@link #needs} it
   */
  void changed(Key key, @Nullable Entry old, @Nullable EntryHeader now) {
    if (old != null && needs(key, old.header())) {
      headsFound += old.header().isHead() ? 1 : 0;
      listed.remove(key);
      keeper.keep(key, old);
    }
    if (now != null && isOriginal(key, now)) {
      reverted.add(key);
      revertedBytes += weight(key);
      if (revertedBytes > KEY_SET_BYTES_MAX) {
        fail("too many writes were undone");
      }
    }
  }

  boolean isBacklogged() {
    return keeper.isBacklogged();
  }

  void fail(String reason) {
    close();
    keeper.failed(reason);
  }

  private static long position(Key key) {
    return ScanOrder.positionOf(key.placementHash());
  }

  private static long weight(Key key) {
    return (long) key.length() + KEY_OVERHEAD_BYTES;
  }
}
