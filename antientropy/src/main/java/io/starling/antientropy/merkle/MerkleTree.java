package io.starling.antientropy.merkle;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.mapfile.Prefetch;
import io.starling.storage.record.EntryView;
import io.starling.storage.record.Lookup;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A digest of a copy in two levels: {@link ScanOrder#LEAF_COUNT} leaves and a root. A leaf is the
 * sum, modulo 2^64, of the hashes of its entries, so that it does not depend on their order and a
 * write costs two hashes and no rescan. It detects accidents, not forgery: the peers of a segment
 * trust each other.
 *
 * <p>Two levels are enough: to compare leaves costs 8 KiB, once for each pair of copies that
 * differ.
 */
public final class MerkleTree {
  private final long[] leaves = new long[ScanOrder.LEAF_COUNT];
  private final int[] entryCounts = new int[ScanOrder.LEAF_COUNT];

  /** The floor for which {@link #root} is known; null if a leaf has changed since. */
  private @Nullable Version rootFloor;

  private long root;

  /**
   * Has the processor fetch the leaf of a key that may be about to change, and does not wait for
   * it. The leaves of hundreds of copies are in no cache, and Java has no other way to ask.
   */
  public void prefetch(long keyHash, Prefetch group) {
    group.add(leaves, ScanOrder.leafOf(keyHash));
  }

  /**
   * Follows a change of one key.
   *
   * @param old what the key mapped to before; null if nothing
   * @param now what it maps to from now on; null if nothing
   */
  public void replace(Key key, @Nullable EntryHeader old, @Nullable EntryHeader now) {
    int leaf = ScanOrder.leafOf(key.placementHash());
    long keyHash = EntryHash.ofKey(key);
    long gone = old == null ? 0 : EntryHash.of(keyHash, old);
    long come = now == null ? 0 : EntryHash.of(keyHash, now);
    leaves[leaf] += come - gone;
    rootFloor = null;
    if (old == null && now != null) {
      entryCounts[leaf]++;
    } else if (old != null && now == null) {
      entryCounts[leaf]--;
    }
  }

  /** The same, for a record that is put. */
  public void replace(Lookup held, EntryView now) {
    int leaf = ScanOrder.leafOf(now.keyHash);
    long keyHash = EntryHash.ofKey(now);
    if (held.present) {
      leaves[leaf] -= EntryHash.of(keyHash, held);
    } else {
      entryCounts[leaf]++;
    }
    leaves[leaf] += EntryHash.of(keyHash, now);
    rootFloor = null;
  }

  /** Forgets every entry. */
  public void clear() {
    Arrays.fill(leaves, 0);
    Arrays.fill(entryCounts, 0);
    rootFloor = null;
  }

  /** The sum of a leaf. */
  public long leaf(int leaf) {
    return leaves[leaf];
  }

  /** Number of entries under a leaf, tombstones included. */
  public int entryCount(int leaf) {
    return entryCounts[leaf];
  }

  /** Number of leaves with entries under them. */
  public int leavesInUse() {
    int count = 0;
    for (int entries : entryCounts) {
      count += entries > 0 ? 1 : 0;
    }
    return count;
  }

  /** A copy of all sums, by leaf. */
  public long[] leaves() {
    return leaves.clone();
  }

  /**
   * XXH3-64 over the floor of the segment and all leaves. Takes some microseconds after a change,
   * and nothing as long as there is none.
   */
  public long root(Version floor) {
    if (!floor.equals(rootFloor)) {
      root = hash(floor);
      rootFloor = floor;
    }
    return root;
  }

  private long hash(Version floor) {
    HashStream64 stream = Hashing.xxh3_64().hashStream();
    stream.putLong(floor.epoch()).putLong(floor.sequence());
    for (long leaf : leaves) {
      stream.putLong(leaf);
    }
    return stream.getAsLong();
  }

  /**
   * The leaves that differ from those of another copy, in scan order.
   *
   * @param others the sums of the other copy by leaf, {@link ScanOrder#LEAF_COUNT} of them
   */
  public int[] differing(long[] others) {
    if (others.length != ScanOrder.LEAF_COUNT) {
      throw new IllegalArgumentException(
          "expected " + ScanOrder.LEAF_COUNT + " Merkle leaves, got " + others.length);
    }
    return IntStream.range(0, ScanOrder.LEAF_COUNT)
        .map(ScanOrder::leafAt)
        .filter(leaf -> leaves[leaf] != others[leaf])
        .toArray();
  }
}
