package io.starling.node.command.spec;

/** Which arguments of a pub/sub command a user needs channel permissions for. */
public enum Channels {
  NONE,
  FIRST,
  ALL,
  /** All of them, each a pattern that the user's rules must contain literally. */
  PATTERNS
}
