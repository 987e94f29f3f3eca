package io.starling.node.cleanup;

import io.starling.antientropy.copy.ScanCost;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.keyspace.CommandView;
import io.starling.node.keyspace.Maintenance;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.segment.EntrySize;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The expired, evicted or flushed heads that one write removes. */
public final class Removal {
  /** Why keys are removed, which decides their keyspace events and counters. */
  public enum Cause {
    EXPIRY,
    EVICTION,
    FLUSH
  }

  private static final int KEYS_MAX = 1024;
  private static final int KEY_BYTES_MAX = 256 << 10;

  /** Freed space is zeroed, which takes time. */
  private static final long FREED_BYTES_MAX = 24L << 20;

  private final List<Key> keys = new ArrayList<>();
  private long keyBytes;
  private long freedBytes;
  private long cost;

  /** Reads the value only if it is the head of pages. */
  public void add(Key key, EntryHeader header, Supplier<byte[]> value) {
    keys.add(key);
    keyBytes += key.length();
    freedBytes += EntrySize.of(key, header);
    freedBytes += header.isPaged() ? PageExtent.ofHead(value.get()).memoryBytes() : 0;
    cost += ScanCost.ofRemoval(key, header);
  }

  public boolean isEmpty() {
    return keys.isEmpty();
  }

  public boolean isFull() {
    return keys.size() >= KEYS_MAX || keyBytes >= KEY_BYTES_MAX || freedBytes >= FREED_BYTES_MAX;
  }

  public long freedBytes() {
    return freedBytes;
  }

  /** In units of {@link ScanCost}. */
  public long cost() {
    return cost;
  }

  /**
   * Removes the keys, except those that are {@linkplain RemovalWriter#isQueued about to change}.
   *
   * @return false if nothing was written or queued; the caller tries again later
   */
  public boolean write(RemovalWriter writer, Cause cause) {
    CommandView view = writer.removalView();
    Maintenance maintenance = view.maintenance();
    int evicted = 0;
    for (Key key : keys) {
      if (writer.isQueued(key)) {
        continue;
      }
      if (cause == Cause.EXPIRY) {
        maintenance.expire(key);
      } else if (maintenance.evict(key)) {
        evicted++;
      }
    }
    // Flushed heads already count as garbage.
    return writer.writeRemovals(view, cause == Cause.FLUSH ? 0 : freedBytes, evicted);
  }
}
