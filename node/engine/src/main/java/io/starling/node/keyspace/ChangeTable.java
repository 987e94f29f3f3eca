package io.starling.node.keyspace;

import io.starling.storage.entry.Key;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Changes by key, in the order of insertion. Most requests make one or two, so a hash index is
 * built only for more.
 */
final class ChangeTable {
  private static final int UNINDEXED_MAX = 8;
  private static final int ABSENT = -1;

  private Key[] keys = new Key[2];
  private Change[] changes = new Change[2];
  private @Nullable Map<Key, Integer> index;
  private int size;

  int size() {
    return size;
  }

  Key keyAt(int position) {
    return keys[position];
  }

  Change changeAt(int position) {
    return changes[position];
  }

  @Nullable Change get(Key key) {
    int at = positionOf(key);
    return at == ABSENT ? null : changes[at];
  }

  /** Returns the previous change of the key. */
  @Nullable Change put(Key key, Change change) {
    int at = positionOf(key);
    if (at == ABSENT) {
      append(key, change);
      return null;
    }
    Change before = changes[at];
    changes[at] = change;
    return before;
  }

  /**
   * The last key takes the free position. A rollback removes all the latest keys, so it keeps the
   * order of the rest.
   */
  @Nullable Change remove(Key key) {
    int at = positionOf(key);
    if (at == ABSENT) {
      return null;
    }
    Change before = changes[at];
    size--;
    keys[at] = keys[size];
    changes[at] = changes[size];
    changes[size] = Change.REMOVAL; // Releases the value.
    if (index != null) {
      index.put(keys[at], at);
      index.remove(key);
    }
    return before;
  }

  private int positionOf(Key key) {
    if (index != null) {
      return index.getOrDefault(key, ABSENT);
    }
    for (int at = 0; at < size; at++) {
      if (keys[at].equals(key)) {
        return at;
      }
    }
    return ABSENT;
  }

  private void append(Key key, Change change) {
    if (size == keys.length) {
      keys = Arrays.copyOf(keys, 2 * size);
      changes = Arrays.copyOf(changes, 2 * size);
    }
    keys[size] = key;
    changes[size++] = change;
    if (index == null && size > UNINDEXED_MAX) {
      index = new LinkedHashMap<>();
    }
    if (index != null) {
      for (int at = index.size(); at < size; at++) {
        index.put(keys[at], at);
      }
    }
  }
}
