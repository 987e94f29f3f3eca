package io.starling.node.history;

/**
 * The subjects under which a backup keeps what forecasts are made from. Each item is an auxiliary
 * field named {@link #FIELD_PREFIX} and its subject, and LOADHISTORY takes the same subject and
 * bytes. The subject of a segment's history is its number, and those come in ascending order.
 */
public final class SavedHistory {
  public static final String FIELD_PREFIX = "starling-history:";

  /** All announced events, in one item. */
  public static final String EVENTS = "events";

  /** The total demand, from which the scaling advice is made. */
  public static final String DEMAND = "demand";

  /** One item for each tracked value of a key dimension. */
  public static final String DIMENSION = "dimension";

  /** A line that says what the node could not collect. */
  public static final String MISSING = "missing";

  private SavedHistory() {}

  /** -1 if the subject is not a segment. */
  public static int segmentOf(String subject) {
    return subject.matches("\\d{1,5}") ? Integer.parseInt(subject) : -1;
  }
}
