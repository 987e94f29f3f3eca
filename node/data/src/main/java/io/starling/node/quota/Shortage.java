package io.starling.node.quota;

/** What a member has no room in. */
public enum Shortage {
  /** Its entries take as much as the node may hold; a tombstone is taken all the same. */
  MEMORY,
  /** Its disk is full: it takes nothing. */
  DISK,
  /** Its disk has no room for more data, but for deletes. In a refusal from feature level 3. */
  STORE
}
