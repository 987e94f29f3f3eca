package io.starling.node.load;

import java.util.Comparator;
import java.util.List;

/**
 * One segment of which this node has a copy.
 *
 * @param primary whether this node is its primary
 * @param keys entries with a value in the own copy
 * @param bytes that the own copy takes
 * @param keyShares how much of the recent commands is on single keys
 * @param risk that it is in trouble, or about to be, 0 to 1
 * @param coAccessed segments that clients of any node use together with it, in order
 * @param recent over the last seconds
 * @param ofMinute over the last minute
 * @param ahead at the moments that the node looks at; as {@code ofMinute} where nobody can say
 * @param latest in the last second
 */
public record SegmentLoad(
    int segment,
    boolean primary,
    long keys,
    long bytes,
    KeyShares keyShares,
    double risk,
    List<Integer> coAccessed,
    SegmentUse recent,
    SegmentUse ofMinute,
    List<SegmentUse> ahead,
    SegmentWork latest) {
  /** A load whose last second was like those before. */
  public SegmentLoad(
      int segment,
      boolean primary,
      long keys,
      long bytes,
      KeyShares keyShares,
      double risk,
      List<Integer> coAccessed,
      SegmentUse recent,
      SegmentUse ofMinute,
      List<SegmentUse> ahead) {
    this(
        segment,
        primary,
        keys,
        bytes,
        keyShares,
        risk,
        coAccessed,
        recent,
        ofMinute,
        ahead,
        new SegmentWork(recent.here().cpu(), recent.asBackup().cpu()));
  }

  /** Why it should move before others: it is in trouble, or a key is hot or gets hot. */
  public double urgency() {
    return Math.max(risk, keyShares.soon());
  }

  /** By what they take of the node now: processor, network, memory. */
  static final Comparator<SegmentLoad> HEAVIEST_FIRST =
      Comparator.<SegmentLoad>comparingDouble(each -> -each.recent().here().cpu())
          .thenComparingDouble(each -> -each.recent().here().network())
          .thenComparingLong(each -> -each.bytes())
          .thenComparingInt(SegmentLoad::segment);
}
