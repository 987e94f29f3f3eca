package io.starling.node.client.keys;

import io.starling.node.command.spec.Keys;
import io.starling.storage.id.HashSlot;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** Where the keys of one command lie. */
final class KeySlots {
  /** Answer of {@link #common} if the keys do not lie together. */
  static final int APART = -1;

  private KeySlots() {}

  /**
   * The place that all keys share, or {@link #APART}.
   *
   * @param placeOfSlot from a slot to what is to be the same
   */
  static int common(Keys keys, List<byte[]> arguments, IntUnaryOperator placeOfSlot) {
    if (keys.finder() != null || keys.isEmpty()) {
      return common(keys.keysOf(arguments), placeOfSlot);
    }
    int place = placeOfSlot.applyAsInt(HashSlot.of(arguments.get(keys.first())));
    int last = keys.lastIndex(arguments.size());
    for (int i = keys.first() + keys.step(); i <= last; i += keys.step()) {
      if (placeOfSlot.applyAsInt(HashSlot.of(arguments.get(i))) != place) {
        return APART;
      }
    }
    return place;
  }

  /** The same for a list of keys. A command without keys goes to slot 0. */
  static int common(List<byte[]> keys, IntUnaryOperator placeOfSlot) {
    int place = placeOfSlot.applyAsInt(keys.isEmpty() ? 0 : HashSlot.of(keys.getFirst()));
    for (int i = 1; i < keys.size(); i++) {
      if (placeOfSlot.applyAsInt(HashSlot.of(keys.get(i))) != place) {
        return APART;
      }
    }
    return place;
  }
}
