package io.starling.node.keyspace;

import io.starling.node.command.paged.PageExtent;
import io.starling.storage.entry.Entry;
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
    if (head == null || head.isTombstone() || head.header().type() == ValueType.SYSTEM) {
      return 0;
    }
    long pages = head.header().isPaged() ? PageExtent.ofHead(head.value()).memoryBytes() : 0;
    return EntrySize.of(key, head.header()) + pages;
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
