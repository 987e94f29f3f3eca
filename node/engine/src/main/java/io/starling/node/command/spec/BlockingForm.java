package io.starling.node.command.spec;

/** Where a blocking command names the keys that it waits for, and what it does with them. */
public enum BlockingForm {
  /** Keys and a timeout, as in BLPOP. */
  POP,
  /** A timeout, a count and keys, as in BLMPOP. */
  COUNTED_POP,
  /** It waits for its first key only, as BLMOVE does. */
  MOVE,
  /** The options of XREAD. It takes nothing away. */
  STREAM_READ,
  /** The options of XREADGROUP. */
  GROUP_READ;

  public boolean readsStreams() {
    return this == STREAM_READ || this == GROUP_READ;
  }
}
