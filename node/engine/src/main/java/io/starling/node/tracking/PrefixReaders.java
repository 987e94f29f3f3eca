package io.starling.node.tracking;

import io.starling.node.command.CommandErrors;
import io.starling.node.command.argument.RefusedException;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The clients in the broadcasting mode, by prefix. A key costs a lookup for each length that
 * prefixes have.
 */
final class PrefixReaders {
  private static final int COUNT_MAX = 65_536;
  private static final int PREFIX_BYTES_MAX = 512;

  private final TreeMap<Integer, Map<Key, Set<TrackedClient>>> byLength = new TreeMap<>();
  private int count;

  long distinctCount() {
    return byLength.values().stream().mapToLong(Map::size).sum();
  }

  /** Adds all prefixes, or throws a {@link RefusedException}. */
  void add(TrackedClient client, List<Key> prefixes) {
    if (count + prefixes.size() > COUNT_MAX
        || prefixes.stream().anyMatch(it -> it.length() > PREFIX_BYTES_MAX)) {
      throw new RefusedException(
          "a node tracks at most "
              + COUNT_MAX
              + " prefixes of up to "
              + PREFIX_BYTES_MAX
              + " bytes");
    }
    NavigableSet<Key> later = new TreeSet<>(client.prefixes().comparator());
    for (Key prefix : prefixes.reversed()) {
      if (!client.prefixes().contains(prefix)) {
        refuseOverlap(prefix, client.prefixes());
      }
      refuseOverlap(prefix, later);
      later.add(prefix);
    }
    for (Key prefix : prefixes) {
      count += client.prefixes().add(prefix) ? 1 : 0;
      byLength
          .computeIfAbsent(prefix.length(), _ -> new LinkedHashMap<>())
          .computeIfAbsent(prefix, _ -> new LinkedHashSet<>())
          .add(client);
    }
  }

  /** The others do not overlap, so only the neighbours in their order can. */
  private static void refuseOverlap(Key prefix, NavigableSet<Key> others) {
    refuseOverlap(prefix, others.floor(prefix));
    refuseOverlap(prefix, others.ceiling(prefix));
  }

  private static void refuseOverlap(Key prefix, @Nullable Key other) {
    int length = other == null ? 0 : Math.min(prefix.length(), other.length());
    if (other != null && Arrays.equals(prefix.bytes(), 0, length, other.bytes(), 0, length)) {
      throw new RefusedException(
          "Prefix '"
              + CommandErrors.echo(prefix.bytes(), PREFIX_BYTES_MAX)
              + "' overlaps with the prefix '"
              + CommandErrors.echo(other.bytes(), PREFIX_BYTES_MAX)
              + "' of this connection");
    }
  }

  void remove(TrackedClient client) {
    for (Key prefix : client.prefixes()) {
      count--;
      Map<Key, Set<TrackedClient>> sameLength =
          Objects.requireNonNull(byLength.get(prefix.length()));
      Set<TrackedClient> readers = Objects.requireNonNull(sameLength.get(prefix));
      readers.remove(client);
      if (readers.isEmpty()) {
        sameLength.remove(prefix);
      }
      if (sameLength.isEmpty()) {
        byLength.remove(prefix.length());
      }
    }
  }

  /** Sends one invalidation for each prefix. */
  void changed(List<Key> keys, long tracker) {
    byLength.forEach((length, prefixes) -> {
      Map<Key, List<Key>> matches = new LinkedHashMap<>();
      for (Key key : keys) {
        Key prefix = key.length() < length ? null : Key.of(Arrays.copyOf(key.bytes(), length));
        if (prefix != null && prefixes.containsKey(prefix)) {
          matches.computeIfAbsent(prefix, _ -> new ArrayList<>()).add(key);
        }
      }
      matches.forEach((prefix, matched) -> {
        for (TrackedClient reader : Objects.requireNonNull(prefixes.get(prefix))) {
          if (!reader.skipsWritesOf(tracker)) {
            reader.invalidate(matched, tracker);
          }
        }
      });
    });
  }
}
