package io.starling.node.importing;

/** What a load does with a key or function library that the cluster already has. */
public enum ExistingKeys {
  KEEP,
  REPLACE
}
