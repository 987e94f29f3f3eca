package io.starling.gossip.status;

/** What sets a node's copy rate. The order is part of the peer protocol, the names of the API. */
public enum PaceLimit {
  /** Nothing is being copied. */
  NONE,
  /** The node allows more than is used: the other end or the transfer itself is slower. */
  TRANSFER,
  /** The operator's {@code move-bandwidth}. */
  CEILING,
  /** Requests queue at a node that the moves involve, or no more CPU time is idle. */
  CPU,
  /** Faster copying delayed the event loops, journal syncs or heartbeats. */
  DELAY,
  /** The node would copy more slowly, but for a deadline. */
  DEADLINE,
  /** The node would copy more slowly, but for the operator's {@code move-bandwidth-min}. */
  FLOOR,
  /** Delays are long enough to endanger leases. */
  LEASE
}
