package io.starling.node.tracking;

import io.starling.storage.entry.Key;
import java.util.List;

/**
 * Tells a client to drop keys from its cache.
 *
 * @param keys none for all keys
 */
public record Invalidation(List<Key> keys, Cause cause) {
  static final Invalidation ALL = new Invalidation(List.of(), Cause.GAP);
  private static final int KEY_OVERHEAD_BYTES = 64;

  /** Why the keys are invalid. */
  public enum Cause {
    /** A command of this client. */
    OWN_WRITE,
    /** Any other change, or the limit of the table. */
    CHANGE,
    /** Changes may have been missed. */
    GAP
  }

  /** About how much heap it takes. */
  long bytes() {
    long bytes = KEY_OVERHEAD_BYTES;
    for (Key key : keys) {
      bytes += key.length() + KEY_OVERHEAD_BYTES;
    }
    return bytes;
  }
}
