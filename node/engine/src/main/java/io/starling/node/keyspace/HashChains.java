package io.starling.node.keyspace;

import java.util.Arrays;

/**
 * Finds the positions in a list that have a given hash. Unlike a map, it needs no object for each.
 */
final class HashChains {
  static final int END = -1;

  private static final int CAPACITY_MIN = 32;
  private static final int GROWTH_FACTOR = 4;

  private int[] hashes = new int[CAPACITY_MIN];

  /** The next position in the same bucket, and the first of each bucket: plus 1, or 0 for none. */
  private int[] links = new int[CAPACITY_MIN];

  private int[] buckets = new int[CAPACITY_MIN];
  private int size;

  /** A position with this hash, or {@link #END}. */
  int first(int hash) {
    return firstFrom(buckets[hash & (buckets.length - 1)] - 1, hash);
  }

  /** Another position with the same hash, or {@link #END}. */
  int next(int position) {
    return firstFrom(links[position] - 1, hashes[position]);
  }

  private int firstFrom(int position, int hash) {
    int at = position;
    while (at != END && hashes[at] != hash) {
      at = links[at] - 1;
    }
    return at;
  }

  /** Adds a position at the end of the list. */
  void add(int hash) {
    if (size == hashes.length) {
      hashes = Arrays.copyOf(hashes, GROWTH_FACTOR * size);
      links = new int[hashes.length];
      buckets = new int[hashes.length];
      for (int at = 0; at < size; at++) {
        link(at);
      }
    }
    hashes[size] = hash;
    link(size++);
  }

  /** Removes a position. The last one takes its place. */
  void remove(int position) {
    unlink(position);
    size--;
    if (position < size) {
      unlink(size);
      hashes[position] = hashes[size];
      link(position);
    }
  }

  private void link(int position) {
    int bucket = hashes[position] & (buckets.length - 1);
    links[position] = buckets[bucket];
    buckets[bucket] = position + 1;
  }

  private void unlink(int position) {
    int[] holder = buckets;
    int at = hashes[position] & (buckets.length - 1);
    while (holder[at] != position + 1) {
      at = holder[at] - 1;
      holder = links;
    }
    holder[at] = links[position];
  }
}
