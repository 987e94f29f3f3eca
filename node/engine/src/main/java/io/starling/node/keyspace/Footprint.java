package io.starling.node.keyspace;

import io.starling.node.command.paged.PageExtent;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.segment.EntrySize;
import org.jspecify.annotations.Nullable;

/** What clients' values count towards {@code maxmemory}, once replaced pages have been freed. */
public final class Footprint {
  private Footprint() {}

  /** The bytes of a head and all its pages; 0 if there is no value. */
  public static long of(Key key, @Nullable Entry head) {
    return head == null ? 0 : of(key, head.header(), head.value());
  }

  /** The same by its header. The value matters only if that is paged. */
  public static long of(Key key, EntryHeader header, byte[] value) {
    if (header.isTombstone() || header.type() == ValueType.SYSTEM) {
      return 0;
    }
    return EntrySize.of(key, header)
        + (header.isPaged() ? PageExtent.ofHead(value).memoryBytes() : 0);
  }

  /** The bytes that changes add; negative if they free more. */
  public static long growth(ChangeSet changes, StoredEntries before) {
    long bytes = 0;
    for (int i = 0; i < changes.size(); i++) {
      Key key = changes.keyAt(i);
      if (StoredKeys.isHead(key)) {
        bytes += of(key, changes.changeAt(i).preview()) - of(key, before.get(key));
      }
    }
    return bytes;
  }
}
