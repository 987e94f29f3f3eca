package io.starling.node.keyspace;

import io.starling.storage.entry.Key;

/** Ends the evaluation of a request, by throwing, if it needs what a transaction has locked. */
public interface KeyGuard {
  /** Lets everything pass. */
  KeyGuard NONE = new KeyGuard() {};

  default void checkKey(Key stored) {}

  /** Before a flush or swap. */
  default void checkAllKeys() {}

  /** Before a scan or count. */
  default void checkScan() {}
}
