package io.starling.node.ping;

/**
 * What a node stores about its clock while it does not trust it.
 *
 * @param errorMillis by how much the clock was ahead when it was last seen to be off
 * @param wallMillis a time that the node has used lately, so the present is no earlier
 * @param quorum so many clocks that agree, this one included, are trusted again
 */
public record Distrust(long errorMillis, long wallMillis, int quorum) {
  /**
   * The time for a new process, until a peer answers. The clock may have been corrected since the
   * last one ran. Of the two times that follow, this is the earlier one that has not passed yet.
   */
  long estimate(long ownWallMillis) {
    long earlier = Math.min(ownWallMillis, ownWallMillis - errorMillis);
    long later = Math.max(ownWallMillis, ownWallMillis - errorMillis);
    return earlier >= wallMillis - ClusterTime.TOLERANCE_MILLIS
        ? earlier
        : Math.max(later, wallMillis);
  }
}
