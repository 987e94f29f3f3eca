package io.starling.node.chains;

/** How often the clients of one node use the second segment right after the first. */
public record SegmentPair(int first, int second, float perSecond) {
  public SegmentPair {
    if (first < 0
        || second < 0
        || first == second
        || !Float.isFinite(perSecond)
        || perSecond <= 0) {
      throw new IllegalArgumentException(
          "invalid segment pair: %s, %s at %s/s".formatted(first, second, perSecond));
    }
  }
}
