package io.starling.chaos.simulation.check;

import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.keyspace.StoredKeys;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What nodes removed by themselves, such as what they evict, and when that began. */
public final class RemovalLedger {
  /**
   * A key that a node has removed.
   *
   * @param sinceNanos when the removal reached the first journal
   */
  public record Removal(Key key, long sinceNanos) {}

  private final TreeMap<Integer, TreeMap<Version, TreeMap<Key, Removal>>> bySegment =
      new TreeMap<>();

  /** A write reached the journal of a node. */
  public void written(int segment, Write write, long nowNanos) {
    if (write instanceof Write.Put put) {
      for (KeyedEntry each : put.entries()) {
        if (each.entry().isTombstone()) {
          Key key = StoredKeys.clientKeyOf(each.key());
          removals(segment, put.version()).putIfAbsent(key, new Removal(key, nowNanos));
        }
      }
    }
  }

  /** A client has asked for these writes, if they are of these keys. */
  public void asked(int segment, List<Write> writes, Collection<Key> keys) {
    writes.forEach(write -> removals(segment, write.version()).keySet().removeAll(keys));
  }

  private Map<Key, Removal> removals(int segment, Version version) {
    return bySegment
        .computeIfAbsent(segment, _ -> new TreeMap<>())
        .computeIfAbsent(version, _ -> new TreeMap<>());
  }

  /** All that nobody has asked for. */
  public List<Removal> all() {
    return bySegment.values().stream()
        .flatMap(versions -> versions.values().stream())
        .flatMap(removals -> removals.values().stream())
        .toList();
  }
}
