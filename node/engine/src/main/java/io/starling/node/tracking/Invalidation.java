package io.starling.node.tracking;

import io.starling.storage.entry.Key;
import java.util.List;

/**
 * Tells a client to drop keys from its cache.
 *
 * @param keys none for all keys
 * @param own whether the client's own command caused it
 */
public record Invalidation(List<Key> keys, boolean own) {
  static final Invalidation ALL = new Invalidation(List.of(), false);
  private static final int KEY_OVERHEAD_BYTES = 64;

  /** About how much heap it takes. */
  long bytes() {
    long bytes = KEY_OVERHEAD_BYTES;
    for (Key key : keys) {
      bytes += key.length() + KEY_OVERHEAD_BYTES;
    }
    return bytes;
  }
}
