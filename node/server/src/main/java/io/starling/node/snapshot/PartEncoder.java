package io.starling.node.snapshot;

import io.starling.node.command.Pages;
import io.starling.node.command.dump.StoredValues;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.rdb.RdbRecordWriter;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.keyspace.StoredKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a part as RDB records. A value needs its pages in no predictable order, and each visit to
 * a busy event loop takes a turn. So pages are fetched first, by number: those of several small
 * values into the heap, those of a large one into a file.
 */
final class PartEncoder {
  private static final int HELD_BYTES_MAX = 4 << 20;
  private static final int FETCHED_PAGES_MAX = 1024;
  private static final int PAGE_OVERHEAD_BYTES = 200;

  private final Part part;
  private final RdbRecordWriter out;
  private final SpillFile.Location location;
  private final ElementMemory memory;
  private final List<KeyedEntry> batch = new ArrayList<>();
  private long batchBytes;

  PartEncoder(Part part, RdbRecordWriter out, SpillFile.Location location, ElementMemory memory) {
    this.memory = memory;
    this.part = part;
    this.out = out;
    this.location = location;
  }

  void encode() {
    part.forEachHead(this::add);
    writeBatch();
  }

  private void add(KeyedEntry head) {
    if (!head.entry().header().isPaged()) {
      write(head, key -> null);
      return;
    }
    PageExtent extent = PageExtent.ofHead(head.entry().value());
    long bytes =
        extent.bytes()
            + (1L + extent.pageCount()) * PAGE_OVERHEAD_BYTES
            + head.key().length()
            + head.entry().value().length;
    if (bytes > HELD_BYTES_MAX) {
      try (memory;
          SpillFile pages = new SpillFile(location)) {
        fetch(List.of(head), (key, page) -> pages.put(part.number(), key, page));
        write(head, key -> pages.find(part.number(), key));
      }
      return;
    }
    if (batchBytes + bytes > HELD_BYTES_MAX) {
      writeBatch();
    }
    batch.add(head);
    batchBytes += bytes;
  }

  private void writeBatch() {
    Map<Key, Entry> pages = new HashMap<>();
    fetch(batch, pages::put);
    batch.forEach(head -> write(head, key -> pages.get(key)));
    batch.clear();
    batchBytes = 0;
  }

  /** Counts the pages, since a string would read a lost one as zeros. */
  private void fetch(List<KeyedEntry> heads, BiConsumer<Key, Entry> into) {
    long[] missing = {0};
    BiConsumer<Key, Entry> counted = into.andThen((key, page) -> missing[0]--);
    List<Key> keys = new ArrayList<>();
    for (KeyedEntry head : heads) {
      PageExtent extent = PageExtent.ofHead(head.entry().value());
      missing[0] += extent.pageCount();
      for (int page = 0; page < extent.lastPage(); page++) {
        keys.add(StoredKeys.page(extent.file(), page + 1));
        if (keys.size() == FETCHED_PAGES_MAX) {
          part.forEachPage(keys, counted);
          keys.clear();
        }
      }
    }
    part.forEachPage(keys, counted);
    if (missing[0] != 0) {
      throw new SnapshotException("a value is damaged: its pages do not match its head");
    }
  }

  private void write(KeyedEntry head, FetchedPages pages) {

    StoredValues.visit(
        head.entry(),
        pages,
        memory::makeRoom,
        out.key(
            part.databaseOf(head.key()), StoredKeys.clientKeyOf(head.key()).bytes(), head.entry()));
  }

  @FunctionalInterface
  private interface FetchedPages extends Pages {
    @Nullable Entry find(Key key);

    @Override
    default byte @Nullable [] read(long file, int page) {
      Entry found = find(StoredKeys.page(file, page));
      return found == null ? null : found.value();
    }

    @Override
    default int pageBytes() {
      return PAGE_BYTES;
    }

    @Override
    default long newFile() {
      throw readOnly();
    }

    @Override
    default void write(long file, int page, byte[] bytes) {
      throw readOnly();
    }

    @Override
    default void delete(long file, int page) {
      throw readOnly();
    }

    private static IllegalStateException readOnly() {
      return new IllegalStateException("a snapshot can only be read");
    }
  }
}
