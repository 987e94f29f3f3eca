package io.starling.node.command.observe;

import io.starling.storage.entry.Key;

/** A key as a client names it. */
public record DatabaseKey(int database, Key key) {
  private static final long OVERHEAD_BYTES = 192;

  /** Roughly the memory that observing it takes. */
  public long observedBytes() {
    return key.length() + OVERHEAD_BYTES;
  }

  /** Whether its database is in a bit mask. */
  boolean isIn(int databases) {
    return (databases & (1 << database)) != 0;
  }
}
