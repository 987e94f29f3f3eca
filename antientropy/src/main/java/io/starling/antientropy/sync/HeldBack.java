package io.starling.antientropy.sync;

import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write.KeyedEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Changes that wait until all that differs has come, so that a session that breaks off leaves no
 * half of a batch.
 *
 * <p>Only two batches can be uncommitted: the latest, and the latest that is not {@linkplain
 * EntryHeader#PASSING passing}. Those are kept whatever their size, so memory is bounded by the
 * limit or by two writes.
 */
final class HeldBack {
  /** About what a change takes in memory beside its bytes. */
  private static final int OVERHEAD_BYTES = 200;

  /**
   * What belongs together.
   *
   * @param version of a write
   * @param shown entries of it that the source holds, or that take its place
   * @param gone keys that the target holds at this version, and the source does not
   */
  record Changes(Version version, List<KeyedEntry> shown, List<Key> gone) {
    private long bytes() {
      return shown.stream().mapToLong(HeldBack::length).sum()
          + gone.stream().mapToLong(HeldBack::length).sum();
    }
  }

  private final TreeMap<Version, Changes> byVersion = new TreeMap<>();
  private final long bytesMax;
  private long bytes;

  /** The latest write that passed no other; all before it are settled. */
  private Version latestInOrder = Version.ZERO;

  HeldBack(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  void put(KeyedEntry entry, EntryHeader write) {
    of(write).shown().add(entry);
    bytes += length(entry);
  }

  void forget(Key key, EntryHeader held) {
    of(held).gone().add(key);
    bytes += length(key);
  }

  private Changes of(EntryHeader write) {
    Version version = write.version();
    if (!write.isPassing() && version.isAfter(latestInOrder)) {
      latestInOrder = version;
    }
    return byVersion.computeIfAbsent(
        version, _ -> new Changes(version, new ArrayList<>(), new ArrayList<>()));
  }

  private static long length(KeyedEntry entry) {
    return length(entry.key()) + entry.entry().value().length;
  }

  private static long length(Key key) {
    return (long) OVERHEAD_BYTES + key.length();
  }

  /**
   * Hands over the oldest settled changes, as far as they have come, until the others have room.
   */
  void releaseExcess(Consumer<Changes> batch) {
    while (bytes > bytesMax && byVersion.size() > 1) {
      Changes oldest = byVersion.firstEntry().getValue();
      if (oldest.version().equals(latestInOrder)) {
        if (byVersion.size() == 2) {
          return;
        }
        oldest = byVersion.higherEntry(latestInOrder).getValue();
      }
      byVersion.remove(oldest.version());
      bytes -= oldest.bytes();
      batch.accept(oldest);
    }
  }

  /** Hands over what was held back, a write at a time, the oldest first. */
  void release(Consumer<Changes> batch) {
    byVersion.values().forEach(batch);
    clear();
  }

  void clear() {
    byVersion.clear();
    bytes = 0;
    latestInOrder = Version.ZERO;
  }
}
