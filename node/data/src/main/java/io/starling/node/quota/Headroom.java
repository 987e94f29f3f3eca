package io.starling.node.quota;

/**
 * The bytes that an automatic transfer may add to a node (docs/design/transfers.md#room).
 *
 * @param lastingBytes for keys that the node does not hold yet
 * @param briefBytes for keys that it holds in the source too, and so has twice for a moment
 */
public record Headroom(long lastingBytes, long briefBytes) {
  /** Of a node without a memory limit, or of a release that reports none. */
  public static final Headroom UNLIMITED = new Headroom(Long.MAX_VALUE, Long.MAX_VALUE);

  /** Of a node that has not reported yet. */
  public static final Headroom UNKNOWN = new Headroom(0, Long.MAX_VALUE);

  /** The share of the limit up to which transfers may fill a node. The rest is left to clients. */
  public static final double LASTING_SHARE = 7.0 / 8;

  private static final double BRIEF_SHARE = 31.0 / 32;

  /**
   * @param limitBytes 0 for no limit
   * @param evicting whether writes keep the node at its limit. It then evicts a little earlier what
   *     the next writes would evict, and they reuse that room.
   */
  public static Headroom of(long limitBytes, long usedBytes, boolean evicting) {
    if (limitBytes == 0) {
      return UNLIMITED;
    }
    long briefMax = (long) (BRIEF_SHARE * limitBytes);
    return new Headroom(
        Math.max(0, (long) (LASTING_SHARE * limitBytes) - usedBytes),
        Math.max(evicting ? limitBytes - briefMax : 0, briefMax - usedBytes));
  }

  public boolean fits(long bytes, boolean briefly) {
    return bytes <= (briefly ? briefBytes : lastingBytes);
  }

  /** What is left once the node has gained so many bytes. */
  public Headroom less(long bytes) {
    return new Headroom(Math.max(0, lastingBytes - bytes), Math.max(0, briefBytes - bytes));
  }
}
