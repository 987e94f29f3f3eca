package io.starling.chaos.serializability;

/** Why a history is not strictly serializable. */
public record Anomaly(Kind kind, String counterexample) {
  /** The rule that is broken. */
  public enum Kind {
    /** A list holds an element that nobody appended to it. */
    UNWRITTEN_ELEMENT,
    /** A list holds an element of an aborted transaction. */
    ABORTED_READ,
    /** A list holds an element twice. */
    DUPLICATE_APPEND,
    /** The appends of a transaction to one list are incomplete, apart or out of order. */
    PARTIAL_APPEND,
    /** Of two reads of a list, neither is a prefix of the other. */
    INCOMPATIBLE_ORDER,
    /** A read ends between two appends of another transaction. */
    INTERMEDIATE_READ,
    /** A transaction misses its own earlier append, or sees a later one. */
    INTERNAL_READ,
    /** Each of some transactions must come before the next. */
    CYCLE
  }

  @Override
  public String toString() {
    return kind + ": " + counterexample;
  }
}
