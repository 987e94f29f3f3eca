package io.starling.node.tracking;

import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The clients that have read each key, by segment. A key that leaves this table is invalidated. */
final class KeyReaders {
  private static final long BYTES_MAX = 64 << 20;
  private static final int KEY_OVERHEAD_BYTES = 40;
  private static final int READER_BYTES = 56;
  private static final int READER_SET_BYTES = 192;
  private static final int KEYS_PER_MESSAGE = 256;

  /** The keys of each segment, oldest first. No map is empty. */
  private final TreeMap<Integer, LinkedHashMap<Key, Set<TrackedClient>>> segments = new TreeMap<>();

  private int lastEvictedSegment;
  private long keyCount;
  private long readerCount;
  private long bytes;

  long keyCount() {
    return keyCount;
  }

  int keyCount(int segment) {
    Map<Key, Set<TrackedClient>> keys = segments.get(segment);
    return keys == null ? 0 : keys.size();
  }

  long readerCount() {
    return readerCount;
  }

  void add(int segment, Key key, TrackedClient client) {
    Map<Key, Set<TrackedClient>> keys =
        segments.computeIfAbsent(segment, _ -> new LinkedHashMap<>());
    Set<TrackedClient> readers = keys.putIfAbsent(key, client.alone());
    if (readers == null) {
      count(key, client.alone(), 1);
    } else if (!readers.contains(client)) {
      count(key, readers, -1);
      Set<TrackedClient> more = readers.size() == 1 ? new LinkedHashSet<>(readers) : readers;
      more.add(client);
      keys.put(key, more);
      count(key, more, 1);
    }
  }

  /** A client that is not told of its own write stays listed: a read may be following the write. */
  void changed(int segment, Key key, long tracker) {
    Map<Key, Set<TrackedClient>> keys = segments.get(segment);
    Set<TrackedClient> readers = keys == null ? null : keys.remove(key);
    if (keys == null || readers == null) {
      return;
    }
    if (keys.isEmpty()) {
      segments.remove(segment);
    }
    count(key, readers, -1);
    for (TrackedClient reader : readers) {
      if (reader.skipsWritesOf(tracker)) {
        add(segment, key, reader);
      } else {
        reader.invalidate(List.of(key), tracker);
      }
    }
  }

  /** Invalidates those keys of a segment that pass a test. */
  void invalidate(int segment, Predicate<Key> which) {
    Map<Key, Set<TrackedClient>> keys = segments.get(segment);
    if (keys == null) {
      return;
    }
    Map<TrackedClient, List<Key>> byReader = new LinkedHashMap<>();
    for (var entries = keys.entrySet().iterator(); entries.hasNext(); ) {
      Map.Entry<Key, Set<TrackedClient>> entry = entries.next();
      Key key = entry.getKey();
      if (which.test(key)) {
        count(key, entry.getValue(), -1);
        for (TrackedClient reader : entry.getValue()) {
          byReader.computeIfAbsent(reader, _ -> new ArrayList<>()).add(key);
        }
        entries.remove();
      }
    }
    if (keys.isEmpty()) {
      segments.remove(segment);
    }
    byReader.forEach((reader, read) -> {
      for (int from = 0; from < read.size(); from += KEYS_PER_MESSAGE) {
        reader.invalidate(
            read.subList(from, Math.min(read.size(), from + KEYS_PER_MESSAGE)), TrackedClient.GAP);
      }
    });
  }

  /** Invalidates the oldest key of one segment after the other. */
  void evictTo(long keysMax) {
    while (keyCount > keysMax || bytes > BYTES_MAX) {
      var next =
          Objects.requireNonNullElse(
              segments.higherEntry(lastEvictedSegment), segments.firstEntry());
      lastEvictedSegment = next.getKey();
      changed(lastEvictedSegment, next.getValue().firstEntry().getKey(), 0);
    }
  }

  /** The caller tells the clients. */
  void clear() {
    segments.clear();
    keyCount = 0;
    readerCount = 0;
    bytes = 0;
  }

  private void count(Key key, Set<TrackedClient> readers, long sign) {
    keyCount += sign;
    readerCount += sign * readers.size();
    bytes +=
        sign
            * (key.length()
                + KEY_OVERHEAD_BYTES
                + (long) READER_BYTES * readers.size()
                + (readers.size() > 1 ? READER_SET_BYTES : 0));
  }
}
