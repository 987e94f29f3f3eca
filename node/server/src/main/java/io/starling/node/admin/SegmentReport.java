package io.starling.node.admin;

import java.util.List;

/**
 * One segment, as the asked node knows it.
 *
 * @param segment its index
 * @param firstSlot its lowest hash slot; -1 if it has none
 * @param lastSlot its highest one; after splits, some in between may belong to other segments
 * @param epoch of its configuration
 * @param primary node id, 32 hexadecimal digits
 * @param members node ids, the primary among them
 * @param learners node ids; only the primary knows them
 * @param state whether it is served
 */
public record SegmentReport(
    int segment,
    int firstSlot,
    int lastSlot,
    long epoch,
    String primary,
    List<String> members,
    List<String> learners,
    SegmentState state) {
  public SegmentReport {
    members = List.copyOf(members);
    learners = List.copyOf(learners);
  }

  /** The same with other learners. */
  public SegmentReport withLearners(List<String> known) {
    return new SegmentReport(segment, firstSlot, lastSlot, epoch, primary, members, known, state);
  }
}
