package io.starling.node.command.spec;

/**
 * How keyspace hits and misses are counted. A new command needs no rule: its evaluator calls {@code
 * SegmentView.countLookup}. The other rules let the client's node count from the reply.
 */
public enum HitRule {
  /** The evaluator counts, if the command counts at all. */
  BY_EVALUATOR,
  /** A string is a hit. */
  VALUE,
  /** The same if the options of SET include GET. */
  VALUE_IF_GET,
  /** Each string in the array is a hit. */
  VALUES,
  /** The reply is the number of hits. */
  COUNT,
  /** Anything but -2 is a hit. */
  TTL,
  /** Anything but {@code none} is a hit. */
  TYPE
}
