package io.starling.node.replication;

import io.starling.node.keyspace.Change;
import io.starling.node.keyspace.ChangeSet;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.storage.entry.Compression;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.keyspace.StoredKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The changes of consecutive commands that become one write, and the replies that wait for it. */
final class WriteGroup {
  /** A group is applied in one step of the event loop, which must stay short. */
  private static final long WORK_BYTES_MAX = 1 << 20;

  /** The fixed cost of applying an entry, in bytes. More than its encoding overhead. */
  private static final int ENTRY_WORK_BYTES = 512;

  /** What a rewrite may grow a group to: it must fit into one peer message. */
  private static final long BYTES_MAX = 12L << 20;

  private static final long LINGER_BYTES_MIN = 256 << 10;
  private static final int LINGER_WRITERS_PER_KEY = 4;
  private static final int LINGERS_MAX = 8;

  /** A command that contributed changes, and the level that its reply waits for. */
  record Writer(Waiter waiter, WriteLevel level) {}

  private final ChangeSet changes = new ChangeSet();
  private final List<Writer> writers = new ArrayList<>(2);
  private List<Waiter> readers = List.of();
  private Set<Key> evicted = Collections.emptySet();

  private long replacedBytes;
  private long evictedBytes;
  private int expiredKeys;
  private int evictedKeys;
  private boolean mayEdit;
  private int lingered;
  private int writersAtLastLinger;

  ChangeSet changes() {
    return changes;
  }

  /** What this group does to a key; null if nothing. */
  @Nullable Change find(Key key) {
    return changes.find(key);
  }

  /**
   * Whether these changes can join. Rewrites of its keys can even if it is full, so a hot large
   * value is sent once per round trip. An eviction is never overwritten: the journal records each
   * one.
   *
   * @param replaced bytes of stored values that they replace
   */
  boolean accepts(ChangeSet more, long replaced) {
    if (evicted.isEmpty() && fits(more.bytes(), more.size(), replaced)) {
      return !more.isFloor(); // They fit even if all their keys are new.
    }
    long growth = 0;
    int newKeys = 0;
    for (int i = 0; i < more.size(); i++) {
      if (evicted.contains(more.keyAt(i))) {
        return false;
      }
      Change old = changes.find(more.keyAt(i));
      growth += growth(more.keyAt(i), old, more.changeAt(i));
      newKeys += old == null ? 1 : 0;
    }
    return !more.isFloor() && fits(growth, newKeys, replaced);
  }

  boolean accepts(Key key, Change change, long replaced) {
    Change old = changes.find(key);
    return !evicted.contains(key) && fits(growth(key, old, change), old == null ? 1 : 0, replaced);
  }

  private boolean fits(long growth, int newKeys, long replaced) {
    long size = bytes() + growth + (long) ENTRY_WORK_BYTES * (changes.size() + newKeys);
    return !changes.isFloor()
        && (newKeys == 0 ? size <= BYTES_MAX : size + replacedBytes + replaced <= WORK_BYTES_MAX);
  }

  private static long growth(Key key, @Nullable Change old, Change change) {
    return (long) change.valueLength() + (old == null ? key.length() : -old.valueLength());
  }

  void add(ChangeSet more, long replaced, Writer writer) {
    int before = changes.size();
    changes.putAll(more);
    mayEdit = true;
    added(before, replaced, writer);
  }

  void add(Key key, Change change, long replaced, Writer writer) {
    int before = changes.size();
    changes.set(key, change);
    added(before, replaced, writer);
  }

  private void added(int keysBefore, long replaced, Writer writer) {
    replacedBytes += changes.size() > keysBefore ? replaced : 0;
    writer.waiter().expect();
    writers.add(writer);
  }

  /** Adds removals that no client asked for; they will free so many bytes. */
  void addEvictions(ChangeSet removals, long freedBytes) {
    changes.putAll(removals);
    if (evicted.isEmpty()) {
      evicted = new LinkedHashSet<>();
    }
    IntStream.range(0, removals.size())
        .mapToObj(removals::keyAt)
        .filter(StoredKeys::isHead)
        .forEach(evicted::add);
    evictedBytes += freedBytes;
  }

  /** Holds back the reply of a command that has seen a change of this group. */
  void awaitCommit(Waiter reader) {
    reader.expect();
    readers = Waiter.append(readers, reader);
  }

  /**
   * Whether to put off sending once more, because a large value is still being rewritten: each
   * rewrite that joins saves replicating all of it.
   */
  boolean linger() {
    boolean growing =
        bytes() >= LINGER_BYTES_MIN
            && writers.size() >= writersAtLastLinger + LINGER_WRITERS_PER_KEY * changes.size();
    writersAtLastLinger = writers.size();
    return growing && lingered++ < LINGERS_MAX;
  }

  /** False if all its changes come from shortcuts, which replace values, or are evictions. */
  boolean mayEdit() {
    return mayEdit;
  }

  Write toWrite(Version version, Compression compression) {
    return changes.compressed(compression).toWrite(version);
  }

  List<Writer> writers() {
    return writers;
  }

  List<Waiter> readers() {
    return readers;
  }

  /** The number of commands it stands for; at least 1. */
  int size() {
    return Math.max(1, writers.size());
  }

  /** Bytes of its keys and values. */
  long bytes() {
    return changes.bytes();
  }

  /** Whether one large command fills it, so that no other key can join. */
  boolean isOversized() {
    return bytes() + replacedBytes > WORK_BYTES_MAX;
  }

  long evictedBytes() {
    return evictedBytes;
  }

  /** These reach the node's statistics only if the group is applied. */
  void countRemovals(int expiries, int evictions) {
    expiredKeys += expiries;
    evictedKeys += evictions;
  }

  int expiredKeys() {
    return expiredKeys;
  }

  int evictedKeys() {
    return evictedKeys;
  }
}
