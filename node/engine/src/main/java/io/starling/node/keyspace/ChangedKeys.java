package io.starling.node.keyspace;

import io.starling.storage.entry.Key;

/** Receives the client keys that a write changes. */
@FunctionalInterface
public interface ChangedKeys {
  void changed(int database, Key key, boolean removed);
}
