package io.starling.chaos.serializability;

import java.util.List;

/** A transaction as its client saw it. Its reads count only if it committed. */
public record ListTransaction(
    Status status, long sentNanos, long endedNanos, List<ListOperation> operations) {
  private static final int SHOWN_MAX = 6;

  /** What the client was told. */
  public enum Status {
    COMMITTED,
    ABORTED,
    /** It takes effect at any time after it was sent, or never. */
    UNKNOWN
  }

  @Override
  public String toString() {
    return status
        + " "
        + sentNanos
        + ".."
        + endedNanos
        + " ns "
        + operations.stream().limit(SHOWN_MAX).toList()
        + (operations.size() > SHOWN_MAX ? " and more" : "");
  }
}
