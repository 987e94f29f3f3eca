package io.starling.node.tracking;

import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.storage.entry.Key;
import io.starling.storage.id.SegmentLayout;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the clients of one node may have cached. Turns changes into their invalidations. */
public final class TrackingTable {
  public static final long KEYS_MAX_DEFAULT = 1_000_000;

  private final Map<Long, TrackedClient> clients = new LinkedHashMap<>();
  private final KeyReaders keys = new KeyReaders();
  private final PrefixReaders prefixes = new PrefixReaders();
  private SegmentLayout layout;
  private long keysMax = KEYS_MAX_DEFAULT;

  /** The figures of INFO. An item is a key with one of its readers. */
  public record Counts(long clients, long keys, long items, long prefixes) {}

  public TrackingTable(SegmentLayout layout) {
    this.layout = layout;
  }

  public Counts counts() {
    return new Counts(
        clients.size(), keys.keyCount(), keys.readerCount(), prefixes.distinctCount());
  }

  /** 0 if only their size limits the keys. */
  public long keysMax() {
    return keysMax;
  }

  public void setKeysMax(long limit) {
    keysMax = limit;
    evict();
  }

  /**
   * Adds a client or more prefixes of it. Changes nothing if it throws a {@link RefusedException}.
   */
  public void open(TrackedClient client, List<Key> morePrefixes) {
    prefixes.add(client, morePrefixes);
    clients.put(client.id(), client);
  }

  public void close(TrackedClient client) {
    clients.remove(client.id());
    prefixes.remove(client);
    client.close();
    if (clients.isEmpty()) {
      keys.clear();
    }
  }

  /** Call this before the read is sent. */
  public void read(TrackedClient client, List<Key> read) {
    client.noteRead();
    for (Key key : read) {
      keys.add(layout.segmentOfKey(key.bytes()), key, client);
      evict();
    }
  }

  /** Call this before any later change of the keys is reported. */
  public void readByScript(long tracker, List<Key> read) {
    TrackedClient client = clients.get(tracker);
    if (client != null && client.runsScripts()) {
      read(client, read);
    }
  }

  long keyCount() {
    return keys.keyCount();
  }

  private void evict() {
    keys.evictTo(keysMax == 0 ? Long.MAX_VALUE : keysMax);
  }

  void apply(ChangeNotice notice) {
    switch (notice.kind()) {
      case CHANGED -> {
        for (Key key : notice.keys()) {
          keys.changed(layout.segmentOfKey(key.bytes()), key, notice.tracker());
        }
        prefixes.changed(notice.keys(), notice.tracker());
      }
      case READ -> readByScript(notice.tracker(), notice.keys());
      case FLUSHED -> {
        keys.clear();
        clients.values().forEach(client -> client.flush(notice.tracker()));
      }
      case INTERRUPTED -> invalidateSegment(notice.segment());
    }
  }

  /** Any key of the segment may have changed. */
  void invalidateSegment(int segment) {
    keys.invalidate(segment, key -> true);
    for (TrackedClient client : clients.values()) {
      if (client.hasUnlistedKeys()) {
        client.flush(TrackedClient.GAP);
      }
    }
  }

  /** How many keys {@link #follow} would hash. */
  long keysToFollow(SegmentLayout latest) {
    long count = 0;
    if (latest.version() != layout.version()) {
      for (int segment = 0; segment < layout.segmentCount(); segment++) {
        if (latest.generation(segment) != layout.generation(segment)) {
          count += keys.keyCount(segment);
        }
      }
    }
    return count;
  }

  /**
   * Invalidates the keys that have another owner by a later layout. Listed under their old segment,
   * they would miss the gaps of the new one.
   */
  void follow(SegmentLayout latest) {
    if (latest.version() == layout.version()) {
      return;
    }
    for (int segment = 0; segment < layout.segmentCount(); segment++) {
      int listed = segment;
      if (latest.generation(segment) != layout.generation(segment)) {
        keys.invalidate(segment, key -> latest.segmentOfKey(key.bytes()) != listed);
      }
    }
    layout = latest;
  }

  /** Invalidates the listed keys of the segments that have gained some after a version. */
  void invalidateGainsAfter(int version) {
    for (int segment = 0; segment < layout.state().getGainedAtCount(); segment++) {
      if (layout.state().getGainedAt(segment) > version) {
        keys.invalidate(segment, key -> true);
      }
    }
  }

  void tick() {
    clients.values().forEach(TrackedClient::tick);
  }
}
