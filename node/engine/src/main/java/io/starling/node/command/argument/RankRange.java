package io.starling.node.command.argument;

/** Consecutive ranks within a collection. */
public record RankRange(int first, int count) {
  /** From indexes that are both included, and count from the end if negative. */
  public static RankRange of(long start, long stop, int size) {
    long first = start < 0 ? Math.max(0, size + start) : start;
    long last = stop < 0 ? size + stop : Math.min(size - 1L, stop);
    return first > last
        ? new RankRange(0, 0)
        : new RankRange((int) first, (int) (last - first + 1));
  }
}
