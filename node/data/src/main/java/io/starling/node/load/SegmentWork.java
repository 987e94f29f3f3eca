package io.starling.node.load;

/**
 * The work for one segment in the last second, in the unit of {@link
 * io.starling.gossip.status.LatestLoad#work}.
 *
 * @param here in the role that this node has
 */
public record SegmentWork(double here, double asBackup) {
  /** The work that leaves with the primary role, or with the copy. */
  public double moved(boolean roleOnly) {
    return roleOnly ? Math.max(0, here - asBackup) : here;
  }
}
