package io.starling.antientropy.copy;

import io.starling.antientropy.merkle.MerkleTree;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.FieldDeadlines;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.Lookup;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreFullException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A store with the tree and the counts that describe it. The store is changed first: if it refuses,
 * tree and counts still describe what it holds.
 */
final class TrackedStore {
  /** Old values kept to undo a batch, in bytes; a batch that replaces more by others is refused. */
  static final long UNDO_BYTES_MAX = 256L * 1024 * 1024;

  /** The flags of a page that a command has written, together with its head. */
  private static final int WRITTEN_PAGE = ValueType.PAGE.flags() | EntryHeader.BATCH;

  private final SegmentStore store;
  private final MerkleTree tree;
  private final Census census;
  private final Deadlines deadlines;

  // Not a Version: that of the last write has left the processor's cache by the next one.
  private long highestEpoch;
  private long highestSequence;

  private OpenSnapshots snapshots = OpenSnapshots.NONE;

  TrackedStore(SegmentStore store) {
    this.store = store;
    this.tree = new MerkleTree();
    this.census = new Census();
    this.deadlines = new Deadlines();
    count();
  }

  /** Takes over the tree and counts of the same entries, without reading them. */
  TrackedStore(SegmentStore store, TrackedStore same) {
    this.store = store;
    this.tree = same.tree;
    this.census = same.census;
    this.deadlines = same.deadlines;
    saw(same.highest());
  }

  /** To look for entries in a new file would touch its pages one by one. */
  private void count() {
    if (store.entryCount() == 0) {
      return;
    }
    for (int slice = 0; slice < store.sliceCount(); slice++) {
      store.scan(
          slice,
          (key, header, value) -> {
            if (header.type() == ValueType.SYSTEM) {
              census.systemEntry(key, value.get());
            }
            return track(key, null, header);
          });
    }
  }

  /** Reads all headers again: tree and counts may not describe what is held any more. */
  void recount() {
    tree.clear();
    census.clear();
    count();
  }

  /**
   * Whether these entries, of leaves that are read together, are all that those lack to say the
   * same as the tree; what is held of their keys does not count.
   */
  boolean completes(List<KeyedEntry> lost) {
    MerkleTree found = new MerkleTree();
    TreeSet<Key> keys = new TreeSet<>();
    for (KeyedEntry each : lost) {
      keys.add(each.key());
      found.replace(each.key(), null, each.entry().header());
    }
    int rank = ScanOrder.rankOf(ScanOrder.leafOf(lost.get(0).key().placementHash()));
    int begin = ScanOrder.runBegin(rank, store.sliceCount());
    scanLeaves(
        begin,
        runEnd(rank),
        (leaf, key, header, value) -> {
          if (!keys.contains(key)) {
            found.replace(key, null, header);
          }
        });
    return IntStream.range(begin, runEnd(rank))
        .map(ScanOrder::leafAt)
        .allMatch(leaf -> found.leaf(leaf) == tree.leaf(leaf));
  }

  SegmentStore store() {
    return store;
  }

  MerkleTree tree() {
    return tree;
  }

  Census census() {
    return census;
  }

  OpenSnapshots snapshots() {
    return snapshots;
  }

  CopySnapshot beginSnapshot(CopySnapshot.Keeper keeper) {
    CopySnapshot snapshot = new CopySnapshot(this, keeper);
    snapshots = snapshots.with(snapshot);
    return snapshot;
  }

  void detach(CopySnapshot snapshot) {
    snapshots = snapshots.without(snapshot);
  }

  Version highest() {
    return new Version(highestEpoch, highestSequence);
  }

  /** Notes a version that leaves no entry of its own, such as that of a flush. */
  void saw(Version version) {
    saw(version.epoch(), version.sequence());
  }

  private void saw(long epoch, long sequence) {
    if (epoch == highestEpoch ? sequence > highestSequence : epoch > highestEpoch) {
      highestEpoch = epoch;
      highestSequence = sequence;
    }
  }

  private void put(Key key, @Nullable EntryHeader old, Entry now) {
    put(Lookup.of(key, old), EntryRecord.of(key, now));
  }

  /** Replaces what a lookup has just found for a key. */
  void put(Lookup held, EntryRecord now) {
    if (snapshots != OpenSnapshots.NONE) {
      putForSnapshots(held, now);
    } else {
      store.replace(held, now);
    }
    tree.replace(held, now);
    boolean system = now.isSystem();
    if (now.flags == WRITTEN_PAGE && held.present && held.flags == WRITTEN_PAGE) {
      census.resizePage(held.valueLength, now.valueLength);
    } else if (system || !held.present || !held.hasShapeOf(now)) {
      Key key = now.key();
      census.replace(key, held.headerOrNull(), now.header());
      if (system) {
        census.systemEntry(key, now.value());
      }
    }
    if (now.expireAtMillis != EntryHeader.NEVER) {
      deadlines.add(now.keyHash, now.expireAtMillis);
    }
    if (EntryHeader.hasExpiringFields(now.flags)) {
      deadlines.add(now.keyHash, FieldDeadlines.endingAt(now.keyBytes, now.end).firstMillis());
    }
    saw(now.epoch, now.sequence);
  }

  private void putForSnapshots(Lookup held, EntryRecord now) {
    Key key = now.key();
    EntryHeader old = held.headerOrNull();
    // The repair of a damaged entry puts back the same one.
    boolean changes = !now.header().equals(old);
    Entry original = changes ? snapshots.beforeChange(store, key, old) : null;
    store.replace(held, now);
    if (changes) {
      snapshots.changed(key, original, now.header());
    }
  }

  /**
   * Makes a batch ready to be put. What removes a value comes last: a tombstone fits in the place
   * of any entry, so it is never undone, and the value need not be read.
   *
   * @throws BatchTooLargeException if too much would have to be kept to undo it
   * @throws DamagedEntryException if what would be replaced cannot be read
   */
  List<Step> steps(List<KeyedEntry> together) {
    List<Step> steps = new ArrayList<>(together.size());
    List<Step> removals = new ArrayList<>();
    long undoBytes = 0;
    for (KeyedEntry each : together) {
      EntryHeader old = store.header(each.key());
      if (old != null && each.entry().isTombstone()) {
        removals.add(new Step(each, null));
        continue;
      }
      undoBytes += old == null ? 0 : old.valueLength();
      if (undoBytes > UNDO_BYTES_MAX) {
        throw new BatchTooLargeException(UNDO_BYTES_MAX);
      }
      steps.add(new Step(each, old == null ? null : store.get(each.key())));
    }
    steps.addAll(removals);
    return steps;
  }

  /**
   * Puts all of a batch or none.
   *
   * @param steps of {@link #steps}, since when nothing has changed
   * @throws StoreFullException if one of them does not fit; what was held is held again
   */
  void putAll(List<Step> steps) {
    int done = 0;
    try {
      for (Step each : steps) {
        Key key = each.now().key();
        put(key, store.header(key), each.now().entry());
        done++;
      }
    } catch (StoreFullException refusal) {
      steps.subList(0, done).reversed().forEach(this::undo);
      throw refusal;
    }
  }

  /** What was put has just made room at least for what it had replaced. */
  private void undo(Step step) {
    Key key = step.now().key();
    remove(key);
    if (step.old() != null) {
      put(key, null, step.old());
    }
  }

  boolean remove(Key key) {
    EntryHeader old = store.header(key);
    if (old == null) {
      return false;
    }
    Entry original = snapshots.any() ? snapshots.beforeChange(store, key, old) : null;
    store.remove(key);
    if (original != null) {
      snapshots.changed(key, original, null);
    }
    track(key, old, null);
    return true;
  }

  void clear() {
    snapshots.fail("the segment was flushed after a change of its primary");
    store.clear();
    deadlines.reset(0, ScanOrder.LEAF_COUNT);
    tree.clear();
    census.clear();
  }

  /** Removes every entry at or below a version. */
  void removeThrough(Version version) {
    if (!highest().isAfter(version)) {
      clear();
      return;
    }
    for (int rank = 0; rank < ScanOrder.LEAF_COUNT; rank = runEnd(rank)) {
      removeWhere(rank, header -> !header.version().isAfter(version));
    }
  }

  /** Removes entries from one run of leaves, and returns the {@link ScanCost}. */
  long removeWhere(int rank, Predicate<EntryHeader> unwanted) {
    List<Key> found = new ArrayList<>();
    long[] cost = {ScanCost.SLICE};
    scanLeaves(
        rank,
        runEnd(rank),
        (leaf, key, header, value) -> {
          cost[0] += ScanCost.ofVisit(key);
          if (unwanted.test(header)) {
            found.add(key);
            cost[0] += ScanCost.ofRemoval(key, header);
          }
        });
    found.forEach(this::remove);
    return cost[0];
  }

  Optional<Key> findReservedKey() {
    if (census.reservedKeyCount() == 0) {
      return Optional.empty();
    }
    List<Key> found = new ArrayList<>();
    int rank = census.firstReservedRank();
    scanLeaves(
        rank,
        rank + 1,
        (leaf, key, header, value) -> {
          if (header.isHead() && StoredKeys.isReserved(key)) {
            found.add(key);
          }
        });
    return found.stream().findFirst();
  }

  Deadlines deadlines() {
    return deadlines;
  }

  void scanForExpiry(int rank, LeafVisitor visitor) {
    deadlines.reset(rank, runEnd(rank));
    try {
      scanLeaves(
          rank,
          runEnd(rank),
          (leaf, key, header, value) -> {
            deadlines.add(key.placementHash(), header.expireAtMillis());
            if (header.hasExpiringFields()) {
              deadlines.add(key.placementHash(), FieldDeadlines.of(value.get()).firstMillis());
            }
            visitor.visit(leaf, key, header, value);
          });
    } catch (DamagedEntryException damaged) {
      deadlines.forget(rank, runEnd(rank));
      throw damaged;
    }
  }

  int runEnd(int rank) {
    return ScanOrder.runEnd(rank, store.sliceCount());
  }

  void scanLeaves(int fromRank, int endRank, LeafVisitor visitor) {
    int sliceCount = store.sliceCount();
    long end = ScanOrder.firstPosition(endRank);
    long position = ScanOrder.firstPosition(fromRank);
    while (position < end) {
      store.scan(
          ScanOrder.sliceAt(position, sliceCount),
          (key, header, value) -> {
            int leaf = ScanOrder.leafOf(key.placementHash());
            int rank = ScanOrder.rankOf(leaf);
            if (rank >= fromRank && rank < endRank) {
              visitor.visit(leaf, key, header, value);
            }
            return true;
          });
      position = ScanOrder.sliceEnd(position, sliceCount);
    }
  }

  /** Follows a change that was made to the store. */
  boolean track(Key key, @Nullable EntryHeader old, @Nullable EntryHeader now) {
    tree.replace(key, old, now);
    census.replace(key, old, now);
    if (now != null) {
      saw(now.version());
      deadlines.add(
          key.placementHash(), now.hasExpiringFields() ? Deadlines.UNKNOWN : now.expireAtMillis());
    }
    return true;
  }

  /**
   * One entry of a batch.
   *
   * @param old what it replaces; null if nothing, or if it will not be undone
   */
  record Step(KeyedEntry now, @Nullable Entry old) {}
}
