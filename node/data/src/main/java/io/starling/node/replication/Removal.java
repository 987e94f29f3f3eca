package io.starling.node.replication;

import io.starling.antientropy.copy.ScanCost;
import io.starling.node.command.paged.PageExtent;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.segment.EntrySize;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The expired, evicted or flushed heads that one write removes. */
final class Removal {
  enum Cause {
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
  void add(Key key, EntryHeader header, Supplier<byte[]> value) {
    keys.add(key);
    keyBytes += key.length();
    freedBytes += EntrySize.of(key, header);
    freedBytes += header.isPaged() ? PageExtent.ofHead(value.get()).memoryBytes() : 0;
    cost += ScanCost.ofRemoval(key, header);
  }

  boolean isEmpty() {
    return keys.isEmpty();
  }

  boolean isFull() {
    return keys.size() >= KEYS_MAX || keyBytes >= KEY_BYTES_MAX || freedBytes >= FREED_BYTES_MAX;
  }

  long freedBytes() {
    return freedBytes;
  }

  /** In units of {@link ScanCost}. */
  long cost() {
    return cost;
  }

  List<Key> keys() {
    return keys;
  }
}
