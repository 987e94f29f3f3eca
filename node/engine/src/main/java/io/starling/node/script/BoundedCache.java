package io.starling.node.script;

import java.util.LinkedHashMap;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Drops the least recently used values beyond a total size. Not thread-safe. */
final class BoundedCache<V> {
  private static final int ENTRY_BYTES = 1024;

  private record Sized<V>(V value, int bytes) {}

  private final LinkedHashMap<String, Sized<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
  private final long bytesMax;
  private long bytes;

  BoundedCache(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  @Nullable V get(String key) {
    Sized<V> found = entries.get(key);
    return found == null ? null : found.value();
  }

  /** The new value stays even if it is too large alone. */
  V computeIfAbsent(String key, int valueBytes, Supplier<V> creator) {
    V value = get(key);
    if (value == null) {
      value = creator.get();
      bytes += valueBytes + ENTRY_BYTES;
      while (bytes > bytesMax && !entries.isEmpty()) {
        bytes -= entries.pollFirstEntry().getValue().bytes();
      }
      entries.put(key, new Sized<>(value, valueBytes + ENTRY_BYTES));
    }
    return value;
  }

  void remove(String key) {
    Sized<V> removed = entries.remove(key);
    bytes -= removed == null ? 0 : removed.bytes();
  }

  Set<String> keys() {
    return entries.keySet();
  }

  void clear() {
    entries.clear();
    bytes = 0;
  }
}
