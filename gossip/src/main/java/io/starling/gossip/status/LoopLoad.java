package io.starling.gossip.status;

import java.util.List;

/**
 * The load of one event loop over the last seconds, in shares of the CPU that one loop can get.
 *
 * @param busy all of its work, 0 to 1
 * @param movable the part of {@code busy} that is booked to its segments
 */
public record LoopLoad(float busy, float movable, LatestLoad latest) {
  public LoopLoad {
    if (!(0 <= movable && movable <= busy && busy <= 1)) {
      throw new IllegalArgumentException(
          "invalid loop load: busy " + busy + ", movable " + movable);
    }
  }

  public LoopLoad(float busy, float movable) {
    this(busy, movable, LatestLoad.NONE);
  }

  /**
   * The cores that one loop can get: one, or the node's capacity if that is less. A node's only
   * loop has all of the declared capacity.
   */
  public static double capacityCores(double nodeCores, int loops) {
    return loops == 1 ? nodeCores : Math.min(1, nodeCores);
  }

  /** The highest busy share; 0 without loops. */
  public static float busiest(List<LoopLoad> loops) {
    float busiest = 0;
    for (LoopLoad loop : loops) {
      busiest = Math.max(busiest, loop.busy);
    }
    return busiest;
  }
}
