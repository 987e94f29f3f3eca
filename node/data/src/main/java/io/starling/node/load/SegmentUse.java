package io.starling.node.load;

import io.starling.gossip.status.Resources;

/**
 * What a segment asks of this node, and what it would ask of another.
 *
 * @param here what it takes of this node in the role that this node has
 * @param asBackup what a backup takes; of a backup the same as {@code here}
 */
public record SegmentUse(Demand demand, Resources here, Resources asBackup) {
  static SegmentUse of(Demand demand, SegmentMeasure measure, WorkCost cost) {
    double bytes = measure.bytes();
    Resources here = new Resources(cost.cores(demand), bytes, bytes, demand.networkBytes());
    return new SegmentUse(demand, here, measure.primary() ? asBackup(demand, measure, cost) : here);
  }

  /** Every copy stores every write, so disk I/O is the same in both roles. */
  SegmentUse withDiskIo(double bytesPerSecond) {
    return new SegmentUse(
        demand, here.withDiskIo(bytesPerSecond), asBackup.withDiskIo(bytesPerSecond));
  }

  private static Resources asBackup(Demand demand, SegmentMeasure measure, WorkCost cost) {
    double bytes = measure.bytes();
    return new Resources(cost.coresAsBackup(demand), bytes, bytes, demand.bytesWritten());
  }
}
