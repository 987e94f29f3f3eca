package io.starling.node.replication.protocol;

import io.starling.gossip.agreement.ChainState;
import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;

/**
 * All that a node durably knows of one segment besides its entries; written as one record, so that
 * its parts never contradict each other.
 *
 * @param chain configuration, promise and acceptance
 * @param marks of the copy
 */
public record SegmentRecord(ChainState chain, CopyMarks marks) {
  /** The record of a segment that this node has only heard of. */
  public static SegmentRecord learned(Configuration decided, NodeId self) {
    boolean forcedOnSelf = decided.wasForcedSince(0) && decided.hasMember(self);
    return new SegmentRecord(
        ChainState.of(decided), forcedOnSelf ? CopyMarks.LOST : CopyMarks.EMPTY);
  }

  /** The same for a node whose disk went back in time, and which may have been a member. */
  public static SegmentRecord forgotten(Configuration decided) {
    return new SegmentRecord(ChainState.of(decided).asForgetful(), CopyMarks.LOST);
  }

  /** Which segment it is about. */
  public int segment() {
    return chain.known().segment();
  }
}
