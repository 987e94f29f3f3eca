package io.starling.forecast.shed;

/**
 * What matters of a node when a copy is placed.
 *
 * @param zone what fails together with it
 * @param size its capacity beside that of others, above 0, in any unit
 * @param hasRoom whether it may be given a copy that it has not
 * @param hasMemory whether it can go on taking what clients write if it gets one more; without, it
 *     is given copies only if segments would otherwise have fewer than they should
 */
public record Site(String zone, double size, boolean hasRoom, boolean hasMemory) {
  public Site {
    if (!(size > 0 && Double.isFinite(size))) {
      throw new IllegalArgumentException("node size must be positive and finite, not " + size);
    }
  }

  /** One whose memory has no limit. */
  public Site(String zone, double size, boolean hasRoom) {
    this(zone, size, hasRoom, /* hasMemory= */ true);
  }
}
