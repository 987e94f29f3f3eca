package io.starling.node.transaction.participant;

import io.starling.node.transaction.ByteArena;
import io.starling.storage.entry.Key;
import java.util.Arrays;

/** Keys in the order of their deadlines: a binary heap without an object for each key. */
final class DeadlineQueue {
  private static final long[] NONE = {};

  private final ByteArena keys = new ByteArena();
  private long[] deadlines = NONE;
  private long[] addresses = NONE;
  private int size;

  /** {@link Long#MAX_VALUE} if it is empty. */
  long firstMillis() {
    return size == 0 ? Long.MAX_VALUE : deadlines[0];
  }

  void add(long deadlineMillis, Key key) {
    if (size == deadlines.length) {
      deadlines = Arrays.copyOf(deadlines, 2 * size + 1);
      addresses = Arrays.copyOf(addresses, 2 * size + 1);
    }
    int free = size++;
    while (free > 0 && deadlines[(free - 1) / 2] > deadlineMillis) {
      free = fill(free, (free - 1) / 2);
    }
    deadlines[free] = deadlineMillis;
    addresses[free] = keys.add(key.bytes());
  }

  /** It must not be empty. */
  Key removeFirst() {
    Key first = Key.of(keys.get(addresses[0]));
    int last = --size;
    int free = 0;
    while (2 * free + 1 < size && deadlines[earlierChild(free)] < deadlines[last]) {
      free = fill(free, earlierChild(free));
    }
    fill(free, last);
    return first;
  }

  private int earlierChild(int parent) {
    int left = 2 * parent + 1;
    return left + 1 < size && deadlines[left + 1] < deadlines[left] ? left + 1 : left;
  }

  /** Moves a key to a free position, and returns the one that it has left. */
  private int fill(int free, int from) {
    deadlines[free] = deadlines[from];
    addresses[free] = addresses[from];
    return from;
  }
}
