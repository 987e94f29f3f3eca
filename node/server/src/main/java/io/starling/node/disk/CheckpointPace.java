package io.starling.node.disk;

import java.time.Duration;

/**
 * How far a checkpoint should have come: in step with the journal or with the clock, whichever is
 * ahead. So the disk has a little to do for long, and the journal stays bounded however fast it
 * grows (after the spread checkpoints of PostgreSQL, manual 28.5).
 *
 * @param beginNanos when it began, monotonic
 * @param beginPosition where the journal ended then
 * @param growthBytes by which the journal may grow until it is over, 1 or more
 */
record CheckpointPace(long beginNanos, long beginPosition, long growthBytes) {
  /** After so long Linux by default writes back what is dirty, and does not spread it. */
  private static final Duration LENGTH_MAX = Duration.ofSeconds(30);

  /**
   * Whether the next store may wait.
   *
   * @param done the part of the stores that is synced, 0 to 1
   */
  boolean isAhead(double done, long position, long nowNanos) {
    return done < 1
        && position - beginPosition < done * growthBytes
        && nowNanos - beginNanos < done * LENGTH_MAX.toNanos();
  }
}
