package io.starling.node.client.keys;

import io.starling.node.command.spec.Keys;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import java.util.List;

/** Where the keys of one command lie. */
final class KeySlots {
  /** Answer of {@link #common} if the keys do not lie together. */
  static final int APART = -1;

  /** Has a segment for each slot. */
  static final SegmentLayout SLOTS = new SegmentLayout(HashSlot.COUNT);

  private KeySlots() {}

  /**
   * The place that all keys share, or {@link #APART}.
   *
   * @param layout {@link #SLOTS} to compare their slots
   */
  static int common(Keys keys, List<byte[]> arguments, SegmentLayout layout) {
    if (keys.finder() != null || keys.isEmpty()) {
      return common(keys.keysOf(arguments), layout);
    }
    int place = layout.segmentOfKey(arguments.get(keys.first()));
    int last = keys.lastIndex(arguments.size());
    for (int i = keys.first() + keys.step(); i <= last; i += keys.step()) {
      if (layout.segmentOfKey(arguments.get(i)) != place) {
        return APART;
      }
    }
    return place;
  }

  /** The same for a list of keys. A command without keys goes to slot 0. */
  static int common(List<byte[]> keys, SegmentLayout layout) {
    int place = keys.isEmpty() ? 0 : layout.segmentOfKey(keys.getFirst());
    for (int i = 1; i < keys.size(); i++) {
      if (layout.segmentOfKey(keys.get(i)) != place) {
        return APART;
      }
    }
    return place;
  }
}
