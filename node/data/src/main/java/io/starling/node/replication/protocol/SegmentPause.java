package io.starling.node.replication.protocol;

/** Why a segment that has not failed refuses requests, so that they should keep waiting. */
public enum SegmentPause {
  /** It serves, or nothing shows that it soon will. */
  NONE,
  /** Writes wait for the founding copies of a new cluster. */
  FOUNDING,
  /** It is between two epochs or two leases, and a majority of its members responds. */
  RESUMING
}
