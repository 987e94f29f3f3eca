package io.starling.node.keyspace;

import io.starling.storage.entry.Key;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Changes by key, in the order of insertion. Most requests make one or two, so a hash index is
 * built only for more.
 */
final class ChangeTable {
  private static final int UNINDEXED_MAX = 8;
  private static final int ABSENT = HashChains.END;

  private Key[] keys = new Key[2];
  private Change[] changes = new Change[2];
  private @Nullable HashChains index;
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
    if (index != null) {
      index.remove(at);
    }
    keys[at] = keys[size];
    changes[at] = changes[size];
    changes[size] = Change.REMOVAL; // Releases the value.
    return before;
  }

  private int positionOf(Key key) {
    if (index != null) {
      int hash = key.hashCode();
      int at = index.first(hash);
      while (at != ABSENT && !keys[at].equals(key)) {
        at = index.next(at);
      }
      return at;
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
    if (index != null) {
      index.add(key.hashCode());
    } else if (size > UNINDEXED_MAX) {
      index = new HashChains();
      for (int at = 0; at < size; at++) {
        index.add(keys[at].hashCode());
      }
    }
  }
}
