package io.starling.node.transaction;

import io.starling.storage.entry.Key;
import java.util.Arrays;

/**
 * Numbers keys from 0 in the order of their arrival, without an object for each. Equal keys in
 * different spaces are different.
 */
public final class KeyIndex {
  public static final int ABSENT = -1;

  private static final int CAPACITY_MIN = 2;

  private final ByteArena names = new ByteArena();
  private long[] addresses = new long[CAPACITY_MIN];

  /** Each key's space in the upper half, and its hash in the lower. */
  private long[] tags = new long[CAPACITY_MIN];

  /** Positions plus 1, or 0 for none. Open addressing, and at most half full. */
  private int[] slots = new int[2 * CAPACITY_MIN];

  private int size;

  public int size() {
    return size;
  }

  /** The position of a key, or {@link #ABSENT}. */
  public int find(int space, Key key) {
    return slots[slotOf(tagOf(space, key), key)] - 1;
  }

  /** The position of a key, which is added if it is absent. */
  public int add(int space, Key key) {
    if (size == tags.length) {
      grow();
    }
    long tag = tagOf(space, key);
    int slot = slotOf(tag, key);
    if (slots[slot] == 0) {
      addresses[size] = names.add(key.bytes());
      tags[size] = tag;
      slots[slot] = ++size;
    }
    return slots[slot] - 1;
  }

  public Key keyAt(int position) {
    return Key.of(names.get(addresses[position]));
  }

  public int spaceAt(int position) {
    return (int) (tags[position] >> Integer.SIZE);
  }

  /** The {@link Key#hashCode} of a key. */
  public int hashAt(int position) {
    return (int) tags[position];
  }

  private static long tagOf(int space, Key key) {
    return (long) space << Integer.SIZE | Integer.toUnsignedLong(key.hashCode());
  }

  /** The slot that holds the key, or the free one that would. */
  private int slotOf(long tag, Key key) {
    int slot = wrap((int) tag);
    while (slots[slot] != 0 && !isAt(slots[slot] - 1, tag, key)) {
      slot = wrap(slot + 1);
    }
    return slot;
  }

  private boolean isAt(int position, long tag, Key key) {
    return tags[position] == tag && names.matches(addresses[position], key.bytes());
  }

  private int wrap(int slot) {
    return slot & (slots.length - 1);
  }

  private void grow() {
    addresses = Arrays.copyOf(addresses, 2 * size);
    tags = Arrays.copyOf(tags, 2 * size);
    slots = new int[2 * tags.length];
    for (int position = 0; position < size; position++) {
      int slot = wrap((int) tags[position]);
      while (slots[slot] != 0) {
        slot = wrap(slot + 1);
      }
      slots[slot] = position + 1;
    }
  }
}
