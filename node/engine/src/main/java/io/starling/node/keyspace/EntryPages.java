package io.starling.node.keyspace;

import io.starling.antientropy.copy.Census;
import io.starling.node.command.Pages;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.keyspace.StoredKeys;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores pages as entries. Reading one adds nothing to wait for: each write of a page also writes
 * its head, so the commit of the head covers it.
 */
record EntryPages(Overlay entries, int pageBytes, Consumer<Key> onRead) implements Pages {
  /** A command keeps the pages that it has read. This lets it hold at most about 100 MB. */
  private static final int HELD_BYTES_PER_UNIT = 64;

  /** Also passes the latest files that have no page at present. */
  private static final long IDS_SKIPPED_AFTER_LOSS = 1L << 32;

  @Override
  public long newFile() {
    Entry last = entries.get(StoredKeys.LAST_FILE);
    if (last == null) {
      new GarbageStack(entries).create();
    }
    long file =
        1 + (last == null ? lastFileWithoutCounter() : ByteBuffer.wrap(last.value()).getLong());

    entries.put(
        StoredKeys.LAST_FILE, Change.system(ByteBuffer.allocate(Long.BYTES).putLong(file).array()));
    return file;
  }

  @Override
  public byte @Nullable [] read(long file, int page) {
    return read(StoredKeys.page(file, page), /* hot= */ false);
  }

  @Override
  public byte @Nullable [] readHot(long file, int page) {
    return read(StoredKeys.page(file, page), /* hot= */ true);
  }

  private byte @Nullable [] read(Key key, boolean hot) {
    onRead.accept(key);
    byte[] bytes = entries.page(key, hot);
    if (bytes != null) {
      entries.budget().charge(bytes.length / HELD_BYTES_PER_UNIT);
    }
    return bytes;
  }

  @Override
  public void write(long file, int page, byte[] bytes) {
    entries.put(
        StoredKeys.page(file, page), new Change(bytes, EntryHeader.NEVER, ValueType.PAGE.flags()));
  }

  @Override
  public void delete(long file, int page) {
    entries.put(StoredKeys.page(file, page), Change.REMOVAL);
  }

  /** A sole copy may have lost the counter to damage. A reused id would overwrite a live value. */
  private long lastFileWithoutCounter() {
    Census census = entries.copy().census();
    boolean fresh = entries.hidesCopy() || (!census.hasPagedValues() && census.highestFile() == 0);
    return fresh ? 0 : census.highestFile() + IDS_SKIPPED_AFTER_LOSS;
  }
}
