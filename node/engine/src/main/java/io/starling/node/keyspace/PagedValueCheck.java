package io.starling.node.keyspace;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.command.paged.PageExtent;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.keyspace.DatabaseMap;
import io.starling.storage.keyspace.Garbage;
import io.starling.storage.keyspace.StoredKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a copy usable that may lack writes from the middle of its history. One pass compares each
 * paged value's head with the pages that exist; a second forgets the values that differ, and all
 * pages that no remaining value owns. An outdated page of unchanged length is not noticed.
 *
 * <p>Nothing else may change the copy meanwhile. The heap holds a few numbers per paged value.
 */
public final class PagedValueCheck {
  private static final int NAMES_MAX = 100;

  private static final int ENTRIES_PER_STEP = 20_000;

  private static final class PageFile {
    long pages;
    long bytes;
    Version newestPage = Version.ZERO;
    Version newestHead = Version.ZERO;
    @Nullable PageExtent expected;
    boolean staged;

    /** Each write of a page also writes its head. */
    boolean isIntact() {
      return expected != null
          && expected.pageCount() == pages
          && expected.bytes() == bytes
          && !newestPage.isAfter(newestHead);
    }
  }

  private final SegmentCopy copy;
  private final long epoch;
  private final TreeMap<Long, PageFile> files = new TreeMap<>();
  private final List<String> names = new ArrayList<>();
  private boolean counted;
  private int rank;
  private int visited;
  private long dropped;

  /**
   * @param epoch that is being opened
   */
  public PagedValueCheck(SegmentCopy copy, long epoch) {
    this.copy = copy;
    this.epoch = epoch;
  }

  /** Does a few milliseconds of work, and returns whether all is done. Throws as the copy does. */
  public boolean step() {
    for (visited = 0; visited < ENTRIES_PER_STEP; ) {
      if (rank < ScanOrder.LEAF_COUNT) {
        int end = copy.runEnd(rank);
        if (counted) {
          dropBroken(end);
        } else {
          copy.scanLeaves(rank, end, (leaf, key, header, value) -> count(key, header, value));
        }
        rank = end;
      } else if (!counted && !files.isEmpty()) {
        counted = true;
        rank = 0;
        distrustStagedFiles();
      } else {
        repairSystemEntries();
        return true;
      }
    }
    return false;
  }

  /** How many values were dropped. */
  public long dropped() {
    return dropped;
  }

  /** The first of their keys, printable. */
  public List<String> droppedKeys() {
    return List.copyOf(names);
  }

  private void count(Key key, EntryHeader header, Supplier<byte[]> value) {
    visited++;
    if (header.type() == ValueType.PAGE) {
      PageFile file = file(StoredKeys.fileOf(key));
      file.pages++;
      file.bytes += header.valueLength();
      if (header.version().isAfter(file.newestPage)) {
        file.newestPage = header.version();
      }
    } else if (header.isPaged()) {
      PageExtent extent = PageExtent.ofHead(value.get());
      PageFile file = file(extent.file());
      if (header.version().isAfter(file.newestHead)) {
        file.newestHead = header.version();
        file.expected = extent;
        file.staged = header.expireAtMillis() == DatabaseMap.STAGED_FILE_DEADLINE;
      }
    }
  }

  /** The rest of a log must not be applied to values that are dropped. */
  private void distrustStagedFiles() {
    if (!files.values().stream().allMatch(PageFile::isIntact)) {
      files.values().stream().filter(file -> file.staged).forEach(file -> file.expected = null);
    }
  }

  private void dropBroken(int endRank) {
    List<Key> broken = new ArrayList<>();
    copy.scanLeaves(
        rank,
        endRank,
        (leaf, key, header, value) -> {
          visited++;
          if (isBroken(key, header, value)) {
            broken.add(key);
          }
        });
    for (Key key : broken) {
      copy.forget(key);
      if (StoredKeys.isHead(key) && ++dropped <= NAMES_MAX) {
        names.add(StoredKeys.clientKeyOf(key).toString().replaceAll("[^ -~]", "?"));
      }
    }
  }

  /** Half a rename leaves two heads for one file. */
  private boolean isBroken(Key key, EntryHeader header, Supplier<byte[]> value) {
    if (header.isPaged()) {
      PageFile file = file(PageExtent.ofHead(value.get()).file());
      return !file.isIntact() || file.newestHead.isAfter(header.version());
    }
    return header.type() == ValueType.PAGE && !file(StoredKeys.fileOf(key)).isIntact();
  }

  /** No file in use may be freed as garbage, or have its id given out again. */
  private void repairSystemEntries() {
    Entry garbage = copy.get(StoredKeys.GARBAGE);
    if (garbage != null && !garbage.isTombstone() && !Garbage.decode(garbage.value()).isEmpty()) {
      put(StoredKeys.GARBAGE, Garbage.NONE.encode());
    }
    Entry last = copy.get(StoredKeys.LAST_FILE);
    long lastFile =
        last == null || last.isTombstone() ? 0 : ByteBuffer.wrap(last.value()).getLong();
    if (!files.isEmpty() && files.lastKey() > lastFile) {
      put(StoredKeys.LAST_FILE, ByteBuffer.allocate(Long.BYTES).putLong(files.lastKey()).array());
    }
  }

  /** Its version is after all that was merged, and before the first write of the new epoch. */
  private void put(Key key, byte[] value) {
    Entry entry =
        Entry.of(
            new Version(epoch - 1, Long.MAX_VALUE),
            EntryHeader.NEVER,
            ValueType.SYSTEM.flags() | EntryHeader.BATCH,
            value);
    copy.replace(List.of(new Write.KeyedEntry(key, entry)));
  }

  private PageFile file(long id) {
    return files.computeIfAbsent(id, _ -> new PageFile());
  }
}
