package io.starling.gossip.status;

/**
 * The load of one event loop in its last second, without smoothing.
 *
 * @param busy the share of the CPU that one loop can get, 0 to 1; also 1 if it has just become
 *     full, or is backlogged by other work
 * @param work the requests of its segments, in cores at a fixed cost for each. Unlike CPU time, it
 *     is comparable between a busy node and an idle one, which pays for a wake-up with most
 *     requests.
 * @param saturated whether requests kept it at its limit, so that others waited
 */
public record LatestLoad(float busy, float work, boolean saturated) {
  /** Of an idle loop, or from a release that does not report it. */
  public static final LatestLoad NONE = new LatestLoad(0, 0, false);

  private static final double JUMP = 1.3;

  /** The work of a loop that is less busy matters to no decision. */
  private static final double BUSY_MIN = 0.4;

  public LatestLoad {
    Amount.require("loop utilisation", busy);
    Amount.require("loop work", work);
  }

  boolean hasJumpedSince(LatestLoad earlier) {
    return Math.max(busy, earlier.busy) >= BUSY_MIN
        && Math.max(work, earlier.work) > JUMP * Math.min(work, earlier.work);
  }
}
